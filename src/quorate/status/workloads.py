"""The status of one workload: what its members say, what Kubernetes says about them, and the verdict."""

from dataclasses import dataclass
from functools import cached_property

from quorate.checks.backup_status import BackupStatus, newest_backup
from quorate.checks.resources import CLAIMS, NODES
from quorate.checks.scope import AuditedWorkload
from quorate.kube import quantity
from quorate.kube.budgets import is_healthy
from quorate.kube.claims import requested_storage, storage_class_name
from quorate.kube.names import ZONE
from quorate.kube.objects import field_at, labels_of, status_of
from quorate.kube.pod import claim_names, node_of
from quorate.model.evidence import Evidence
from quorate.model.measurements import VolumeStats
from quorate.model.status.calls import status_section
from quorate.model.status.group import MemberStatus
from quorate.model.status.health import (
    Health,
    Issue,
    Verdict,
    has_failed_node,
    health_of,
    health_of_missing,
    stopped_monitors,
)
from quorate.model.status.missing_workloads import missing_workloads
from quorate.model.status.unfinished import UnfinishedChange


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
        self.has_failed_node = status.pod is not None and has_failed_node(evidence, status.pod)
        self.volumes = tuple(map(self._volume, claim_names(status.pod))) if status.pod else ()

    def _volume(self, name: str) -> Volume:
        key = self.status.group.application.namespace, name
        stats = self._evidence.volume_stats.get(key)
        if (claim := self._evidence.get(CLAIMS, *key)) is None:
            return Volume(name, "", "", stats)
        size = field_at(claim, "status", "capacity").get("storage") or requested_storage(claim)
        return Volume(name, str(size), storage_class_name(claim), stats)


def _health_of(workload: AuditedWorkload, evidence: Evidence) -> Health | None:
    if workload.application:
        return health_of(evidence, workload.application)
    missing = missing_workloads(evidence, workload.namespace).get(workload.ref)
    return health_of_missing(missing) if missing else None


class WorkloadStatus:
    """An application, under the name of its first workload. `group` is None at 0 replicas, and if `workload.problem` says why."""

    def __init__(self, workload: AuditedWorkload, evidence: Evidence) -> None:
        self.workload, self.ref, self._evidence = workload, workload.written, evidence
        self._health = _health_of(workload, evidence)
        self.group = self._health.group if self._health else None
        self.members = tuple(PlacedMember(member, evidence) for member in (self.group.members if self.group else ()))
        self.software = workload.recognised.software
        self.has_queries = bool(status_section(self.software).queries)

    @property
    def verdict(self) -> Verdict:
        if self._health is None:
            return "unknown" if self.workload.problem else "stopped"
        return self._health.verdict

    @property
    def doubts(self) -> tuple[str, ...]:
        """Why the answers of its members may not be all there is to know."""
        return self._health.doubts if self._health else tuple(filter(None, [self.workload.problem]))

    @property
    def issues(self) -> tuple[Issue, ...]:
        """The most serious first."""
        return self._health.issues if self._health else ()

    @property
    def changes(self) -> list[UnfinishedChange]:
        return [issue.change for issue in self.issues if issue.change]

    @property
    def can_lose(self) -> int | None:
        """That of its group, whose members do not know that their monitors are stopped."""
        if self.group is None:
            return None
        return 0 if stopped_monitors(self._evidence, self.group.application) else self.group.can_lose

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
