"""The result of an audit, and the places of its findings."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import chain
from typing import Literal

from quorate.checks.registry import check_named
from quorate.model.finding import Finding, Severity, by_severity, is_at_least
from quorate.model.fix import ObjectRef

Status = Literal["found", "could not tell", "ignored", "passed", "skipped"]


@dataclass(frozen=True, slots=True)
class Ignored:
    """A finding that the user has accepted, or what a check could not tell and need not.

    by   the annotated object, or the place of the rule in the configuration file
    """

    what: Finding
    reason: str
    by: ObjectRef | str


@dataclass(frozen=True, slots=True)
class AuditResult:
    """The findings, the worst first.

    kind         "manifests", "cluster" or "dump"
    checks       the ids of those that ran
    skipped      id -> why it does not apply to this input, e.g. "needs a cluster"
    workloads    the stateful workloads that were audited
    warnings     what was left out or assumed
    unread       why files could not be read; no check can tell anything about them
    severities   id -> the severity that the configuration gives to a check
    ignored      what is neither in `findings` nor in `undecided`, as the user ignores it
    baselined    the findings that the baseline has; they are not in `findings`
    worsened     key -> the milder severity that a finding has in the baseline
    gone         the keys of the baseline that were not found again
    """

    kind: str
    source: str
    findings: tuple[Finding, ...]
    undecided: tuple[Finding, ...] = ()
    checks: tuple[str, ...] = ()
    skipped: Mapping[str, str] = field(default_factory=dict)
    workloads: tuple[ObjectRef, ...] = ()
    warnings: tuple[str, ...] = ()
    unread: tuple[str, ...] = ()
    severities: Mapping[str, Severity] = field(default_factory=dict)
    ignored: tuple[Ignored, ...] = ()
    baselined: tuple[Finding, ...] = ()
    worsened: Mapping[str, Severity] = field(default_factory=dict)
    gone: tuple[str, ...] = ()

    def status(self, check: str) -> Status:
        if any(f.check == check for f in (*self.findings, *self.baselined)):
            return "found"
        if check not in self.checks:
            return "skipped"
        if self.unread or any(u.check == check for u in self.undecided):
            return "could not tell"
        return "ignored" if any(i.what.check == check for i in self.ignored) else "passed"

    def could_fail(self, check: str, fail_on: Severity | None) -> bool:
        """Whether the check can have findings of this severity or worse."""
        return fail_on is not None and is_at_least(self.severities.get(check, check_named(check).severity), fail_on)

    def exit_code(self, fail_on: Severity | None) -> int:
        """Return 1 for a finding of this severity or worse, else 2 if a check that can find one could not tell, else 0."""
        if fail_on is None:
            return 0
        if any(is_at_least(f.severity, fail_on) for f in self.findings):
            return 1
        return 2 if self.unread or any(self.could_fail(u.check, fail_on) for u in self.undecided) else 0


def combined(results: Sequence[AuditResult], source: str, unread: Sequence[str] = ()) -> AuditResult:
    """Return one result for several audits of manifests, to which no baseline has been applied yet."""
    findings = {(f.key, f.place): f for r in results for f in r.findings}
    return AuditResult(
        "manifests",
        source,
        by_severity(list(findings.values())),
        tuple(dict.fromkeys(u for r in results for u in r.undecided)),
        tuple(dict.fromkeys(c for r in results for c in r.checks)),
        {id: why for r in results for id, why in r.skipped.items()},
        tuple(chain.from_iterable(r.workloads for r in results)),
        tuple(dict.fromkeys(w for r in results for w in r.warnings)),
        tuple(unread),
        {id: severity for r in results for id, severity in r.severities.items()},
        tuple(chain.from_iterable(r.ignored for r in results)),
    )


# Where a manifest stands. The lines of what helm or kustomize has made, or of a pipe, are in no file.

BUILT = " (kustomize)"
STDIN = "<stdin>"


def is_written(place: str) -> bool:
    """Whether the place is a line of a file that people edit."""
    file, _, line = place.rpartition(":")
    return line.isdigit() and file != STDIN and not file.endswith(BUILT)


def file_of(place: str) -> str:
    """Return the file with the manifest, or the one that it is made from; "" if there is none."""
    file = re.sub(r":\d+$", "", place)
    if file.endswith(BUILT):
        return f"{file.removesuffix(BUILT).rstrip('/')}/kustomization.yaml"
    return "" if file == STDIN else file


def shown_place(place: str) -> str:
    return place if is_written(place) else file_of(place)
