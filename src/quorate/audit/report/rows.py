"""The rows of a table of findings. In a long one, warnings and notes that say the same of many objects share a row."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from quorate.audit.report.report import Report
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.finding import Finding
from quorate.model.wording import plural

MAX_FIXES = 12
"""With more findings than these, text shows one fix for each check, and findings may share a row."""
MIN_ALIKE = 3
MAX_NAMES = 20
VARYING = lazy_regex(r" \(with [^)]*\)|\d[\d.hms]*(?: volumes?\b)?")
"""Numbers, durations, and the names of other workloads."""


@dataclass(frozen=True, slots=True)
class FindingRow:
    """`alike`: the further findings for which it stands."""

    number: int
    finding: Finding
    alike: tuple[Finding, ...] = ()

    @property
    def others(self) -> str:
        """Such as "likewise 3 more: db, logs in prod; db in test"; "" if there are none."""
        names: dict[str, list[str]] = {}
        for finding in self.alike[:MAX_NAMES]:
            names.setdefault(finding.subject.namespace, []).append(finding.subject.name)
        listed = "; ".join(
            ", ".join(own) + (f" in {namespace}" if namespace else "") for namespace, own in names.items()
        )
        rest = "; -v shows all" if len(self.alike) > MAX_NAMES else ""
        return f"likewise {len(self.alike)} more: {listed}{rest}" if self.alike else ""


def rows_of(report: Report) -> list[FindingRow]:
    findings = report.result.findings
    groups: dict[object, list[Finding]] = {}
    likenesses = [_likeness(f, report) for f in findings]
    counts = Counter(likenesses)
    for position, (finding, likeness) in enumerate(zip(findings, likenesses, strict=True)):
        groups.setdefault(likeness if likeness and counts[likeness] >= MIN_ALIKE else position, []).append(finding)
    return [FindingRow(number, first, tuple(alike)) for number, (first, *alike) in enumerate(groups.values(), 1)]


def _likeness(finding: Finding, report: Report) -> tuple[str, ...]:
    """Return what findings of one row have in common; () for one that needs its own, as each error and each line of a file does."""
    if _shows_all(report) or finding.severity == "error" or finding.place or finding.key in report.result.worsened:
        return ()
    return finding.check, finding.severity, VARYING.sub("", f"{finding.message}; {finding.proof_line}")


def _shows_all(report: Report) -> bool:
    return report.verbose or len(report.result.findings) <= MAX_FIXES


def fixes_to_show(report: Report, rows: Sequence[FindingRow]) -> list[tuple[int, Finding, int]]:
    """Return (the number of its row, finding, how many further findings of its check it stands for)."""
    if _shows_all(report):
        return [(row.number, row.finding, 0) for row in rows]
    counts = Counter(f.check for f in report.result.findings)
    return [(r.number, r.finding, counts.pop(r.finding.check) - 1) for r in rows if r.finding.check in counts]


def more_fixes(finding: Finding, more: int) -> str:
    return f"{plural(more, 'more finding')} of this check; for their fixes add: --check {finding.check} -v"
