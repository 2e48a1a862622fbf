"""What --fix has done, in words and as a diff."""

import re
from collections.abc import Iterator
from difflib import unified_diff
from textwrap import fill

from quorate.audit.fixing.combination import Combination
from quorate.model.finding import Finding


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


def summary(combination: Combination, *, is_written: bool, width: int) -> str:
    """Return which fixes were made, what they cost, and which were not made."""
    lines = [line for f in combination.fixed for line in _fixed(f, "fixed" if is_written else "would fix")]
    for finding, reason in combination.refused:
        lines += [f"not fixed: {finding.check} in {finding.subject.argument}", f"  {reason}"]
    lines.append(_conclusion(combination, is_written))
    return "\n".join(
        fill(line, width, subsequent_indent="    ", break_long_words=False, break_on_hyphens=False) for line in lines
    )


def _fixed(finding: Finding, verb: str) -> Iterator[str]:
    fix = finding.fix
    yield f"{verb}: {finding.check} in {finding.subject.argument}: {fix.title}"
    if fix.risk:
        yield f"  Mind: {fix.risk}"
    if fix.immutable:
        yield f"  {fix.immutable} is immutable: a cluster that has the object refuses this manifest."
        if any(change.new["kind"] == "StatefulSet" for change in fix.edits):
            yield "  docs/resize.md says what quorate resize can change there without a restart."


def _conclusion(combination: Combination, is_written: bool) -> str:
    files = ", ".join(combination.changed_texts)
    if files:
        done = f"Wrote {files}." if is_written else f"Without --dry-run this is written to {files}."
        is_freed = any(f.check == "set-as-deployment" for f in combination.fixed)
        but = ", except that a bad update can now take effect, as any update can" if is_freed else ""
        return f"{done} With all these edits no default drill ends worse{but}."
    return "Nothing was written." if combination.refused else "Nothing was written: there is no played fix to make."
