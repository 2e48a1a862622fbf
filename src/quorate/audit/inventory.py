"""The inventory of stateful workloads, which is the first day of a seven-day plan, and the commands for the other days."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from quorate.checks.backups import BackupStatus, newest_backup, restore_test_command
from quorate.checks.placement.rules import domain_word, rules_of
from quorate.checks.resources import BUDGETS, DEPLOYMENTS, PODS, SETS
from quorate.checks.scope import AuditedWorkload, scopes_of
from quorate.checks.storage.claims import MemberVolume, own_volumes
from quorate.kube import Obj
from quorate.kube.clock import SECOND
from quorate.kube.objects import spec_of
from quorate.kube.pod import is_ready
from quorate.kube.times import human_duration, time_text
from quorate.model.command import TO_FILE, KubeconfigOptions, placeholder, quorate
from quorate.model.discovery import not_judged_in
from quorate.model.evidence import Evidence
from quorate.model.not_judged import Acceptance, NotJudged, with_acceptances
from quorate.model.wording import plural, some
from quorate.report.coverage import not_judged_data, not_judged_sections
from quorate.report.document import Document, Gap, Paragraph, Section, Span, code, optional, table
from quorate.report.formats import Formats

# What the objects say about each stateful workload. Nothing is simulated.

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
    not_judged: tuple[NotJudged, ...] = ()


def inventory_of(given: Evidence, acceptances: Sequence[Acceptance] = ()) -> WorkloadInventory:
    scopes = [scope for scope in scopes_of(given) if scope.namespace]
    workloads = sorted((w for s in scopes for w in s.workloads), key=lambda w: (w.namespace, w.name))
    gaps = (
        s.unread(resource).proof.text for s in scopes for resource in (SETS, DEPLOYMENTS) if not s.was_read(resource)
    )
    not_judged = with_acceptances(not_judged_in(given), acceptances)
    return WorkloadInventory(tuple(map(_entry, workloads)), tuple(dict.fromkeys(gaps)), not_judged)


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


# The days of the plan that follow the inventory, with commands for one of its workloads.


@dataclass(frozen=True, slots=True)
class PlanDay:
    """`note`: what the commands leave to a person; "" if nothing."""

    number: int
    title: str
    commands: tuple[str, ...]
    note: str = ""


def further_days(entries: Sequence[InventoryEntry], kubeconfig: KubeconfigOptions) -> list[PlanDay]:
    """Return days 2 to 7; none without workloads. The commands read a cluster, and ask before they change it."""
    if not entries:
        return []
    workload = max(entries, key=_fitness).workload
    namespace, is_set = workload.namespace, workload.is_stateful_set and not workload.made_from
    target, container = workload.ref.argument, workload.pod_spec["containers"][0].get("name")
    only_sets = "" if is_set else "quorate does this for StatefulSets only"
    days = (
        (
            "Validate headless Services and the names of claims",
            (quorate("checklist", "pre-production", n=namespace), quorate("claims", all=True, n=namespace)),
            "",
        ),
        (
            "Instrument readiness and replication lag; create dashboards",
            (quorate("alerts", "indicators", n=namespace), quorate("alerts", "dashboards", "grafana/")),
            "replication lag comes from the software's exporter",
        ),
        (
            "Define SLOs and set alerts",
            (
                quorate("alerts", "slos", n=namespace).followed_by(TO_FILE, "slos.yaml"),
                quorate("alerts", "test", from_cluster=True, n=namespace).followed_by("--slo", "slos.yaml"),
                quorate("alerts", "rules").followed_by("--slo", "slos.yaml", TO_FILE, "quorate.rules.yaml"),
            ),
            "the outages in the drills tell which SLO can be kept",
        ),
        (
            "Write and test runbooks",
            (quorate("playbooks"), *(quorate("checklist", name, n=namespace) for name in ("production", "incident"))),
            "",
        ),
        ("Test a restore in a namespace of its own", (restore_test_command(workload),) if is_set else (), only_sets),
        (
            "Make a small update by partition",
            (
                quorate("rollout", target, n=namespace).followed_by(
                    "--image", f"{container}={placeholder('image')}", "--canary"
                ),
            )
            if is_set
            else (),
            only_sets or "fill in the new image",
        ),
    )
    return [
        PlanDay(number, title, tuple(str(command.for_cluster(kubeconfig)) for command in commands), note)
        for number, (title, commands, note) in enumerate(days, 2)
    ]


def _fitness(entry: InventoryEntry) -> tuple[bool, ...]:
    """Prefer a workload with which all days work."""
    workload = entry.workload
    has_backup = entry.backup is not None and entry.backup.backup is not None
    return workload.is_stateful_set, not workload.operator, has_backup, entry.backup is not None, workload.replicas > 1


# The inventory and the other days of the plan: as a document and as data.

HEADINGS = ("Namespace", "Workload", "Software", "Members", "Class", "Size", "Reclaim", "Budget", "Spread", "Backup")
UNKNOWN = "unknown"
FIRST_DAY = "Day 1: Take the inventory; review classes and reclaim policies"


@dataclass(frozen=True, slots=True)
class InventoryReport:
    inventory: WorkloadInventory
    days: Sequence[PlanDay]
    subject: str

    @property
    def title(self) -> str:
        return f"Inventory of {self.subject}: {plural(len(self.inventory.entries), 'stateful workload')}"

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
            *(f"Backups of {some(names)} are unknown: {reason}." for reason, names in reasons.items()),
        ]


def _cells(entry: InventoryEntry) -> list[str]:
    workload = entry.workload
    members = str(workload.replicas) if entry.ready is None else f"{entry.ready}/{workload.replicas}"
    return [
        workload.namespace,
        workload.written.argument,
        entry.software or UNKNOWN,
        members,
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


def inventory_document(report: InventoryReport, format: str = "table") -> Document:
    """In a terminal the namespace has a column only if there are several."""
    first = int(format in ("table", "text") and len({row[0] for row in report.rows}) == 1)
    workloads = table(HEADINGS[first:], (row[first:] for row in report.rows), keys=2 - first)
    blocks = [*optional(FIRST_DAY, [workloads] if report.rows else []), Gap(), *map(Paragraph, report.notes)]
    blocks += not_judged_sections(report.inventory.not_judged)
    for day in report.days:
        title = (f"Day {day.number}: {day.title}", Span(f" ({day.note})" if day.note else "", "dim"))
        blocks.append(Section(title, code(day.commands, indent=4)))
    return Document(report.title, blocks)


def inventory_data(report: InventoryReport) -> dict[str, Any]:
    """null stands for what is not known."""
    days = [{"day": d.number, "title": d.title, "commands": list(d.commands), "note": d.note} for d in report.days]
    workloads = list(map(_entry_data, report.inventory.entries))
    return {
        "source": report.subject,
        "workloads": workloads,
        "gaps": list(report.inventory.gaps),
        "notJudged": not_judged_data(report.inventory.not_judged),
        "plan": days,
    }


def _entry_data(entry: InventoryEntry) -> dict[str, Any]:
    lists = {
        "classes": entry.classes,
        "sizes": entry.sizes,
        "reclaimPolicies": entry.reclaim_policies,
        "budgets": entry.budgets,
        "spread": entry.spread,
    }
    return {
        **entry.workload.written.data,
        "software": entry.software,
        "members": entry.workload.replicas,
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
    return Formats(partial(inventory_data, report), partial(inventory_document, report))
