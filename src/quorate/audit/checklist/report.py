"""A checklist as a document and as data."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import partial
from typing import Any

from quorate.audit.checklist.items import Checklist, ChecklistItem, ItemEntry, ItemState
from quorate.audit.report.formats import ref_data
from quorate.model.command import KubeconfigOptions
from quorate.report.document import Block, Document, Gap, Item, Paragraph, Span, code
from quorate.report.formats import Formats

SIGNS: dict[ItemState, str] = {
    "done": "[x]",
    "not done": "[ ]",
    "could not tell": "[?]",
    "needs a person": "[!]",
    "does not apply": "[-]",
}


@dataclass(frozen=True, slots=True)
class ChecklistReport:
    """`subject`: what was read. `kubeconfig`: what commands need to reach that cluster."""

    checklist: Checklist
    subject: str
    kubeconfig: KubeconfigOptions

    @property
    def title(self) -> str:
        return f"{self.checklist.name.capitalize()} checklist of {self.subject}"

    def commands(self, entry: ItemEntry) -> list[str]:
        return [str(command.for_cluster(self.kubeconfig)) for command in entry.commands]

    def statement(self, item: ChecklistItem, entry: ItemEntry) -> str:
        """Return the entry on one line; with its state if that is not the item's."""
        has_several = len({ref.namespace for ref in self.checklist.workloads}) > 1
        ref = entry.subject
        name = f"{ref.argument}{f' in {ref.namespace}' if has_several and ref.namespace else ''}: " if ref else ""
        return " ".join(f"{name}{'' if entry.state == item.state else f'{entry.state}: '}{entry.text}".split())

    def with_commands(self, item: ChecklistItem) -> Iterator[tuple[ItemEntry, list[str]]]:
        """Yield the entries; a command that several of them have stands after the last one."""
        last = {command: entry for entry in item.entries for command in entry.commands}
        for entry in item.entries:
            yield entry, [str(c.for_cluster(self.kubeconfig)) for c in entry.commands if last[c] is entry]


def checklist_document(report: ChecklistReport) -> Document:
    blocks: list[Block] = []
    for item in report.checklist.items:
        entries = [
            Item(report.statement(item, entry), code(commands)) for entry, commands in report.with_commands(item)
        ]
        blocks += (Gap(), Item((Span(item.title, "strong"), f": {item.state}"), entries, f"{SIGNS[item.state]} "))
    return Document(report.title, [*blocks, Gap(), Paragraph(f"{report.checklist.summary}.")])


def checklist_data(report: ChecklistReport) -> dict[str, Any]:
    checklist = report.checklist
    items = [
        {"id": item.id, "title": item.title, "state": item.state, "entries": [_entry(e, report) for e in item.entries]}
        for item in checklist.items
    ]
    return {"checklist": checklist.name, "source": report.subject, "exitCode": checklist.exit_code, "items": items}


def _entry(entry: ItemEntry, report: ChecklistReport) -> dict[str, Any]:
    return {
        "state": entry.state,
        "object": ref_data(entry.subject),
        "text": entry.text,
        "check": entry.check or None,
        "commands": report.commands(entry),
    }


def checklist_formats(report: ChecklistReport) -> Formats:
    return Formats(partial(checklist_data, report), lambda _: checklist_document(report))
