"""The status of one workload: what its members say, what Kubernetes says about them, and the verdict."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Literal, get_args

from quorate.checks.backup_status import BackupStatus, newest_backup
from quorate.checks.resources import CLAIMS, NODES
from quorate.checks.scope import AuditedWorkload
from quorate.kube import Obj, quantity
from quorate.kube.budgets import is_healthy
from quorate.kube.claims import requested_storage, storage_class_name
from quorate.kube.names import ZONE
from quorate.kube.objects import field_at, is_terminating, labels_of, name_of, status_of
from quorate.kube.pod import claim_names, condition, is_ready, node_of
from quorate.model.evidence import Evidence
from quorate.model.measurements import VolumeStats
from quorate.model.operator_status import complaints
from quorate.model.replication import depends_on_config_maps
from quorate.model.status.calls import status_section
from quorate.model.status.fallbacks import operator_resource
from quorate.model.status.group import ELSEWHERE, TITLES, GroupStatus, MemberStatus
from quorate.model.wording import some

Verdict = Literal["split brain", "down", "degraded", "unknown", "healthy", "ready", "stopped"]
VERDICTS: tuple[Verdict, ...] = get_args(Verdict)
"""The worst first. "ready": it holds no data and has no queries, so readiness is all there is to know."""
TROUBLE = VERDICTS[: VERDICTS.index("unknown")]
OWN_TITLES: Mapping[str, str] = {
    "not-ready": "not ready",
    "volume-full": "volume almost full",
    "operator-failed": "the operator reports a failure",
}
"""The problems that Kubernetes shows, besides those that members report."""
FULL = 0.9


@dataclass(frozen=True, slots=True)
class Issue:
    """A problem of a workload. `id` is one of TITLES or OWN_TITLES, and `detail` the evidence."""

    id: str
    pods: tuple[str, ...]
    detail: str

    @property
    def name(self) -> str:
        return next(text for id, text in (*TITLES.items(), *OWN_TITLES.items()) if id == self.id)

    @property
    def title(self) -> str:
        """E.g. "replica stalled (db-2)"."""
        return f"{self.name} ({some(self.pods, 5)})" if self.pods else self.name

    @property
    def text(self) -> str:
        return f"{self.title}: {self.detail}" if self.detail else self.title


@dataclass(frozen=True, slots=True)
class Volume:
    """A PVC of a member. `size` is a quantity; it and `storage_class` are "" if the PVC was not read."""

    claim: str
    size: str
    storage_class: str
    stats: VolumeStats | None

    @property
    def share(self) -> float | None:
        """The part of its bytes or inodes that is used, whichever is larger."""
        return max(self.stats.share, self.stats.inode_share) if self.stats else None

    @property
    def is_shared(self) -> bool:
        """Whether its file system is far larger than the PVC, as with a folder on a node. The `share` is that of all its users."""
        return bool(self.stats and self.size and self.stats.capacity > 2 * quantity.value(self.size))


class PlacedMember:
    """A member with its pod's readiness, node and volumes."""

    def __init__(self, status: MemberStatus, evidence: Evidence) -> None:
        self.status, self.name, self._evidence = status, status.name, evidence
        self.is_ready = status.pod is not None and is_healthy(status.pod)
        self.node = node_of(status.pod) if status.pod else ""
        node = evidence.get(NODES, "", self.node)
        self.zone = labels_of(node).get(ZONE, "") if node else ""
        self.has_failed_node = node is not None and condition(node, "Ready") is not None and not is_ready(node)
        self.volumes = tuple(map(self._volume, claim_names(status.pod))) if status.pod else ()

    def _volume(self, name: str) -> Volume:
        key = self.status.group.application.namespace, name
        stats = self._evidence.volume_stats.get(key)
        if (claim := self._evidence.get(CLAIMS, *key)) is None:
            return Volume(name, "", "", stats)
        size = field_at(claim, "status", "capacity").get("storage") or requested_storage(claim)
        return Volume(name, str(size), storage_class_name(claim), stats)

    @property
    def why_not_ready(self) -> str:
        """The reason, if there is a plain one."""
        if self.has_failed_node:
            return f"node {self.node} is not ready"
        return "it is terminating" if self.status.pod and is_terminating(self.status.pod) else ""


