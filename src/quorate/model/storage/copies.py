"""Which members of an application have a copy of its data that counts: by their answers, labels, logs and PVCs."""

from collections.abc import Iterable, Sequence

from quorate.kube import Obj
from quorate.kube.budgets import is_healthy
from quorate.kube.clock import DAY, HOUR, MINUTE, Instant
from quorate.kube.objects import containers_in, labels_of, name_of, namespace_of
from quorate.kube.regexes import lazy_regex
from quorate.model.application import Application
from quorate.model.events import created_at
from quorate.model.evidence import Evidence
from quorate.model.logs.messages import LogMessage, messages_of
from quorate.model.replication import majority, shards_of
from quorate.model.status.group import GroupStatus
from quorate.model.workload import claims_of

PRIMARY = lazy_regex(r"(?i)^(?:primary|master|leader|writer|rw)$")
REPLICA = lazy_regex(r"(?i)^(?:replica|slave|standby|secondary|follower|reader|read|ro)$")
"""Values of the labels by which operators and charts tell the members apart."""
BAD_COPY = ("corrupt", "left-behind", "not-a-member")
"""The kinds of log messages by which a member says that its own copy is of no use to others."""
SPLIT = ("split-brain", "cluster-ids-differ", "partitioned")
"""The problems of a group in which each side may have writes of its own."""
CREATED_TOGETHER = MINUTE
"""PVCs whose ages differ by no more than this are taken to be of one installation."""
STARTED_IN_TURN = HOUR
"""Members that start one after the other get their PVCs within this time."""
ESTABLISHED = 7 * DAY
"""Who has worked on a PVC for this long would have noticed that data is missing."""


def primaries_among(pods: Iterable[Obj], group: GroupStatus | None) -> dict[str, bool]:
    """Return for each pod whose role is known whether it is a primary: by its own answer, or else by its labels."""
    roles = {}
    for pod in pods:
        values = [str(value) for value in labels_of(pod).values()]
        leads = any(map(PRIMARY.search, values))
        if leads != any(map(REPLICA.search, values)):
            roles[name_of(pod)] = leads
    if group is not None and group.application.rules.has_leader:
        roles |= {m.name: m.state.leads for m in group.members if m.state and m.state.holds_data}
    return roles


def logged_by(evidence: Evidence, pod: Obj) -> list[LogMessage]:
    """Return the unresolved problems in the logs of a pod, without what healthy servers log, too."""
    logs = (messages_of(evidence, pod, container["name"]) for container in containers_in(pod["spec"]))
    return [message for messages in logs for message in messages if not message.phrase.routine]


