"""The status of a group, from the answers of its members: leaders, lag, failure tolerance, and what is wrong.

Each member is taken at its word about itself only. Lag is the leader's position minus the replica's: the figures that replicas
report themselves are often 0 while they are behind.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Literal

from quorate.kube import Obj
from quorate.kube.objects import name_of, status_of
from quorate.kube.pod import is_ready
from quorate.model.application import Application
from quorate.model.replication import Member, majority
from quorate.model.status.answers import DOWN, Answer, Answers, Source
from quorate.model.status.calls import status_section
from quorate.model.wording import join_words
from quorate.software.queries import MemberState, Peer, Symptom

ProblemId = Literal[
    Symptom,
    "split-brain",
    "cluster-ids-differ",
    "no-leader",
    "member-unresponsive",
    "member-missing",
    "replica-stalled",
]
TITLES: Mapping[ProblemId, str] = {
    "split-brain": "split brain",
    "cluster-ids-differ": "members of different clusters",
    "no-quorum": "no quorum",
    "no-leader": "no leader",
    "sealed": "sealed",
    "not-initialized": "not initialized",
    "quota-full": "quota full",
    "waiting-for-standby": "commits wait for a synchronous standby",
    "writes-refused": "writes refused",
    "waiting-for-lock": "queries wait for a lock",
    "partitioned": "network partition",
    "wrong-leader": "follows the wrong leader",
    "member-down": "member down",
    "member-unresponsive": "member unresponsive",
    "member-missing": "listed member without a pod",
    "not-a-member": "not a member of the group",
    "replication-stopped": "replication stopped",
    "replica-stalled": "replica stalled",
    "under-replicated": "under-replicated",
    "no-failover": "no automatic failover",
    "syncing": "syncing",
}
"""The most serious first."""
ELSEWHERE = "is a member outside this namespace, and was not queried"
ROUNDS = 3
"""A replica is stalled if it is behind, and has the same position in so many answers."""


@dataclass(frozen=True, slots=True)
class Problem:
    """Something that is wrong with a group. `detail` is the evidence, and `pods` are those that it is about."""

    id: ProblemId
    pods: tuple[str, ...]
    detail: str = ""

    @property
    def text(self) -> str:
        """E.g. "replica stalled (db-2): 4096 bytes behind, and not advancing"."""
        about = f" ({', '.join(self.pods)})" if self.pods else ""
        return f"{TITLES[self.id]}{about}{': ' if self.detail else ''}{self.detail}"


class MemberStatus:
    """A member with its answers. `name` is that of its pod, if it has one."""

    def __init__(self, group: "GroupStatus", member: Member, pod: Obj | None, answers: Answers) -> None:
        self.group, self.member, self.pod = group, member, pod
        self.name = name_of(pod) if pod else member.name
        is_gone = pod is None and member.workload.pods_read
        default = Answer("not-running", detail="no pod") if is_gone else Answer("not-asked")
        self.answers = answers.get((group.application.namespace, self.name)) or (default,)
        self.answer = self.answers[-1]
        self.state = self.answer.state

    @property
    def is_down(self) -> bool:
        return self.answer.outcome in DOWN

    @property
    def is_unknown(self) -> bool:
        return self.state is None and not self.is_down

    @property
    def is_silent(self) -> bool:
        """Whether it has not answered in time, or is unreachable and not ready, as on a failed node."""
        is_unready = self.pod is not None and not is_ready(self.pod)
        return self.answer.outcome == "timeout" or (self.answer.outcome == "unreachable" and is_unready)

    @property
    def gaps(self) -> tuple[str, ...]:
        """What its answer lacks, although it has a state."""
        if self.state is None:
            return ()
        gaps = (*(f"query {gap}" for gap in self.answer.gaps), *filter(None, [self.state.unknown]))
        is_vague = self.state.joined is None and self.answer.outcome == "answered" and self.group.is_replicated
        return gaps or ("its answer does not show whether it has joined the group",) * is_vague

    @property
    def is_partly_known(self) -> bool:
        return bool(self.gaps)

    @property
    def writable(self) -> bool | None:
        if self.state and self.state.writable and self.lost_leader:  # it would forward the write
            return None if self.lost_leader.is_unknown else False
        return self.state.writable if self.state else False if self.is_down else None

    @property
    def lost_leader(self) -> "MemberStatus | None":
        """The member that it still follows, although nobody leads and that one does not serve. It notices after a timeout."""
        if self.group.leaders or not self.state or not self.group.application.has_failover:
            return None
        followed = (m for m in self.group.members if m.is_called(self.state.follows))
        return next((m for m in followed if m.state is None or m.state.joined is False), None)

    @cached_property
    def names(self) -> frozenset[str]:
        """What its group may call it."""
        ips = [ip.get("ip") for ip in status_of(self.pod or {}).get("podIPs") or ()]
        own = (self.state.id, *self.state.names) if self.state else ()
        return frozenset(filter(None, (self.name, status_of(self.pod or {}).get("podIP"), *ips, *own)))

    def is_called(self, names: Iterable[str]) -> bool:
        """Whether one of these IDs, addresses or URLs is its own."""
        return any(not self.names.isdisjoint(_spellings(name, self.group.application.namespace)) for name in names)

    def among(self, peers: Sequence[Peer] | None) -> Peer | None:
        """Return its entry in a list of members. Its ID decides, as a replaced member has the name of the one before."""
        peers, own = peers or (), self.state.id if self.state else ""
        return next((p for p in peers if own in p.names), None) or next(
            (p for p in peers if self.is_called(p.names)), None
        )

    @cached_property
    def shard(self) -> str | None:
        """That of the leader whom it follows, else its own: while data moves between shards, each describes it differently."""
        if self.state is None:
            return None
        followed = (m.state for m in self.group.leaders if not self.state.leads and m.is_called(self.state.follows))
        return (next(followed, None) or self.state).shard

    @cached_property
    def leader(self) -> "MemberStatus | None":
        """The only other member that leads its shard."""
        found = [m for m in self.group.leaders if self.shard in (m.shard, None)]
        found = [m for m in found if self.listed_by(m)] if len(found) > 1 and not self.state else found
        return found[0] if len(found) == 1 and found[0] is not self and self.group.is_replicated else None

    def listed_by(self, other: "MemberStatus") -> Peer | None:
        return (self.among(other.state.replicas) or self.among(other.state.members)) if other.state else None

    @cached_property
    def position(self) -> int | None:
        """Its own, else as the leader knows it."""
        if self.state and self.state.position is not None:
            return self.state.position
        listed = self.leader and self.listed_by(self.leader)
        return listed.position if listed else None

    @cached_property
    def _reference(self) -> "MemberStatus | None":
        """The member that it has to keep up with: the leader or, where all write, the most advanced one that lists it."""
        if self.group.leaders or (self.group.application.rules.has_leader and not self.writable):
            return self.leader
        if self.state and self.state.lag is not None:  # its position shows only whether it advances
            return None
        others = (m for m in self.group.members if m.state and m.state.position is not None and self.listed_by(m))
        return max(others, key=lambda m: m.position or 0, default=None)

    @property
    def lag(self) -> int | None:
        """In the group's `unit`; None for a leader, and if it is unknown."""
        ahead = self._reference and self._reference.state
        if ahead and ahead.position is not None and self.position is not None and self._is_comparable:
            log = ahead.log or [(0, ahead.position)]
            return sum(max(0, end - max(start, self.position)) for start, end in log)
        return self.state.lag if self.state else None

    @property
    def _is_comparable(self) -> bool:
        """Positions in different histories, or in the files of different servers, say nothing about each other."""
        if not (self.state and self._reference and (ahead := self._reference.state)):
            return True
        if ahead.log and not self._reference.is_called(self.state.follows):
            return False
        return not (self.state.cluster and ahead.cluster) or self.state.cluster == ahead.cluster

    @cached_property
    def is_behind(self) -> bool:
        """Whether it lacks writes that the leader had when it was first asked. Under load the lag itself is never 0."""
        if self._reference and self.position is not None and (first := self._reference.answers[0].state):
            return first.position is not None and self.position < first.position and bool(self.lag)
        return all(answer.state and answer.state.lag for answer in self.answers)

    @property
    def is_stalled(self) -> bool:
        if not (self.state and self.state.joined is not False and self.is_behind and len(self.answers) >= ROUNDS):
            return False
        if self.state.position is not None:
            return len({answer.state and answer.state.position for answer in self.answers}) == 1
        if self.position is not None and self.leader:
            listed = (a.state and self.among(a.state.replicas or a.state.members) for a in self.leader.answers)
            return len({peer and peer.position for peer in listed}) == 1
        return False

    @property
    def in_sync(self) -> bool | None:
        """Whether it has joined, has caught up, and is as the group expects it."""
        if self.state is None:
            return False if self.is_down else None
        if self.is_behind or any(self.name in p.pods and p.id in _OUT_OF_SYNC for p in self.group.problems):
            return False
        return self.state.joined


