"""Finds the fixes of an audit that hold together, writes them into its files, and says what was done."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from difflib import unified_diff
from itertools import groupby
from pathlib import Path

from quorate.audit.api import run_audit
from quorate.audit.baseline import Baseline, with_baseline
from quorate.audit.configuration import Configuration
from quorate.audit.engine import AuditResult
from quorate.audit.fixing.file_changes import why_without_file, with_fixes
from quorate.audit.fixing.places import file_and_line
from quorate.audit.fixing.yaml_edits import EditError
from quorate.audit.simulations import CachingSimulator
from quorate.checks.check import Check
from quorate.checks.scope import scopes_of
from quorate.checks.trial import Simulator, built_in_drill, trial_objects
from quorate.drills.drill_file import default_drills
from quorate.drills.errors import RehearsalError
from quorate.drills.trial import Mapper
from quorate.drills.verdict import severity, verdict_texts
from quorate.kube import Obj
from quorate.kube.errors import StatusError
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding, is_at_least
from quorate.model.fix import ObjectRef
from quorate.model.manifests import Manifest
from quorate.report.document import Block, Item, Paragraph
from quorate.sources.manifests.files import ManifestFile, ManifestFileError, read_for_writing, replace_texts
from quorate.sources.manifests.reader import ManifestError, evidence_of, manifests_in
from quorate.system.workers import workers

# What fixes make worse together: findings that appear, and drills that end worse.

BAD_UPDATE = "bad-update"


def new_findings(before: AuditResult, after: AuditResult) -> list[Finding]:
    """Return the errors and warnings that were not there before, or were milder."""
    known = {f.key: f.severity for f in before.findings}
    return [f for f in after.findings if not is_at_least(known.get(f.key, "note"), f.severity)]


@dataclass(frozen=True, slots=True)
class ChangedApplication:
    """The objects of an application without and with fixes. Plain data, as another process may play them."""

    new_simulator: Callable[[], Simulator]
    workload: str
    before: tuple[Obj, ...]
    after: tuple[Obj, ...]


def worse_drill(before: Evidence, after: Evidence, new_simulator: Callable[[], Simulator], mapper: Mapper) -> str:
    """Play the default drills of each application that has changed. Return what ends worse; "" if nothing does."""
    old, new = _applications(before), _applications(after)
    changed = [
        ChangedApplication(new_simulator, title, old[ref][1] if ref in old else (), objects)
        for ref, (title, objects) in new.items()
        if old.get(ref) != (title, objects)
    ]
    return next(filter(None, list(mapper(compare_drills, changed))), "")


def _applications(given: Evidence) -> dict[ObjectRef, tuple[str, tuple[Obj, ...]]]:
    return {w.ref: (w.title, trial_objects(w)) for scope in scopes_of(given) for w in scope.applications}


def compare_drills(changed: ChangedApplication) -> str:
    """What passes with the fixes is not played without them. What did not start without them cannot become worse."""
    simulator, workload = changed.new_simulator(), changed.workload
    for drill in default_drills():
        try:
            after = simulator.outcome(changed.after, workload, drill)
        except (RehearsalError, StatusError) as error:
            return f"{workload} would not start: {error}" if _starts(simulator, changed.before) else ""
        if severity(after) and _starts(simulator, changed.before):
            before = simulator.outcome(changed.before, workload, drill)
            if severity(after) > severity(before) and not (
                drill.name == BAD_UPDATE and _frees_updates(simulator, changed)
            ):
                without, with_fix = verdict_texts(before, after)
                return f"the drill {drill.name} of {workload} would go from {without} to {with_fix}: {after.why}"
    return ""


def _frees_updates(simulator: Simulator, changed: ChangedApplication) -> bool:
    """Whether an ordinary update fails only without the fixes. A bad one was then harmless merely as it never took effect."""
    drill = built_in_drill("rolling-update")
    before, after = (simulator.outcome(objects, changed.workload, drill) for objects in (changed.before, changed.after))
    return before.verdict == "fail" != after.verdict and not before.longest_outage


def _starts(simulator: Simulator, objects: Sequence[Obj]) -> bool:
    try:
        return bool(objects and simulator.deploy(objects))
    except (RehearsalError, StatusError):
        return False


# Finds the fixes that can be written together. Each was played alone, so the edited texts are audited and played again.

MOST_FOLLOWING_ROUNDS = 3
"""How often the fixes of findings that others have hidden are added to a combination."""


@dataclass(frozen=True, slots=True)
class AuditedTexts:
    """The texts of the files that can be written, by path; all manifests with them; and the result of their audit."""

    texts: Mapping[str, str]
    given: Evidence
    result: AuditResult


@dataclass(frozen=True, slots=True)
class Combination:
    """The fixes that hold together.

    fixed     the findings that they end, also those that only appear when others are fixed
    refused   the findings in `after` whose played fix is left out, each with the reason
    """

    before: AuditedTexts
    after: AuditedTexts
    fixed: tuple[Finding, ...] = ()
    refused: tuple[tuple[Finding, str], ...] = ()

    @property
    def changed_texts(self) -> dict[str, str]:
        return {file: text for file, text in self.after.texts.items() if text != self.before.texts[file]}


@dataclass(frozen=True, slots=True)
class Selection:
    """Which of the played fixes the user wants.

    baseline     the findings that are accepted, and stay
    with_notes   whether notes are fixed. They often rest on what manifests do not tell, such as whether the cluster has zones
    are_named    whether the user has named the checks
    """

    baseline: Baseline
    with_notes: bool = False
    are_named: bool = False

    def objection(self, finding: Finding) -> str:
        """Return why its fix is not wanted; "" if it is."""
        fix, request = finding.fix, f"--fix --check {finding.check} writes it"
        if fix.written == "never":
            return f"a person has to make this change: {fix.risk}"
        if fix.written == "if named" and not self.are_named:
            return f"only on request, {request}. Mind: {fix.risk}"
        return f"it is only a note: {request}" if finding.severity == "note" and not self.with_notes else ""


class Combiner:
    """Tries all fixes at once, and halves of them if that fails, until no further fix can be added.

    unwritable    why a file is not among the texts, by path
    audit_texts   reads and audits the manifests with these texts
    worse_drill   (before, after) -> the drill that ends worse; "" if none does
    """

    def __init__(
        self,
        start: AuditedTexts,
        selection: Selection,
        unwritable: Mapping[str, str],
        audit_texts: Callable[[Mapping[str, str]], AuditedTexts],
        worse_drill: Callable[[Evidence, Evidence], str],
    ) -> None:
        self.start, self.selection, self.unwritable = start, selection, unwritable
        self.audit_texts, self.worse_drill = audit_texts, worse_drill
        self._current = start
        self._fixed: dict[str, Finding] = {}
        self._refusals: dict[str, str] = {}
        """By key, since the last fix was accepted: that one may have changed what the others do."""

    def combine(self) -> Combination:
        while keys := [f.key for f in self._writable(self._current) if f.key not in self._refusals]:
            self._add(keys)
        refused = tuple((f, self._why_unwritable(f) or self._refusals[f.key]) for f in self._fixable(self._current))
        return Combination(self.start, self._current, tuple(self._fixed.values()), refused)

    def _fixable(self, audited: AuditedTexts) -> list[Finding]:
        return [f for f in with_baseline(audited.result, self.selection.baseline, None).findings if f.has_simulated_fix]

    def _writable(self, audited: AuditedTexts) -> list[Finding]:
        return [f for f in self._fixable(audited) if not self._why_unwritable(f)]

    def _why_unwritable(self, finding: Finding) -> str:
        files = (found[0] for c in finding.fix.edits if (found := file_and_line(c.place)) is not None)
        reasons = (self.unwritable[file] for file in files if file in self.unwritable)
        return why_without_file(finding, self.start.given) or next(reasons, self.selection.objection(finding))

    def _add(self, keys: Sequence[str]) -> None:
        findings = [f for f in self._writable(self._current) if f.key in keys]
        objection = self._try(findings) if findings else ""
        if objection and len(findings) == 1:
            self._refusals[findings[0].key] = objection
        elif objection:
            self._add([f.key for f in findings[: len(findings) // 2]])
            self._add([f.key for f in findings[len(findings) // 2 :]])

    def _try(self, findings: Sequence[Finding]) -> str:
        """Accept the fixes of these findings, or return what speaks against them."""
        before = after = self._current
        fixed: dict[str, Finding] = {}
        for _ in range(1 + MOST_FOLLOWING_ROUNDS):
            try:
                after = self.audit_texts(with_fixes(after.texts, after.given, findings))
            except EditError as error:
                return str(error)
            fixed |= {f.key: f for f in findings}
            if remaining := next((f for f in after.result.findings if f.key in fixed or f.key in self._fixed), None):
                return f"with the fix the audit still finds {_described(remaining)}"
            findings = new_findings(before.result, after.result)
            if not findings or not {f.key for f in findings} <= {f.key for f in self._writable(after)}:
                break
        if findings:
            return f"with the fix the audit finds {_described(findings[0])}"
        if undecided := next((u for u in after.result.undecided if u not in before.result.undecided), None):
            return f"with the fix {undecided.check} cannot tell: {undecided.proof.text}"
        if drill := self.worse_drill(before.given, after.given):
            return f"with the fix {drill}"
        self._current, self._refusals = after, {}
        self._fixed |= fixed
        return ""


def _described(finding: Finding) -> str:
    return f"{finding.check} in {finding.subject.argument}: {finding.message}"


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
        with workers() as mapper:
            return worse_drill(before, after, CachingSimulator, mapper)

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
