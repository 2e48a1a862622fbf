"""The inventory and the other days of the plan: as text, Markdown, a page and data."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from textwrap import wrap
from typing import Any

from quorate.audit.inventory.days import PlanDay
from quorate.audit.inventory.entries import InventoryEntry, Known, WorkloadInventory
from quorate.audit.report.terminal import printable, text_columns
from quorate.checks.backups.status import BackupStatus
from quorate.diagnose.case import plural
from quorate.kube.ages import human_duration
from quorate.kube.clock import SECOND
from quorate.kube.times import time_text
from quorate.rehearse.report.markdown import code_block, escaped, table_row
from quorate.rehearse.report.page.document import copyable, document, table
from quorate.rehearse.report.page.markup import tag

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
            *(f"Backups of {_some(names)} are unknown: {reason}." for reason, names in reasons.items()),
        ]


def _some(names: Sequence[str]) -> str:
    return ", ".join(names[:3]) + (f" and {len(names) - 3} more" if len(names) > 3 else "")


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


def inventory_text(report: InventoryReport, width: int | None) -> str:
    """Commands are never broken. The namespace has a column only if there are several."""
    columns = text_columns(width)
    first = 0 if len({row[0] for row in report.rows}) > 1 else 1
    rows = [row[first:] for row in ([h.upper() for h in HEADINGS], *report.rows)] if report.rows else []
    sections = [
        wrap(report.title, columns),
        [FIRST_DAY] * bool(rows) + list(_tables(rows, 2 - first, columns)),
        [line for note in report.notes for line in wrap(note, columns)],
        [
            line
            for day in report.days
            for line in (*wrap(_heading(day), columns, subsequent_indent="  "), *(f"    {c}" for c in day.commands))
        ],
    ]
    return "\n\n".join("\n".join(map(printable, lines)) for lines in sections if lines) + "\n"


def _tables(rows: Sequence[Sequence[str]], names: int, width: int) -> Iterator[str]:
    """Yield the lines. Columns that do not fit go to a further table, which repeats the first `names` columns."""
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    tables: list[list[int]] = []
    for column in range(names, len(widths)):
        if not tables or sum(widths[c] + 2 for c in tables[-1]) + widths[column] > width:
            tables.append(list(range(names)))
        tables[-1].append(column)
    for number, shown in enumerate(tables):
        yield from [""] * bool(number)
        yield from ("  ".join(row[c].ljust(widths[c]) for c in shown).rstrip() for row in rows)


def _heading(day: PlanDay) -> str:
    return f"Day {day.number}: {day.title}{f' ({day.note})' if day.note else ''}"


def inventory_markdown(report: InventoryReport) -> str:
    lines = [f"## {escaped(report.title)}", ""]
    if report.rows:
        lines += [f"### {FIRST_DAY}", "", table_row(HEADINGS), table_row(["---"] * len(HEADINGS))]
        lines += [*(table_row(map(escaped, row)) for row in report.rows), ""]
    lines += [line for note in report.notes for line in (escaped(note), "")]
    for day in report.days:
        lines += [f"### {escaped(_heading(day))}", ""]
        lines += [*code_block("\n".join(day.commands), "sh"), ""] if day.commands else []
    return "\n".join(lines)


def inventory_html(report: InventoryReport) -> str:
    parts = [tag("h2", FIRST_DAY), table(HEADINGS, report.rows), *(tag("p", note) for note in report.notes)]
    for day in report.days:
        parts += [tag("h2", f"Day {day.number}: {day.title}"), *([tag("p", day.note)] if day.note else [])]
        parts += [copyable("Commands", "\n".join(day.commands))] if day.commands else []
    return document(report.title, tag("header", tag("h1", "Inventory"), tag("p", report.title)), tag("main", *parts))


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
