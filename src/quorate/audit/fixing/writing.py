"""Writes the proven fixes of an audit into the files that it has read, and says what was done."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from difflib import unified_diff
from itertools import groupby
from pathlib import Path

from quorate.audit.api import run_audit
from quorate.audit.configuration import Configuration
from quorate.audit.fixing.combination import AuditedTexts, Combination, Combiner, Selection, worse_drill
from quorate.audit.fixing.file_changes import file_and_line
from quorate.audit.result import AuditResult
from quorate.audit.simulator import WorldSimulator
from quorate.checks.check import Check
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding
from quorate.model.manifests import Manifest
from quorate.report.document import Block, Item, Paragraph
from quorate.sources.manifests.files import ManifestFile, ManifestFileError, read_for_writing, replace_texts
from quorate.sources.manifests.reader import ManifestError, evidence_of, manifests_in
from quorate.system.parallel import ParallelMap

# Write the played fixes of an audit into the files that it has read.


def fix_files(
    given: Evidence,
    result: AuditResult,
    checks: Sequence[Check],
    configuration: Configuration,
    selection: Selection,
    *,
    namespace: str = "",
    dry_run: bool = False,
    on_progress: Callable[[str], None],
) -> Combination:
    """Find the fixes that hold together, and write them. Raises ManifestFileError and WorkerError.

    `result` is that of these checks with this configuration. `namespace` is for objects that name none, as in `given`.
    """
    files: dict[str, ManifestFile] = {}
    unwritable: dict[str, str] = {}
    for path in filter(None, dict.fromkeys(map(_path_of, given.manifests))):
        try:
            files[path] = read_for_writing(Path(path))
        except ManifestFileError as error:
            unwritable[path] = str(error)
    start = AuditedTexts({path: file.text for path, file in files.items()}, given, result)
    for path, text in start.texts.items():
        _check_unchanged(path, text, given)

    def audit_texts(texts: Mapping[str, str]) -> AuditedTexts:
        manifests = list(_with_texts(given, {p: text for p, text in texts.items() if text != start.texts[p]}))
        edited = replace(
            evidence_of(manifests, given.source, namespace),
            version=given.version,
            remarks=given.remarks,
            monitoring=given.monitoring,
        )
        on_progress("auditing the fixed manifests")
        return AuditedTexts(texts, edited, run_audit(edited, checks, configuration))

    def play(before: Evidence, after: Evidence) -> str:
        on_progress("playing the fixes together")
        with ParallelMap() as mapper:
            return worse_drill(before, after, WorldSimulator, mapper)

    combination = Combiner(start, selection, unwritable, audit_texts, play).combine()
    if (changed := combination.changed_texts) and not dry_run:
        others = [file for path, file in files.items() if path not in changed]
        replace_texts([(files[path], text) for path, text in changed.items()], others)
    return combination


def _path_of(manifest: Manifest) -> str:
    """Return the file from which it was read; "" if it has none."""
    return (file_and_line(manifest.source) or ("", 0))[0]


def _manifests_in(path: str, text: str) -> list[Manifest]:
    return [d for d in manifests_in(text, path, strict=False) if not d.skipped]


def _check_unchanged(path: str, text: str, given: Evidence) -> None:
    """The audit has read the file before it has played its findings."""
    try:
        present = _manifests_in(path, text)
    except ManifestError:
        present = []
    if not all(m in present for m in given.manifests if _path_of(m) == path):
        raise ManifestFileError(f"{path} has changed since it was read; nothing was written")


def _with_texts(given: Evidence, texts: Mapping[str, str]) -> Iterator[Manifest]:
    """Yield the manifests in their order, which decides between objects of the same name."""
    for path, own in groupby(given.manifests, _path_of):
        yield from _manifests_in(path, texts[path]) if path in texts else own


# What --fix has done, in words and as a diff.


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