class WorkloadStatus:
    """An application, under the name of its first workload. `group` is None at 0 replicas, and if `workload.problem` says why."""

    def __init__(self, workload: AuditedWorkload, evidence: Evidence) -> None:
        self.workload, self.ref, self._evidence = workload, workload.written, evidence
        self.group = GroupStatus(workload.application, evidence.answers) if workload.application else None
        self.members = tuple(PlacedMember(member, evidence) for member in (self.group.members if self.group else ()))
        self.software = workload.recognised.software
        self.has_queries = bool(status_section(self.software).queries)

    @cached_property
    def verdict(self) -> Verdict:
        if self.group is None:
            return "unknown" if self.workload.problem else "stopped"
        if any(issue.id in ("split-brain", "cluster-ids-differ") for issue in self.issues):
            return "split brain"
        if self.issues:
            return "down" if self._is_down(self.group) else "degraded"
        if not (self.has_queries or self.group.application.holds_data):
            return "ready" if self.workload.pods_read else "unknown"
        return "unknown" if self.group.unknowns or self.doubts else "healthy"

    @cached_property
    def doubts(self) -> tuple[str, ...]:
        """Why the answers of its members may not be all there is to know."""
        return tuple(self._doubts(self.group) if self.group else filter(None, [self.workload.problem]))

    def _doubts(self, group: GroupStatus) -> Iterator[str]:
        yield from (f"{peer.names[0]} {ELSEWHERE}" for peer in group.elsewhere)
        if not (self.has_queries and group.sources):
            return
        members = {member.name for member in self.members}
        ready = (name_of(pod) for peer in self.workload.peers for pod in peer.pods if is_healthy(pod))
        if surplus := [name for name in ready if name not in members]:
            yield f"it has more ready pods than replicas, as during an update or a scale-down; not queried: {some(surplus)}"
        # The servers of a group in which each has made itself the leader answer like single ones.
        is_unread = not group.is_replicated and self._evidence.why_unread("configmaps")
        if is_unread and depends_on_config_maps(self.workload.obj):
            yield "its servers do not know each other; without list on configmaps it is unknown whether they should"

    @property
    def can_lose(self) -> int | None:
        """That of its group, whose members do not know that their monitors are stopped."""
        return None if self.group is None else 0 if self._stopped_monitors else self.group.can_lose

    @cached_property
    def _stopped_monitors(self) -> list[str]:
        """The workloads that would decide on its failover, if all of them have 0 replicas."""
        software = self.software.failover.watchers
        monitors = [w for w in self.workload.scope.workloads if software and w.recognised.software.id == software]
        return [] if any(w.replicas for w in monitors) else [w.ref.argument for w in monitors]

    def _is_down(self, group: GroupStatus) -> bool:
        """Readiness decides only if the members do not: a quorum is more than a count of ready pods."""
        if group.writable is not None:
            return not group.writable
        silent = (m for m in self.members if not m.is_ready or m.status.is_down or m.status.answer.outcome == "timeout")
        away = [m.status.member.name for m in silent if not m.status.in_sync]
        is_leaderless = any(issue.id in ("no-quorum", "no-leader") for issue in self.issues)
        return is_leaderless or (bool(away) and not group.application.are_enough_without(away))

    @cached_property
    def issues(self) -> tuple[Issue, ...]:
        """The most serious first."""
        if self.group is None:
            return ()
        own = [Issue(problem.id, problem.pods, problem.detail) for problem in self.group.problems]
        explained = {pod for issue in own for pod in issue.pods}
        unready = defaultdict(list)
        for member in (m for m in self.members if m.status.pod and not m.is_ready):
            if member.why_not_ready or member.name not in explained:
                unready[member.why_not_ready].append(member.name)
        of_pods = (Issue("not-ready", tuple(pods), reason) for reason, pods in unready.items())
        own += (Issue("no-failover", (), f"{name} has 0 replicas") for name in self._stopped_monitors)
        return (*own, *of_pods, *self._of_volumes(), *self._of_operator(self.group))

    def _of_volumes(self) -> Iterator[Issue]:
        full = [(m.name, v) for m in self.members for v in m.volumes if (v.share or 0) >= FULL]
        if full:
            detail = ", ".join(f"PVC {volume.claim} is {volume.share:.0%} full" for _, volume in full)
            yield Issue("volume-full", tuple(dict.fromkeys(name for name, _ in full)), detail)

    def _of_operator(self, group: GroupStatus) -> Iterator[Issue]:
        found = operator_resource(group.application)
        obj: Obj | None = found and self._evidence.get(found[1], self.ref.namespace, found[2])
        for complaint in [one for one in complaints(obj or {}) if one.kind == "failed"][:1]:
            yield Issue("operator-failed", (), f"{complaint.name}: {complaint.message}".rstrip(": "))

    @property
    def leaders(self) -> list[str]:
        return [member.name for member in self.group.leaders] if self.group else []

    @property
    def versions(self) -> list[str]:
        return sorted({state.version for m in self.members if (state := m.status.state) and state.version})

    @property
    def disruptions_allowed(self) -> int | None:
        """By the strictest of its PodDisruptionBudgets; None without one."""
        budgets = self.group.application.budgets if self.group else ()
        return min((status_of(budget.obj).get("disruptionsAllowed") or 0 for budget in budgets), default=None)

    @cached_property
    def backup(self) -> BackupStatus | None:
        """None if it needs none."""
        return newest_backup(self.workload) if self.workload.keeps_data else None
