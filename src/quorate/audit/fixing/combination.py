"""Find the fixes of an audit that work together, write them to its files, and report what was done."""

import os
import re
from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from dataclasses import dataclass
from difflib import unified_diff
from functools import partial
from itertools import zip_longest
from pathlib import Path

from quorate.audit.baseline import with_baseline
from quorate.audit.engine import AuditResult
from quorate.audit.fixing.file_changes import why_not_edited, why_without_file, with_fixes
from quorate.audit.simulations import CachingSimulator
from quorate.checks.scope import scopes_of
from quorate.checks.trial import Simulator, built_in_drill, trial_objects
from quorate.drills.drill_file import default_drills
from quorate.drills.errors import RehearsalError
from quorate.drills.trial import Mapper
from quorate.drills.verdict import severity, verdict_texts
from quorate.inputs.baseline import Baseline
from quorate.kube import Obj
from quorate.kube.errors import StatusError
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding, is_at_least
from quorate.model.fix import ObjectRef
from quorate.model.manifests import file_of
from quorate.model.not_judged import merge_environments
from quorate.report.document import Block, Item, Paragraph
from quorate.sources.chart_values.search import RENAMED_OFTEN
from quorate.sources.manifests.documents import ManifestError
from quorate.sources.manifests.files import (
    ManifestFile,
    ManifestFileError,
    as_if_written,
    read_for_writing,
    replace_texts,
)
from quorate.sources.manifests.places import Texts
from quorate.sources.manifests.yaml_edits import EditError
from quorate.system.workers import workers

# What fixes make worse together: findings that appear, and drills that end worse.

BAD_UPDATE = "bad-update"
FindingId = tuple[str, tuple[str, ...]]
"""Its key and its environment."""


def _id(finding: Finding) -> FindingId:
    return finding.key, finding.environments


def new_findings(before: Sequence[Finding], after: Sequence[Finding]) -> list[Finding]:
    """Return the errors and warnings that were not there before, or were milder."""
    known = {_id(f): f.severity for f in before}
    return [f for f in after if not is_at_least(known.get(_id(f), "note"), f.severity)]


@dataclass(frozen=True, slots=True)
class ChangedApplication:
    """The objects of an application without and with fixes. Plain data, as another process may simulate them."""

    new_simulator: Callable[[], Simulator]
    workload: str
    before: tuple[Obj, ...]
    after: tuple[Obj, ...]


def worse_drill(before: Evidence, after: Evidence, new_simulator: Callable[[], Simulator], mapper: Mapper) -> str:
    """Simulate the default drills of each application that has changed. Return what ends worse; "" if nothing does."""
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
    """What passes with the fixes is not simulated without them. What did not start without them cannot become worse."""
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


# Finds the fixes that can be written together. Each was simulated alone, so the edited texts are audited and simulated again.

MAX_FOLLOWING_ROUNDS = 3
"""How often the fixes of findings that others have hidden are added to a combination."""


@dataclass(frozen=True, slots=True)
class AuditedTexts:
    """The texts of the files that are edited, by path; each environment with them; and the result of its audit."""

    texts: Mapping[str, str]
    environments: Sequence[Evidence]
    results: Sequence[AuditResult]

    @property
    def findings(self) -> list[Finding]:
        return [finding for result in self.results for finding in result.findings]

    def environment_of(self, finding: Finding) -> Evidence:
        return next(given for given in self.environments if given.environments == finding.environments)


@dataclass(frozen=True, slots=True)
class Combination:
    """The fixes that work together.

    original  returns the text of a file as it was
    fixed     the findings that they end, also those that only appear when others are fixed
    refused   the findings in `after` whose simulated fix is left out, each with the reason
    """

    original: Texts
    after: AuditedTexts
    fixed: tuple[Finding, ...] = ()
    refused: tuple[tuple[Finding, str], ...] = ()

    @property
    def changed_texts(self) -> dict[str, str]:
        return {file: text for file, text in self.after.texts.items() if text != self.original(file)}


