"""Rules."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from quorate.drills.models.sharded import shards_of
from quorate.kube.clock import MILLISECOND, SECOND, Duration
from quorate.model.application import Application, Member
from quorate.model.workload import Workload
from quorate.simulator.runtime.plan import Obj
from quorate.software.configuration import SET_NAME
from quorate.software.entry import Leadership, Loss, Wait
from quorate.software.recognition import Recognised, number_of

# The rules by which a group of members works: the parameters of the model.

Range = tuple[Duration, Duration]
"""(shortest, longest) duration; the model draws one between them."""


@dataclass(frozen=True, slots=True)
class GroupRules:
    """The rules of a group. Durations are in microseconds.

    leadership        how writes are led, see quorate.software.entry
    quorum            members with the data that a write needs
    votes             voters that a takeover needs; 0: somebody else decides
    copies            members that hold each piece of data; 0: all
    risk_level        acknowledged writes are at risk while at most so many members have all of them
    synchronous       whether a write is acknowledged only when `acknowledging` members have it, if so many are there
    acknowledging     see `synchronous`; 0: `quorum`
    arbiters          members that hold no data
    no_vote           members that have no vote
    shards            into how many shards the members are divided, each with a primary and copies of it; 0: into none
    parts_go_on       whether the other shards accept writes while one is away as a whole
    watched           whether processes beside the members vote, which need no data
    stops_without_votes   after how long writes stop while too few voters are there for a takeover, or the store that decides it
                      accepts no writes; None: they go on until a leader is lost
    takeover          time without writes after the leader is lost, by the kind of loss
    form              time until a group that had too few members accepts writes again
    resumes           whether a leader that is back before the takeover leads again, or leads its part again
    by_address        whether the others know a leader by its address, so that its new pod is a stranger to them
    shrinks           whether a member that stops cleanly no longer counts, so that fewer must remain
    by_zone           whether the copies of each piece of data are in different zones: then a whole zone counts as one member
    needs_bootstrap   whether a person must start the group again after all members were stopped cleanly
    stays_blocked     whether that is also so after a crash of the majority
    copies_stay       whether copies keep their data when the primary is back without any
    joins_empty       whether a member that has lost its disk joins again by itself
    unsaved           writes of so much time are lost from the disk of a member whose process dies
    stale_leader      how long a leader that hung and goes on accepts writes that will be lost
    fences            whether a leader that is cut off from the others stops accepting writes
    write_rate        writes per second
    catch_up_rate     writes per second that a member which is behind receives
    replication_lag   how far members are behind whose acknowledgement a write does not need
    resync            how long an empty member takes to receive all data, whatever its size
    """

    leadership: Leadership = "elected"
    quorum: int = 2
    votes: int = 2
    copies: int = 0
    risk_level: int = 2
    synchronous: bool = True
    acknowledging: int = 0
    arbiters: frozenset[int] = frozenset()
    no_vote: frozenset[int] = frozenset()
    shards: int = 0
    parts_go_on: bool = False
    watched: bool = False
    stops_without_votes: Duration | None = None
    takeover: Mapping[Loss, Range] = field(default_factory=dict)
    form: Range = (1 * SECOND, 2 * SECOND)
    resumes: bool = False
    by_address: bool = False
    shrinks: bool = False
    by_zone: bool = False
    needs_bootstrap: bool = False
    stays_blocked: bool = False
    joins_empty: bool = True
    copies_stay: bool = False
    unsaved: Duration = 0
    stale_leader: Range = (0, 0)
    fences: bool = True
    write_rate: int = 100
    catch_up_rate: int = 10_000
    replication_lag: Duration = 10 * MILLISECOND
    resync: Duration = 20 * SECOND

    @property
    def has_leader(self) -> bool:
        """Whether one member leads all writes."""
        return self.leadership in ("elected", "fixed")


# The rules of an application: those of its software, with the settings of its manifests, for its number of members.

TAKEOVER, START = "takeover", "start"
"""Settings that all software has."""
MIN_START = 10.0
"""Seconds from the start of a member's containers until it takes part. Servers with little data need less, but a new pod has a new
address, which reaches the others only when their DNS answers have expired."""
MIN_SHARDS = 3
"""A group in shards needs so many primaries: with fewer, no majority could decide on a takeover."""


@dataclass(frozen=True)
class SoftwareSet:
    """A StatefulSet with its software.

    settings   those that the user has given, as text
    services   names of the Services that select its pods
    watches    whether its members only decide on the takeovers of the others, like Sentinels
    is_copied  whether the members of another set copy it
    """

    obj: Obj
    workload: Workload
    recognised: Recognised
    settings: Mapping[str, str]
    services: frozenset[str] = frozenset()
    watches: bool = False
    is_copied: bool = False

    def plays(self, pattern: str) -> bool:
        """Whether the configuration or the name shows that its members have the role that the pattern describes."""
        found = self.recognised.configuration.find(pattern, own=True) if pattern else None
        return bool(pattern) and (found is not None or re.search(pattern, self.workload.name) is not None)

    @cached_property
    def own_text(self) -> str:
        """All that its pod template has or mentions, in lower case."""
        return "\n".join(t.text for t in self.recognised.configuration.texts if t.own).lower()

    @cached_property
    def cluster_name(self) -> tuple[str, bool]:
        """The name of its cluster, and whether the configuration gives it, not only the name of the StatefulSet."""
        pattern, find = self.recognised.software.groups_by, self.recognised.configuration.find
        found = (find(pattern, own=True) or find(pattern)) if pattern else None
        if found is None:
            return "", False
        return next((g for g in found[0].groups() if g), ""), found[1] != SET_NAME

    @property
    def is_arbiter(self) -> bool:
        return self.watches or self.plays(self.recognised.software.arbiter)


def spec_of(sets: Sequence[SoftwareSet]) -> Application:
    main = sets[0]
    has_data = any(not s.is_arbiter for s in sets)  # else their data is in other manifests
    members = [
        Member(s.workload.pod_name(o), s.workload, o, has_data and s.is_arbiter)
        for s in sets
        for o in s.workload.ordinals
    ]
    others_decide = any(s.watches for s in sets)
    without_vote = {
        s.workload.title for s in sets if s.plays(s.recognised.software.no_vote) or (others_decide and not s.watches)
    }
    no_vote = frozenset(i for i, m in enumerate(members) if m.workload.title in without_vote)
    rules = _rules(main, members, no_vote if len(no_vote) < len(members) else frozenset())
    opens = max(MIN_START, main.recognised.seconds(main.recognised.software.start)[1])
    start = _duration(main.settings, START, opens)
    return Application(
        tuple(s.workload for s in sets),
        tuple(members),
        main.recognised,
        rules,
        start,
        needs_names=_needs_names(main, members),
        loses_host_name=_loses_host_name(main),
    )


def _rules(main: SoftwareSet, members: Sequence[Member], no_vote: frozenset[int]) -> GroupRules:
    """Return the rules of the software for a group with these members."""
    recognised, software, workload = main.recognised, main.recognised.software, main.workload
    arbiters = frozenset(i for i, m in enumerate(members) if m.arbiter)
    data = len(members) - len(arbiters)
    copies = _copies(recognised, data)
    needed = _needed(recognised, copies, bool(arbiters))
    quorum = _quorum(recognised, data, copies, needed)
    voters = len(members) - len(no_vote)
    elsewhere = voters // 2 + 1 if arbiters else 0
    votes = {"majority": voters // 2 + 1, "one": 1, "all": voters, "elsewhere": elsewhere}[software.votes]
    form = _range(recognised, software.form)
    if software.leadership == "separate":
        votes, form = 0, (0, 0)  # there is no group
    stops = None if software.stops_without_votes is None else _range(recognised, software.stops_without_votes)[1]
    if stops == 0 and not arbiters and not no_vote:
        quorum = max(quorum, votes)
    shards = 0
    if workload.has_quorum:
        quorum = votes = workload.quorum
    elif software.members_copy and data >= MIN_SHARDS:
        shards = max(MIN_SHARDS, data // copies)
        quorum = data + 1 - min(map(len, shards_of(data, shards)))
    synchronous = (software.synchronous or bool(recognised.found(software.synchronous_if))) and not (
        arbiters and needed == 1
    )
    every_member_has_all = copies == data
    risk_level = quorum if every_member_has_all and synchronous else data - copies + 1
    return GroupRules(
        software.leadership,
        quorum,
        votes,
        copies=0 if every_member_has_all and data > 1 else copies,
        risk_level=risk_level if recognised.holds_data and software.known else -1,
        synchronous=synchronous,
        acknowledging=data if software.waits_for_all else max(2, quorum) if data > 1 else 1,
        arbiters=arbiters,
        no_vote=no_vote,
        shards=shards,
        parts_go_on=bool(recognised.found(software.parts_go_on)),
        watched=software.watched,
        stops_without_votes=stops,
        takeover=_takeover(main),
        form=form,
        resumes=software.resumes,
        by_address=software.by_address,
        shrinks=software.shrinks,
        by_zone=bool(recognised.found(software.zone_aware)),
        needs_bootstrap=recognised.manual_step("full stop", "lost majority") is not None,
        stays_blocked=recognised.manual_step("lost majority") is not None,
        joins_empty=recognised.manual_step("lost disk") is None and not _needs_names(main, members),
        copies_stay=software.leadership == "fixed" and not software.wipes_copies,
        unsaved=0 if recognised.found(software.saved_if) else round(software.unsaved * SECOND),
        stale_leader=_range(recognised, software.stale_leader),
        fences=software.synchronous or software.votes == "elsewhere",
        replication_lag=0 if workload.has_quorum and quorum <= data // 2 else GroupRules().replication_lag,
    )


def _quorum(recognised: Recognised, data: int, copies: int, needed: int) -> int:
    """How many members must serve so that writes go on."""
    software = recognised.software
    if software.writes_anywhere:
        return needed
    if software.leadership != "separate":
        return data - (copies - needed)
    if not software.known:
        return max(1, data - 1)
    return data if recognised.holds_data else 1


def _copies(recognised: Recognised, data: int) -> int:
    """How many members hold each piece of data."""
    if recognised.software.leadership == "separate":
        return 1
    setting = recognised.software.copies
    return max(1, min(data, round(recognised.settings[setting].number))) if setting else data


def _needed(recognised: Recognised, copies: int, has_arbiters: bool) -> int:
    """How many copies of a piece of data a write needs."""
    software = recognised.software
    if software.needed_setting:
        return min(copies, round(recognised.settings[software.needed_setting].number))
    if software.needed == "majority" and has_arbiters:
        return 1
    return {"majority": copies // 2 + 1, "one": 1, "all": copies}[software.needed]


def _takeover(main: SoftwareSet) -> dict[Loss, Range]:
    recognised, software = main.recognised, main.recognised.software
    out: dict[Loss, Range] = {loss: _range(recognised, wait) for loss, wait in software.takeover.items()}
    if recognised.hands_over:
        out["stopped"] = _range(recognised, software.handover_takes)
    if main.workload.failover:
        out["hung"] = (main.workload.failover + SECOND, main.workload.failover + 2 * SECOND)
    if TAKEOVER in main.settings:
        takes = _duration(main.settings, TAKEOVER, 0)
        out |= {"killed": (takes, takes), "hung": (takes, takes)}
    return out


def _needs_names(main: SoftwareSet, members: Sequence[Member]) -> bool:
    """Whether the members know each other by names that the pods of a Deployment do not keep."""
    software = main.recognised.software
    is_group = len(members) > 1 and software.leadership in ("elected", "shared")
    return is_group and main.workload.kind == "Deployment" and not software.any_name


def _loses_host_name(main: SoftwareSet) -> bool:
    """Whether the data is in a directory with the name of the host, which changes with each pod."""
    named = main.recognised.software.host_data_unless
    has_name = main.workload.kind == "StatefulSet" or main.obj["spec"]["template"]["spec"].get("hostname")
    return bool(named and main.workload.shared_claim and not has_name and not main.recognised.found(named))


def _range(recognised: Recognised, wait: Wait) -> Range:
    low, high = recognised.seconds(wait)
    return round(low * SECOND), round(high * SECOND)


def _duration(settings: Mapping[str, str], name: str, default: float) -> Duration:
    return round((number_of(settings[name], "s", name) if name in settings else default) * SECOND)
