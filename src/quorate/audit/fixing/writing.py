"""Write the played fixes of an audit into the files that it has read."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby
from pathlib import Path

from quorate.audit.api import run_audit
from quorate.audit.configuration import Configuration
from quorate.audit.fixing.combination import AuditedTexts, Combination, Combiner, Selection
from quorate.audit.fixing.file_changes import file_and_line
from quorate.audit.fixing.regressions import worse_drill
from quorate.audit.result import AuditResult
from quorate.audit.simulator import WorldSimulator
from quorate.checks.check import Check
from quorate.model.evidence import Evidence
from quorate.model.manifests import Manifest
from quorate.sources.manifests.files import ManifestFile, ManifestFileError, read_for_writing, replace_texts
from quorate.sources.manifests.reader import ManifestError, evidence_of, manifests_in
from quorate.system.parallel import ParallelMap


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