class Copies:
    """The copies of the data of one application. Members are given by the names of their pods."""

    def __init__(self, evidence: Evidence, application: Application) -> None:
        self._evidence = evidence
        self._application = application
        self._group = GroupStatus(application, evidence.answers)
        self._members = {member.name: member for member in self._group.members}
        self._roles = primaries_among(application.pods.values(), self._group)

    def is_primary(self, name: str) -> bool:
        """Whether a member is the primary. The label of one that is down counts until another says that it leads."""
        if self._group.leaders:
            return any(leader.name == name for leader in self._group.leaders)
        by_cluster = (*self._application.leaders, self._application.leader)
        return self._roles.get(name, name in by_cluster)

    def is_ahead(self, name: str) -> bool:
        """Whether a member has writes that the group lacks, by its log or by its position."""
        member = self._members.get(name)
        if member is None or member.in_sync:  # Under load, one that was asked after its leader only seems ahead.
            return False
        if member.state and member.state.joined is False and member.leader:
            own = member.state.position
            of_leader = member.leader.position
            if own is not None and of_leader is not None and own > of_leader:
                return True
        return any(message.phrase.ahead for message in self._logged(name))

    def sources_for(self, discarded: Sequence[str]) -> list[str]:
        """Return the members from which these could copy all data again; none unless the evidence shows one."""
        if not self._copies_from_peers:
            return []
        if any(member.state for member in self._group.members):
            return self._sources_by_answers(discarded)
        serving = [name for name in self._members if name not in discarded and self._has_good_copy(name)]
        if not self._have_every_part(serving):
            return []
        if primaries := [name for name in serving if self.is_primary(name)]:
            return primaries
        is_enough = 2 * len(serving) >= len(self._members) and self._has_quorum_without(discarded)
        needs_primary = bool(self._roles) or self._application.has_replicas_to_promote
        return serving if is_enough and not needs_primary else []

    def may_have_started_empty(self, source: str, replica: str) -> bool:
        """Whether a member may have lost the data that its replica still has.

        After a failover a newer PVC is ordinary. So it counts only where there is none, where their cluster IDs differ,
        or where a majority has new PVCs, and so can have founded a group of its own.
        """
        ids = {self._cluster_id(source), self._cluster_id(replica)}
        if len(ids) == 1 and None not in ids:
            return False
        newcomers = [name for name in self._members if self._is_newcomer(name, replica)]
        if source in newcomers and len(newcomers) >= majority(len(self._members)):
            return True
        has_other_id = any(message.kind == "other-cluster" for message in self._logged(replica))
        source_since = self._has_volume_since(source)
        replica_since = self._has_volume_since(replica)
        newer_by = source_since - replica_since if source_since and replica_since else 0
        if has_other_id and self._application.has_replicas_to_promote:
            return newer_by >= -CREATED_TOGETHER  # Its data directory can also have been emptied in place.
        return newer_by > CREATED_TOGETHER and (has_other_id or self._application.has_replicas_to_promote)

    @property
    def _copies_from_peers(self) -> bool:
        replication = self._application.software.replication
        if replication.independent and not replication.gossips:
            return False
        return self._group.is_replicated and self._replication_factor != 1

    @property
    def _replication_factor(self) -> int:
        """How many members have each part of the data at least; 0 if each has all of it."""
        rules = self._application.rules
        if rules.shards:
            return min(map(len, shards_of(len(self._members), rules.shards)))
        return rules.replication_factor

    def _have_every_part(self, serving: Sequence[str]) -> bool:
        """Which members share a part is not known, so fewer must be missing than have each part."""
        missing = [name for name, one in self._members.items() if name not in serving and not one.member.arbiter]
        return not self._replication_factor or len(missing) < self._replication_factor

    def _has_quorum_without(self, discarded: Sequence[str]) -> bool:
        """Without a quorum a group admits no member, and the others need not have its last writes."""
        application = self._application
        return application.rules.shrinks or len(application.up.difference(discarded)) >= application.needed

    def _is_newcomer(self, name: str, survivor: str) -> bool:
        """Whether a member got its PVC recently, and not in one installation with a member that is out of sync."""
        since = self._has_volume_since(name)
        survivor_since = self._has_volume_since(survivor)
        if since is None or survivor_since is None or self._members[survivor].in_sync:
            return False
        age = self._evidence.now - since
        newer_by = since - survivor_since
        return age < ESTABLISHED and newer_by > max(CREATED_TOGETHER, min(age, STARTED_IN_TURN))

    def _sources_by_answers(self, discarded: Sequence[str]) -> list[str]:
        group = self._group
        if not group.writable or any(problem.id in SPLIT for problem in group.problems):
            return []
        leaders = group.leaders or [member for member in group.members if member.writable and member.in_sync]
        return [leader.name for leader in leaders if leader.name not in discarded]

    def _has_good_copy(self, name: str) -> bool:
        member = self._members[name]
        if member.pod is None or member.member.arbiter or not is_healthy(member.pod):
            return False
        kinds = {message.kind for message in self._logged(name)}
        # A primary's log may still have what it said as a replica.
        return "corrupt" not in kinds if self.is_primary(name) else kinds.isdisjoint(BAD_COPY)

    def _logged(self, name: str) -> list[LogMessage]:
        member = self._members.get(name)
        return logged_by(self._evidence, member.pod) if member and member.pod else []

    def _cluster_id(self, name: str) -> str | None:
        member = self._members.get(name)
        return member.state.cluster or None if member and member.state else None

    def _has_volume_since(self, name: str) -> Instant | None:
        member = self._members.get(name)
        if member is None or member.pod is None:
            return None
        namespace = namespace_of(member.pod)
        claims = (self._evidence.get("persistentvolumeclaims", namespace, claim) for claim in claims_of(member.pod))
        return min(filter(None, (created_at(claim) for claim in claims if claim)), default=None)
