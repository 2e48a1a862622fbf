"""A checklist as text, as Markdown and as data."""

from collections.abc import Iterator
from dataclasses import dataclass
from textwrap import wrap
from typing import Any

from quorate.audit.checklist.items import Checklist, ChecklistItem, ItemEntry, ItemState
from quorate.audit.report.data import ref_data
from quorate.audit.report.terminal import printable, text_columns
from quorate.model.command import KubeconfigOptions
from quorate.rehearse.report.markdown import code_block, escaped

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


def checklist_text(report: ChecklistReport, width: int | None) -> str:
    """Commands are never broken, so that they can be pasted. `width` None: nothing is."""
    columns = text_columns(width)
    lines = wrap(report.title, columns)
    for item in report.checklist.items:
        lines += ["", f"{SIGNS[item.state]} {item.title}: {item.state}"]
        for entry, commands in report.with_commands(item):
            text = report.statement(item, entry)
            lines += wrap(
                text,
                columns,
                initial_indent="    - ",
                subsequent_indent=" " * 6,
                break_on_hyphens=False,
                break_long_words=False,
            )
            lines += [f"        {line}" for command in commands for line in command.split("\n")]
    return "".join(f"{printable(line)}\n" for line in (*lines, "", f"{report.checklist.summary}."))


def checklist_markdown(report: ChecklistReport) -> str:
    lines = [f"## {escaped(report.title)}", ""]
    for item in report.checklist.items:
        lines.append(f"- [{'x' if item.state == 'done' else ' '}] **{item.title}**: {item.state}")
        for entry, commands in report.with_commands(item):
            lines.append(f"  - {escaped(report.statement(item, entry))}")
            if code := "\n".join(commands):
                lines += [f"    {line}" for line in code_block(code, "sh")]
    return "\n".join((*lines, "", f"{report.checklist.summary}.", ""))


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