_OUT_OF_SYNC = ("wrong-leader", "not-a-member", "replication-stopped", "syncing", "split-brain", "cluster-ids-differ")


def _host(name: str) -> str:
    """Return the host in "rabbit@db-1.db:25672" or "https://db-1.db:2380"."""
    host = re.sub(r"^(?:\w+://|[^@:]*@)", "", name)
    if found := re.fullmatch(r"([\da-f]*:[\da-f]*:[\da-f:]*):\d{4,5}", host):  # some write IPv6 without brackets
        return found[1]
    return found[1] or found[2] or "" if (found := re.match(r"\[(.*)\]|([^:/]*)(?::\d|/|$)", host)) else host


def _spellings(name: str, namespace: str) -> set[str]:
    """Return an ID as it is, and of an address also the host and its first label, unless that is a pod of another namespace."""
    host = _host(name)
    is_remote = (found := re.search(r"\.([^.]+)\.svc(?:\.|$)", host)) and found[1] != namespace
    return {name, host, host if is_remote or re.fullmatch(r"[\d.]+", host) else host.partition(".")[0]}


def _is_elsewhere(peer: Peer, namespace: str) -> bool:
    """Whether it has a full DNS name that is not one of this namespace."""
    domains = (_host(name).split(".")[1:] for name in peer.names)
    return any(len(labels) > 1 and namespace not in labels and not labels[-1].isdecimal() for labels in domains)


