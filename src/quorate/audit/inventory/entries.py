"""What the objects say about each stateful workload. Nothing is played."""

from collections.abc import Iterable
from dataclasses import dataclass

from quorate.checks.backups.status import BackupStatus, newest_backup
from quorate.checks.placement.rules import domain_word, rules_of
from quorate.checks.resources import BUDGETS, DEPLOYMENTS, PODS, SETS
from quorate.checks.scope import AuditedWorkload, scopes_of
from quorate.checks.storage.claims import MemberVolume, own_volumes
from quorate.kube import Obj
from quorate.kube.pod import is_ready
from quorate.model.evidence import Evidence

Known = tuple[str, ...] | None
"""The different values that the members have; empty if there are none, None if they are not known."""


@dataclass(frozen=True, slots=True)
class InventoryEntry:
    """One workload. None: not known.

    ready    members; manifests have none
    sizes    of one member's volumes, e.g. "10Gi" or "10Gi+2Gi"
    spread   e.g. "nodes", "zones (preferred)"
    backup   None if it needs none
    """

    workload: AuditedWorkload
    software: str | None
    ready: int | None
    classes: Known
    sizes: Known
    reclaim_policies: Known
    budgets: Known
    spread: tuple[str, ...]
    backup: BackupStatus | None


@dataclass(frozen=True, slots=True)
class WorkloadInventory:
    """`gaps`: why there may be more workloads than these."""

    entries: tuple[InventoryEntry, ...]
    gaps: tuple[str, ...]


def inventory_of(given: Evidence) -> WorkloadInventory:
    scopes = [scope for scope in scopes_of(given) if scope.namespace]
    workloads = sorted((w for s in scopes for w in s.workloads), key=lambda w: (w.ref.namespace, w.ref.name))
    gaps = (
        s.unread(resource).proof.text for s in scopes for resource in (SETS, DEPLOYMENTS) if not s.was_read(resource)
    )
    return WorkloadInventory(tuple(map(_entry, workloads)), tuple(dict.fromkeys(gaps)))


def _entry(workload: AuditedWorkload) -> InventoryEntry:
    scope, application, volumes = workload.scope, workload.application, own_volumes(workload)
    rules = (r for r in rules_of(workload.pod_spec) if any(map(r.selects, workload.peers)))
    has_data = workload.keeps_data if application is not None else bool(volumes)
    return InventoryEntry(
        workload,
        application.software.name if application is not None and application.is_known else None,
        sum(map(is_ready, workload.pods)) if scope.is_live and scope.was_read(PODS) else None,
        _known(None if v.class_name is None else v.class_name or "no class" for v in volumes),
        _known(_sizes(volumes)),
        _known(v.reclaim_policy or None for v in volumes),
        _known(map(budget_text, workload.budgets_with_roles)) if workload.budgets or scope.was_read(BUDGETS) else None,
        tuple(dict.fromkeys(f"{domain_word(r.key)}s{'' if r.is_required else ' (preferred)'}" for r in rules)),
        newest_backup(workload) if has_data else None,
    )


def _known(values: Iterable[str | None]) -> Known:
    distinct = list(dict.fromkeys(values))
    return None if None in distinct else tuple(filter(None, distinct))


def _sizes(volumes: list[MemberVolume]) -> Iterable[str | None]:
    by_member: dict[int, list[str]] = {}
    for volume in volumes:
        by_member.setdefault(volume.member, []).append(volume.size)
    return ("+".join(sizes) if all(sizes) else None for sizes in by_member.values())


def budget_text(budget: Obj) -> str:
    """Return e.g. "maxUnavailable 1"."""
    spec = budget.get("spec") or {}
    limits = [f"{key} {spec[key]}" for key in ("maxUnavailable", "minAvailable") if spec.get(key) is not None]
    return " and ".join(limits) or "no limit"
