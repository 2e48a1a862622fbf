"""The inventory and the other days of the plan: as a document and as data."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from quorate.audit.inventory.entries import InventoryEntry, Known, PlanDay, WorkloadInventory
from quorate.checks.backups.status import BackupStatus
from quorate.kube.clock import SECOND
from quorate.kube.times import human_duration, time_text
from quorate.model.wording import plural, some
from quorate.report.document import Document, Gap, Paragraph, Section, Span, code, optional, table
from quorate.report.formats import Formats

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
        workload.ref.namespace,
        workload.ref.argument,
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
    first = int(format == "table" and len({row[0] for row in report.rows}) == 1)
    workloads = table(HEADINGS[first:], (row[first:] for row in report.rows), keys=2 - first)
    blocks = [*optional(FIRST_DAY, [workloads] if report.rows else []), Gap(), *map(Paragraph, report.notes)]
    for day in report.days:
        title = (f"Day {day.number}: {day.title}", Span(f" ({day.note})" if day.note else "", "dim"))
        blocks.append(Section(title, code(day.commands, indent=4)))
    return Document(report.title, blocks)


def inventory_data(report: InventoryReport) -> dict[str, Any]:
    """null stands for what is not known."""
    days = [{"day": d.number, "title": d.title, "commands": list(d.commands), "note": d.note} for d in report.days]
    workloads = list(map(_entry_data, report.inventory.entries))
    return {"source": report.subject, "workloads": workloads, "gaps": list(report.inventory.gaps), "plan": days}


def _entry_data(entry: InventoryEntry) -> dict[str, Any]:
    ref = entry.workload.ref
    lists = {
        "classes": entry.classes,
        "sizes": entry.sizes,
        "reclaimPolicies": entry.reclaim_policies,
        "budgets": entry.budgets,
        "spread": entry.spread,
    }
    return {
        "kind": ref.kind,
        "namespace": ref.namespace,
        "name": ref.name,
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
