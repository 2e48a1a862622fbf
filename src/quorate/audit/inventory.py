"""The inventory of stateful workloads, and the next steps towards running them in production."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

from quorate.audit.configuration import read_configuration
from quorate.audit.report import subject_of
from quorate.audit.selection import check_selection, limited, relevant
from quorate.checks.backup_status import BackupStatus, newest_backup
from quorate.checks.backups import restore_test_command
from quorate.checks.placement.rules import domain_word, rules_of
from quorate.checks.resources import BUDGETS, DEPLOYMENTS, PODS, SETS
from quorate.checks.scope import AuditedWorkload, scopes_of
from quorate.checks.storage.claims import MemberVolume, own_volumes
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.objects import spec_of
from quorate.kube.pod import is_ready
from quorate.kube.times import human_duration, time_text
from quorate.model.command import TO_FILE, KubeconfigOptions, placeholder, quorate
from quorate.model.discovery import not_judged_in
from quorate.model.evidence import Evidence
from quorate.model.not_judged import NotJudged, blocking, with_acceptances
from quorate.model.wording import plural, some
from quorate.report.coverage import not_judged_data, not_judged_sections
from quorate.report.document import Block, Document, Gap, Item, Paragraph, code, optional, table
from quorate.report.formats import Formats

# What the objects say about each stateful workload. Nothing is simulated.

Known = tuple[str, ...] | None
"""The different values that its pods have; empty if there are none, None if they are not known."""


@dataclass(frozen=True, slots=True)
class InventoryEntry:
    """One workload. None: unknown.

    ready    pods; None for manifests
    sizes    of one pod's volumes, e.g. "10Gi" or "10Gi+2Gi"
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
    not_judged: tuple[NotJudged, ...] = ()


def inventory_of(environments: Sequence[Evidence], not_judged: Sequence[NotJudged] = ()) -> WorkloadInventory:
    scopes = [scope for given in environments for scope in scopes_of(given) if scope.namespace]
    workloads = sorted((w for s in scopes for w in s.selected), key=lambda w: (w.namespace, w.name))
    gaps = (
        s.unread(resource).proof.text for s in scopes for resource in (SETS, DEPLOYMENTS) if not s.was_read(resource)
    )
    return WorkloadInventory(tuple(map(_entry, workloads)), tuple(dict.fromkeys(gaps)), tuple(not_judged))


def read_inventory(given: Input, config: Path | None, on_progress: Callable[[str], None]) -> "InventoryReport":
    """Read all environments, and list their stateful workloads. Raises QuorateError."""
    acceptances = read_configuration(config, given.paths).acceptances
    check_selection(given, environments := given.read_environments(on_progress))
    environments = limited(given, environments)
    not_judged = (entry for one in environments for entry in relevant(given, one, not_judged_in(one)))
    inventory = inventory_of(environments, with_acceptances(not_judged, acceptances))
    return InventoryReport(
        inventory,
        next_steps(inventory.entries, given.kubeconfig_options),
        subject_of(given, environments[0].source, environments[0].namespaces),
        tuple(dict.fromkeys(remark for one in environments for remark in one.remarks)),
    )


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
    spec = spec_of(budget)
    limits = [f"{key} {spec[key]}" for key in ("maxUnavailable", "minAvailable") if spec.get(key) is not None]
    return " and ".join(limits) or "no limit"


# What to do after the inventory, with commands for one of its workloads.


@dataclass(frozen=True, slots=True)
class NextStep:
    title: str
    commands: tuple[str, ...]


def next_steps(entries: Sequence[InventoryEntry], kubeconfig: KubeconfigOptions) -> list[NextStep]:
    """Return none without workloads. The commands read a cluster, and ask before they change it."""
    if not entries:
        return []
    workload = max(entries, key=_fitness).workload
    run = partial(quorate, n=workload.namespace)
    steps = {
        "Check storage, DNS and backups": [run("audit", checklist="pre-production"), run("claims", all=True)],
        "Monitor readiness and replication lag": [
            run("alerts", "indicators"),
            quorate("alerts", "dashboards", "grafana/"),
        ],
        "Define SLOs and alerts": [
            run("alerts", "slos").followed_by(TO_FILE, "slos.yaml"),
            run("alerts", "test", slo="slos.yaml"),
            quorate("alerts", "rules", slo="slos.yaml").followed_by(TO_FILE, "quorate.rules.yaml"),
        ],
        "Write and test runbooks": [
            quorate("diagnose", list=True),
            *(run("audit", checklist=name) for name in ("production", "incident")),
        ],
    }
    if workload.is_stateful_set and not workload.made_from:
        image = f"{workload.pod_spec['containers'][0].get('name')}={placeholder('image')}"
        steps["Test a restore"] = [restore_test_command(workload)]
        steps["Roll out a small change as a canary"] = [
            run("rollout", workload.ref.argument).followed_by("--image", image, "--canary")
        ]
    return [
        NextStep(title, tuple(str(c.for_cluster(kubeconfig)) for c in commands)) for title, commands in steps.items()
    ]


def _fitness(entry: InventoryEntry) -> tuple[bool, ...]:
    """Prefer a workload with which all steps work."""
    workload = entry.workload
    has_backup = entry.backup is not None and entry.backup.backup is not None
    return workload.is_stateful_set, not workload.operator, has_backup, entry.backup is not None, workload.replicas > 1


