"""What --fix has done, in words and as a diff."""

import re
from collections.abc import Iterator
from difflib import unified_diff

from quorate.audit.fixing.combination import Combination
from quorate.model.finding import Finding
from quorate.report.document import Block, Item, Paragraph


def diff(combination: Combination) -> str:
    """Return the edits as a unified diff, which `patch -p0` applies."""
    parts = []
    for file, text in combination.changed_texts.items():
        for line in unified_diff(_lines(combination.before.texts[file]), _lines(text), file, file):
            parts.append(line if line.endswith("\n") else f"{line}\n\\ No newline at end of file\n")
    return "".join(parts)


def _lines(text: str) -> list[str]:
    """`splitlines` would also split at characters such as U+2028."""
    return re.findall(r"[^\n]*\n|[^\n]+", text)


def summary(combination: Combination, *, is_written: bool) -> list[Block]:
    """Return which fixes were made, what they cost, and which were not made."""
    entries = [list(_fixed(finding, "fixed" if is_written else "would fix")) for finding in combination.fixed]
    entries += [[f"not fixed: {f.check} in {f.subject.argument}", reason] for f, reason in combination.refused]
    blocks: list[Block] = []
    for first, *more in entries:
        blocks += [Paragraph(first, hang=4), *(Item(line, mark="  ") for line in more)]
    return [*blocks, Paragraph(_conclusion(combination, is_written), hang=4)]


def _fixed(finding: Finding, verb: str) -> Iterator[str]:
    fix = finding.fix
    yield f"{verb}: {finding.check} in {finding.subject.argument}: {fix.title}"
    if fix.risk:
        yield f"Mind: {fix.risk}"
    if fix.immutable:
        yield f"{fix.immutable} is immutable: a cluster that has the object refuses this manifest."
        if any(change.new["kind"] == "StatefulSet" for change in fix.edits):
            yield "docs/resize.md says what quorate resize can change there without a restart."


def _conclusion(combination: Combination, is_written: bool) -> str:
    files = ", ".join(combination.changed_texts)
    if files:
        done = f"Wrote {files}." if is_written else f"Without --dry-run this is written to {files}."
        is_freed = any(f.check == "set-as-deployment" for f in combination.fixed)
        but = ", except that a bad update can now take effect, as any update can" if is_freed else ""
        return f"{done} With all these edits no default drill ends worse{but}."
    return "Nothing was written." if combination.refused else "Nothing was written: there is no played fix to make."