class GroupStatus:
    """An application with the answers of its members. Every property that may be None is unknown then."""

    def __init__(self, application: Application, answers: Answers) -> None:
        self.application = application
        self.members = tuple(MemberStatus(self, m, application.pods.get(m.name), answers) for m in application.members)
        self._states = {m: m.state for m in self.members if m.state}

    @property
    def unit(self) -> str:
        """Of positions and lag, such as "bytes"."""
        return status_section(self.application.software).unit

    @property
    def sources(self) -> tuple[Source, ...]:
        """Where the states are from."""
        return tuple(dict.fromkeys(m.answer.source for m in self._states))

    @cached_property
    def leaders(self) -> tuple[MemberStatus, ...]:
        """The members that say that they lead."""
        return tuple(m for m, state in self._states.items() if state.leads)

    @cached_property
    def is_replicated(self) -> bool:
        """False for servers that do not know each other. Their answers count, as manifests need not show replication."""
        know_others = any(state.follows or state.members for state in self._states.values())
        return self.application.software.leadership != "separate" or know_others

    @cached_property
    def writable(self) -> bool | None:
        """Whether the group accepts writes, in each of its shards. Monitors alone, such as Sentinels, have no answer."""
        if self._states and not self._shards and not self.application.software.storage.holds_data:
            return None
        # A member that has not answered may be the leader, unless that is known.
        is_led = len(self.leaders) == len(self._shards) == 1 and self.is_replicated
        unknown = not is_led and any(m.is_unknown for m in self.members)
        takes = {m: state.shares_writes and m.writable for m, state in self._states.items()}
        shards = [{takes[m] for m in shard} for shard in self._shards.values()] or [{False}]
        if all(True in shard for shard in shards):
            return True
        return None if unknown or all(shard != {False} for shard in shards) else False

    @cached_property
    def _shards(self) -> dict[str, list[MemberStatus]]:
        shards = defaultdict(list)
        for member, state in self._states.items():
            if state.holds_data:
                shards[member.shard or ""].append(member)
        return shards

    @property
    def needs_another_round(self) -> bool:
        """Whether the members should be asked again. They answer at slightly different times, which can look like a fault."""
        if max(len(m.answers) for m in self.members) >= ROUNDS:
            return False
        in_doubt = any(p.id in ("split-brain", "wrong-leader") for p in self.problems)
        return in_doubt or any(state.joined and m.is_behind for m, state in self._states.items())

    # -- failure tolerance

    @cached_property
    def can_lose(self) -> int | None:
        """How many more members, whichever they are, it can lose and still accept writes without manual intervention."""
        # Without data there is nothing to fail over: each member serves as well as any other.
        are_alike = self.is_replicated and not self.application.holds_data
        if self.elsewhere:
            return None
        if self.writable is False or not (self.application.has_failover or are_alike):
            return 0 if self._states or self.writable is False else None
        # A silent member is of no use in a failover. Other failures are ours, not the member's.
        if self.writable is None or any(m.in_sync is None and not m.is_silent for m in self.members):
            return None
        good = {m: state for m, state in self._states.items() if m.in_sync}
        rules = self.application.rules
        limits = [state.can_lose for state in self._states.values() if state.can_lose is not None]
        if rules.has_leader:
            limits.append(sum(state.holds_data and (state.promotable or state.leads) for state in good.values()) - 1)
        if len(self._shards) > 1:
            limits += [sum(m in good for m in shard) - 1 for shard in self._shards.values()]
            limits.append(len(self._shards) - majority(len(self._shards)))
        else:
            limits.append(sum(state.holds_data for state in good.values()) - self._data_needed)
            if rules.votes:
                limits.append(sum(state.votes and m.member.votes for m, state in good.items()) - self._votes_needed)
        return max(0, min(limits))

    @property
    def _listed_voters(self) -> int:
        return sum(peer.votes for peer in self._roster[1]) if self._roster else 0

    @property
    def _votes_needed(self) -> int:
        """A majority is one of the members that the group lists, whatever the StatefulSet says."""
        by_majority = self.application.software.failover.votes == "majority" and self._listed_voters
        return majority(self._listed_voters) if by_majority else self.application.rules.votes

    @property
    def _data_needed(self) -> int:
        rules = self.application.rules
        return self._votes_needed if rules.quorum == rules.votes and not rules.arbiters else rules.quorum

    @cached_property
    def _roster(self) -> tuple[MemberStatus, Sequence[Peer]] | None:
        """The list of members that counts, and whose it is: the leader's, else the longest."""
        listing = [(m, state.members) for m, state in self._states.items() if state.members is not None]
        return max(listing, key=lambda one: (one[0] in self.leaders, len(one[1])), default=None)

    @cached_property
    def elsewhere(self) -> tuple[Peer, ...]:
        """The listed members in other namespaces or clusters, of which it is unknown whether they run."""
        peers = self._roster[1] if self._roster else ()
        own = [member.among(peers) for member in self.members]
        others = (peer for peer in peers if peer.healthy is None and peer not in own)
        return tuple(peer for peer in others if _is_elsewhere(peer, self.application.namespace))

    # -- what is wrong

    @cached_property
    def problems(self) -> tuple[Problem, ...]:
        """The most serious first. One that several members have in the same words is listed once."""
        found = [*self._of_members()]
        if self.is_replicated:
            found += [*self._of_identity(), *self._of_leadership(), *self._of_membership()]
        found += self._of_replication({pod for problem in found for pod in problem.pods})
        if not found:  # their leader is in another cluster, or they were taken for single servers
            unlinked = tuple(m.name for m, state in self._states.items() if state.joined is False)
            found += [Problem("replication-stopped", unlinked, "no working link to a leader")] * bool(unlinked)
        pods: dict[tuple[ProblemId, str], list[str]] = defaultdict(list)
        for problem in found:
            pods[problem.id, problem.detail] += problem.pods
        merged = (Problem(id, tuple(dict.fromkeys(names)), detail) for (id, detail), names in pods.items())
        return tuple(sorted(merged, key=lambda problem: list(TITLES).index(problem.id)))

    @property
    def unknowns(self) -> tuple[str, ...]:
        """What could not be found out, a sentence for each reason. A group with any is not known to be healthy."""
        pods = defaultdict(list)
        for member in self.members:
            for gap in member.gaps:
                pods[gap].append(member.name)
            if member.answer.outcome not in ("answered", "timeout", *DOWN):
                pods[member.answer.failure].append(member.name)
        for peer in self.elsewhere:
            pods[ELSEWHERE].append(peer.names[0])
        return tuple(f"{', '.join(names)}: {reason}" for reason, names in pods.items())

    def _of_members(self) -> Iterator[Problem]:
        for member in self.members:
            if member.is_down or member.answer.outcome == "timeout":
                why = (member.answer.outcome == "not-running" and member.answer.detail) or member.answer.failure
                yield Problem("member-down" if member.is_down else "member-unresponsive", (member.name,), why)
        for member, state in self._states.items():
            yield from (Problem(symptom, (member.name,), words) for symptom, words in state.symptoms.items())

    def _of_identity(self) -> Iterator[Problem]:
        clusters = defaultdict(list)
        for member, state in self._states.items():
            if state.cluster:
                clusters[state.cluster].append(member.name)
        if len(clusters) > 1:
            detail = "; ".join(f"{', '.join(pods)}: cluster ID {id}" for id, pods in clusters.items())
            yield Problem("cluster-ids-differ", tuple(pod for pods in clusters.values() for pod in pods), detail)

    def _of_leadership(self) -> Iterator[Problem]:
        for shard in self._shards.values():
            if len(leaders := [m for m in shard if m in self.leaders]) > 1:
                claims = (_claim(m.name, self._states[m]) for m in leaders)
                yield Problem(
                    "split-brain", tuple(m.name for m in leaders), f"{join_words(claims)} each act as the leader"
                )
        # A replica with a working link has a leader, even if that is in another cluster.
        linked = (m for m, state in self._states.items() if state.holds_data and state.joined is not False)
        is_led = self.leaders or any(m.lost_leader is None or m.lost_leader.is_unknown for m in linked)
        if self.application.rules.has_leader and self._shards and not is_led:
            unknown = [m.name for m in self.members if m.is_unknown]
            yield self._lost_vote or Problem("no-leader", (), f"unless it is {join_words(unknown)}" if unknown else "")
        for member, state in self._states.items():
            leader = member if state.leads else member.leader
            followed = (m for m in self.members if any(m.is_called([name]) for name in state.follows))
            # A replica may also replicate from another replica, which then lists it, if it can be asked.
            followed = (m for m in followed if not m.is_unknown or m.answer.outcome == "timeout")
            wrong = [m.name for m in followed if m is not leader and not (m.state and member.among(m.state.replicas))]
            if leader and wrong:
                truth = "acts as the leader itself" if leader is member else f"the leader is {leader.name}"
                yield Problem("wrong-leader", (member.name,), f"points to {wrong[0]}, but {truth}")

    @property
    def _lost_vote(self) -> Problem | None:
        """Why there is no leader, if the members do not say so themselves: too few of them are left to elect one."""
        states = self._states.values()
        if self.application.software.failover.votes != "majority" or any("no-quorum" in s.symptoms for s in states):
            return None
        left = sum(m.state.votes if m.state else m.is_unknown and m.answer.outcome != "timeout" for m in self.members)
        left += sum(peer.votes for peer in self.elsewhere)
        if not 0 < left < self._votes_needed:
            return None
        return Problem("no-quorum", (), f"an election needs {self._votes_needed} votes, and has {left}")

    def _of_membership(self) -> Iterator[Problem]:
        if self._roster is None:
            return
        lister, peers = self._roster
        entries = {member: member.among(peers) for member in self.members}
        writers = {m: state for m, state in self._states.items() if state.writable and state.members}
        apart = [m for m, state in writers.items() if entries[m] is None and not lister.among(state.members)]
        if apart and lister in writers and not self.leaders and self.application.holds_data:
            sides = (join_words([m.name for m in side]) for side in ([m for m in writers if m not in apart], apart))
            yield Problem("split-brain", tuple(m.name for m in writers), " accept writes apart from ".join(sides))
            return
        for member, state in self._states.items():
            if entries[member] is None and member is not lister and state.holds_data and not state.symptoms:
                yield Problem("not-a-member", (member.name,), f"{lister.name} does not list it")
        strangers = [peer for peer in peers if peer not in (*entries.values(), *self.elsewhere) and not peer.healthy]
        # Some software lists only the living, and adds a member again when it starts.
        is_complete = all(peer in entries.values() for peer in peers) and not all(peer.healthy for peer in peers)
        for member in self.members:
            if member.is_down and entries[member] is None and is_complete:
                yield Problem("not-a-member", (member.name,), f"{lister.name} does not list it")
        # A member that has not said its ID may be any of them.
        if len(strangers) > sum(entries[m] is None and m.state is None for m in self.members):
            names = join_words([peer.names[0] for peer in strangers if peer.names])
            yield Problem("member-missing", (), f"{lister.name} lists {names}, which matches no pod of this workload")

    def _of_replication(self, explained: set[str]) -> Iterator[Problem]:
        for member, state in self._states.items():
            if member.is_stalled:
                yield Problem("replica-stalled", (member.name,), f"{member.lag} {self.unit} behind, and not advancing")
            elif member.name not in explained and member.leader:
                listed = member.listed_by(member.leader)
                if state.joined is False or (listed and listed.healthy is False):
                    detail = f"no working link to {member.leader.name}"
                    for source in state.follows[:1]:  # an address, not an ID, that is none of a member
                        if "." in source and not any(m.is_called([source]) for m in self.members):
                            detail += f"; configured to follow {source}"
                    yield Problem("replication-stopped", (member.name,), detail)


def _claim(name: str, state: MemberState) -> str:
    return name if state.term is None else f"{name} (term {state.term})"