# The inventory and its next steps as a document and as data.

HEADINGS = (
    "Environment",
    "Namespace",
    "Workload",
    "Software",
    "Replicas",
    "StorageClass",
    "Size",
    "Reclaim",
    "PDB",
    "Spread",
    "Backup",
)
WORKLOAD = HEADINGS.index("Workload")
UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True)
class InventoryReport:
    inventory: WorkloadInventory
    steps: Sequence[NextStep]
    subject: str
    warnings: Sequence[str] = ()

    @property
    def title(self) -> str:
        count = len({entry.workload.written for entry in self.inventory.entries})
        namespaces = {entry.workload.namespace for entry in self.inventory.entries}
        where = f" in {min(namespaces)}" if len(namespaces) == 1 else ""
        return f"Inventory of {self.subject}: {plural(count, 'stateful workload')}{where}"

    @property
    def rows(self) -> list[list[str]]:
        return [_cells(entry) for entry in self.inventory.entries]

    @property
    def notes(self) -> list[str]:
        """Why workloads may be missing, and why backups are not known."""
        reasons: dict[str, list[str]] = {}
        for entry in self.inventory.entries:
            if entry.backup is not None and entry.backup.state == "unknown":
                reasons.setdefault(entry.backup.reason, []).append(entry.workload.ref.name)
        return [
            *(f"There may be more workloads: {gap}." for gap in self.inventory.gaps),
            *(
                f"Backups of {some(list(dict.fromkeys(names)))} are unknown: {reason}."
                for reason, names in reasons.items()
            ),
        ]


def _cells(entry: InventoryEntry) -> list[str]:
    workload = entry.workload
    replicas = str(workload.replicas) if entry.ready is None else f"{entry.ready}/{workload.replicas}"
    return [
        workload.scope.evidence.environment,
        workload.namespace,
        workload.written.argument,
        entry.software or UNKNOWN,
        replicas,
        _cell(entry.classes, "-"),
        _cell(entry.sizes, "-"),
        _cell(entry.reclaim_policies, "-"),
        _cell(entry.budgets, "none"),
        _cell(entry.spread, "none" if sum(peer.replicas for peer in workload.peers) > 1 else "-"),
        _backup_cell(entry.backup),
    ]


def _cell(values: Known, empty: str) -> str:
    return UNKNOWN if values is None else ", ".join(values) or empty


def _backup_cell(status: BackupStatus | None) -> str:
    if status is None:
        return "-"
    if status.backup is None or status.age is None:
        return status.state
    remark = {"fresh": "", "unknown": ", or newer"}.get(status.state, ", stale")
    return f"{human_duration(status.age)} ({status.backup.kind}{remark})"


def inventory_document(report: InventoryReport) -> Document:
    """The environment and the namespace have a column only if there are several."""
    rows = report.rows
    columns = [n for n in range(len(HEADINGS)) if n >= WORKLOAD or len({row[n] for row in rows}) > 1]
    headings, cells = [HEADINGS[n] for n in columns], ([row[n] for n in columns] for row in rows)
    blocks: list[Block] = [
        Gap(),
        table(headings, cells, keys=columns.index(WORKLOAD) + 1),
        Gap(),
        *map(Paragraph, report.notes),
    ]
    steps = (Item(step.title, code(step.commands), f"{number}. ") for number, step in enumerate(report.steps, 1))
    return Document(
        report.title, [*blocks, *not_judged_sections(report.inventory.not_judged), *optional("Next steps", steps)]
    )


def inventory_data(report: InventoryReport) -> dict[str, Any]:
    """null stands for what is not known."""
    workloads = list(map(_entry_data, report.inventory.entries))
    return {
        "source": report.subject,
        "workloads": workloads,
        "gaps": list(report.inventory.gaps),
        "notJudged": not_judged_data(report.inventory.not_judged),
        "nextSteps": [{"title": step.title, "commands": list(step.commands)} for step in report.steps],
    }


def _entry_data(entry: InventoryEntry) -> dict[str, Any]:
    lists = {
        "storageClasses": entry.classes,
        "sizes": entry.sizes,
        "reclaimPolicies": entry.reclaim_policies,
        "disruptionBudgets": entry.budgets,
        "spread": entry.spread,
    }
    return {
        **entry.workload.written.data,
        "software": entry.software,
        "environment": entry.workload.scope.evidence.environment,
        "replicas": entry.workload.replicas,
        "ready": entry.ready,
        **{key: None if values is None else list(values) for key, values in lists.items()},
        "backup": _backup_data(entry.backup),
    }


def _backup_data(status: BackupStatus | None) -> dict[str, Any]:
    if status is None:
        return {"state": "not needed"}
    data: dict[str, Any] = {"state": status.state, "schedules": [s.label for s in status.schedules]}
    if status.backup is not None and status.age is not None:
        backup = status.backup
        data |= {
            "kind": backup.kind,
            "newest": backup.label,
            "takenAt": time_text(backup.taken),
            "ageSeconds": status.age // SECOND,
        }
    return data | ({"reason": status.reason} if status.reason else {})


def inventory_formats(report: InventoryReport) -> Formats:
    return Formats(
        kind="InventoryReport",
        exit_code=2 if report.inventory.gaps or blocking(report.inventory.not_judged) else 0,
        warnings=report.warnings,
        data=partial(inventory_data, report),
        document=lambda _: inventory_document(report),
    )