@dataclass(frozen=True, slots=True)
class FixFilter:
    """Which of the simulated fixes the user wants.

    baseline     the findings that are accepted, and stay
    with_notes   whether notes are fixed. They often rest on what manifests do not show, such as whether the cluster has zones
    are_named    whether the user has named the checks
    """

    baseline: Baseline
    with_notes: bool = False
    are_named: bool = False

    def objection(self, finding: Finding) -> str:
        """Return why its fix is not wanted; "" if it is."""
        fix, request = finding.fix, f"use --fix --check {finding.check} to apply it"
        if fix.written == "never":
            return f"this change must be made manually: {fix.risk}"
        if fix.written == "if named" and not self.are_named:
            return f"not applied by default; {request}. Note: {fix.risk}"
        return f"it is only a note; {request}" if finding.severity == "note" and not self.with_notes else ""


class Combiner:
    """Tries all fixes at once, and halves of them if that fails, until no further fix can be added.

    original      returns the text of a file; raises EditError if that may not be written
    audit_texts   (texts, files) -> the audit with these texts: of the input, or of what else these files have a share in
    worse_drill   (before, after) -> the drill that ends worse; "" if none does
    """

    def __init__(
        self,
        start: AuditedTexts,
        selection: FixFilter,
        original: Texts,
        audit_texts: Callable[[Mapping[str, str], Sequence[str]], AuditedTexts],
        worse_drill: Callable[[Evidence, Evidence], str],
    ) -> None:
        self.selection, self.original = selection, original
        self.audit_texts, self.worse_drill = audit_texts, worse_drill
        self._current = start
        self._fixed: dict[FindingId, Finding] = {}
        self._refusals: dict[FindingId, str] = {}
        """Since the last fix was accepted: that one may have changed what the others do."""

    def combine(self) -> Combination:
        while ids := [_id(f) for f in self._writable(self._current) if _id(f) not in self._refusals]:
            self._add(ids)
        left = self._fixable(self._current)
        refused = tuple((f, self._why_unwritable(f, self._current) or self._refusals[_id(f)]) for f in left)
        return Combination(self.original, self._current, tuple(self._fixed.values()), refused)

    def _fixable(self, audited: AuditedTexts) -> list[Finding]:
        counted = (with_baseline(result, self.selection.baseline, None) for result in audited.results)
        return [f for result in counted for f in result.findings if f.has_simulated_fix]

    def _writable(self, audited: AuditedTexts, ids: Container[FindingId] | None = None) -> list[Finding]:
        own = (f for f in self._fixable(audited) if ids is None or _id(f) in ids)
        return [finding for finding in own if not self._why_unwritable(finding, audited)]

    def _why_unwritable(self, finding: Finding, audited: AuditedTexts) -> str:
        if reason := why_without_file(finding, audited.environment_of(finding)) or self.selection.objection(finding):
            return reason
        try:
            self._with_fixes(audited, [finding])
        except EditError as error:
            return str(error)
        return ""

    def _with_fixes(self, audited: AuditedTexts, findings: Sequence[Finding]) -> dict[str, str]:
        own = ((finding, audited.environment_of(finding)) for finding in findings)
        return with_fixes(lambda file: audited.texts.get(file) or self.original(file), own)

    def _add(self, ids: Sequence[FindingId]) -> None:
        findings = self._writable(self._current, ids)
        try:
            objection = self._try(findings) if findings else ""
        except EditError as error:
            objection = str(error)
        if objection and len(findings) == 1:
            self._refusals[_id(findings[0])] = objection
        elif objection:
            self._add([_id(f) for f in findings[: len(findings) // 2]])
            self._add([_id(f) for f in findings[len(findings) // 2 :]])

    def _try(self, findings: Sequence[Finding]) -> str:
        """Accept the fixes of these findings, or return what speaks against them. Raises EditError."""
        before = after = self._current
        fixed: dict[FindingId, Finding] = {}
        for _ in range(1 + MAX_FOLLOWING_ROUNDS):
            fixed |= {_id(f): f for f in (*findings, *_fixed_in_same_place(findings, after))}
            after = self.audit_texts({**after.texts, **self._with_fixes(after, findings)}, ())
            if remaining := next((f for f in after.findings if _id(f) in fixed or _id(f) in self._fixed), None):
                return f"with the fix the audit still finds {_described(remaining)}"
            findings = new_findings(before.findings, after.findings)
            if not findings or len(self._writable(after, set(map(_id, findings)))) < len(findings):
                break
        if harm := self._harm(before, after) or self._harm_to_others(before, after, list(fixed.values())):
            return f"with the fix {harm}"
        self._current, self._refusals = after, {}
        self._fixed |= fixed
        return ""

    def _harm_to_others(self, before: AuditedTexts, after: AuditedTexts, fixed: Sequence[Finding]) -> str:
        files = [file for file, text in after.texts.items() if text != before.texts.get(file)]
        old, new = (self.audit_texts(audited.texts, files) for audited in (before, after))
        shared = set(map(_id, _fixed_in_same_place(fixed, old)))
        remaining = next((f for f in new.findings if _id(f) in shared), None)
        return f"the audit still finds {_described(remaining)}" if remaining else self._harm(old, new)

    def _harm(self, before: AuditedTexts, after: AuditedTexts) -> str:
        if findings := new_findings(before.findings, after.findings):
            return f"the audit finds {_described(findings[0])}"
        if [given.environment for given in before.environments] != [given.environment for given in after.environments]:
            return "the repository would have other environments"
        pairs = zip(before.environments, after.environments, before.results, after.results, strict=True)
        for old, new, old_result, new_result in pairs:
            where, unjudged = f" in {new.environment}" * bool(new.environment), {n.name for n in old_result.not_judged}
            if undecided := next((u for u in new_result.undecided if u not in old_result.undecided), None):
                return f"the result of {undecided.check} is unknown{where}: {undecided.proof.text}"
            if item := next((n for n in new_result.not_judged if n.name not in unjudged), None):
                return f"{item.name} cannot be judged{where}: {item.reason}"
            if lost := next((r for r in old.places if r not in new.places and r.kind not in RENAMED_OFTEN), None):
                return f"{lost.argument} would be renamed or deleted{where}"
            if drill := self.worse_drill(old, new):
                return drill + where
        return ""


def _fixed_in_same_place(findings: Sequence[Finding], audited: AuditedTexts) -> list[Finding]:
    """Return the like findings of other environments: an edit of a file that they share must end them all."""

    def place(finding: Finding) -> tuple[str, str, str, str]:
        return finding.check, finding.subject.kind, finding.field, os.path.abspath(finding.place)

    places, own = set(map(place, findings)), {(place(f), f.environments) for f in findings}
    return [f for f in audited.findings if place(f) in places and (place(f), f.environments) not in own]


def _described(finding: Finding) -> str:
    return f"{_named(finding)}: {finding.message}"


def _named(finding: Finding) -> str:
    where = f" ({', '.join(finding.environments)})" if finding.environments else ""
    return f"{finding.check} in {finding.subject.argument}{where}"


# Write the simulated fixes of an audit into the files that it has read.


@dataclass(frozen=True, slots=True)
class AuditedInput:
    """What is audited, and how.

    read          reads it again. Raises ManifestError
    read_others   reads what else in the repository these files have a share in
    roots         the files and folders that may be written
    """

    read: Callable[[], list[Evidence]]
    read_others: Callable[[Sequence[str]], list[Evidence]]
    audit: Callable[[Sequence[Evidence]], list[AuditResult]]
    roots: Sequence[Path]


class _Trials:
    """Audits the input with edited texts, which stay in memory."""

    def __init__(self, start: AuditedTexts, source: AuditedInput) -> None:
        self.source = source
        self.files: dict[str, ManifestFile] = {}
        self._known = list(zip(start.environments, start.results, strict=True))

    def original(self, file: str) -> str:
        if file not in self.files:
            try:
                found = read_for_writing(Path(file))
            except ManifestFileError as error:
                raise EditError(str(error)) from None
            if reason := why_not_edited(found.path, found.text, self.source.roots):
                raise EditError(f"{file} {reason}")
            self.files[file] = found
        return self.files[file].text

    def audit_texts(self, texts: Mapping[str, str], files: Sequence[str]) -> AuditedTexts:
        with as_if_written({Path(file): self.files[file].encoded(text) for file, text in texts.items()}):
            try:
                environments = self.source.read_others(files) if files else self.source.read()
            except ManifestError as error:
                raise EditError(f"with the fix it cannot be read: {error}") from None
            return AuditedTexts(texts, environments, list(map(self._result, environments)))

    def _result(self, given: Evidence) -> AuditResult:
        """An edit leaves most environments as they are."""
        for other, result in self._known:
            if all(getattr(other, name) == getattr(given, name) for name in ("environment", "not_judged", "manifests")):
                return result
        self._known.append((given, self.source.audit([given])[0]))
        return self._known[-1][1]


def fix_files(
    start: AuditedTexts,
    source: AuditedInput,
    selection: FixFilter,
    *,
    dry_run: bool,
    on_progress: Callable[[str], None],
) -> Combination:
    """Find the fixes that work together, and write them. Raises ManifestFileError and WorkerError."""

    def simulate(before: Evidence, after: Evidence) -> str:
        on_progress("simulating the fixes together")
        with workers() as mapper:
            return worse_drill(before, after, partial(CachingSimulator, kubernetes=before.kubernetes), mapper)

    if any(f.has_simulated_fix and not why_without_file(f, start.environment_of(f)) for f in start.findings):
        _check_unchanged(start.environments, source.read())
    trials = _Trials(start, source)
    combination = Combiner(start, selection, trials.original, trials.audit_texts, simulate).combine()
    if (changed := combination.changed_texts) and not dry_run:
        others = [file for path, file in trials.files.items() if path not in changed]
        replace_texts([(trials.files[path], text) for path, text in changed.items()], others)
    return combination


def _check_unchanged(before: Sequence[Evidence], after: Sequence[Evidence]) -> None:
    """The audit has read the files before it has simulated its findings. A chart may make new passwords each time."""
    old, new = ([m for given in own for m in given.manifests if m.chart is None] for own in (before, after))
    if changed := next((a or b for a, b in zip_longest(old, new) if a != b), None):
        raise ManifestFileError(f"{file_of(changed.source)} has changed since it was read; nothing was written")


# What --fix has done, in words and as a diff.


def diff(combination: Combination) -> str:
    """Return the edits as a unified diff, which `patch -p0` applies."""
    parts = []
    for file, text in combination.changed_texts.items():
        for line in unified_diff(_lines(combination.original(file)), _lines(text), file, file):
            parts.append(line if line.endswith("\n") else f"{line}\n\\ No newline at end of file\n")
    return "".join(parts)


def _lines(text: str) -> list[str]:
    """`splitlines` would also split at characters such as U+2028."""
    return re.findall(r"[^\n]*\n|[^\n]+", text)


def summary(combination: Combination, *, is_written: bool) -> list[Block]:
    """Return which fixes were made, what they cost, and which were not made."""
    entries = [list(_fixed(f, "fixed" if is_written else "would fix")) for f in merge_environments(combination.fixed)]
    for reason in dict.fromkeys(reason for _, reason in combination.refused):
        own = merge_environments(finding for finding, why in combination.refused if why == reason)
        entries += [[f"not fixed: {_named(finding)}", reason] for finding in own]
    blocks: list[Block] = []
    for first, *more in entries:
        blocks += [Paragraph(first, hang=4), *(Item(line, mark="  ") for line in more)]
    return [*blocks, Paragraph(_conclusion(combination, is_written), hang=4)]


def _fixed(finding: Finding, verb: str) -> Iterator[str]:
    fix = finding.fix
    yield f"{verb}: {_named(finding)}: {fix.title}"
    if fix.risk:
        yield f"Note: {fix.risk}"
    if fix.immutable:
        yield f"{fix.immutable} is immutable: applying this manifest to an existing object fails."
        if any(change.new["kind"] == "StatefulSet" for change in fix.edits):
            yield "quorate resize --help shows what it can change without a restart."


def _conclusion(combination: Combination, is_written: bool) -> str:
    files = ", ".join(combination.changed_texts)
    if files:
        done = f"Wrote {files}." if is_written else f"Without --dry-run this would change {files}."
        is_freed = any(f.check == "set-as-deployment" for f in combination.fixed)
        but = ", except that a bad update can now roll out, like any update" if is_freed else ""
        return f"{done} With all these edits, no default drill gets worse{but}."
    return (
        "Nothing was written."
        if combination.refused
        else "Nothing was written: no finding has a fix that was verified by simulation."
    )
