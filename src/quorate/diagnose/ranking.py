"""Rank findings: by confidence, and causes before their consequences."""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from quorate.diagnose.hypothesis import Hypothesis

MIN_CONFIDENCE = 0.2
"""Findings with less confidence are dropped."""
MIN_PROBLEM_CONFIDENCE = 0.5
"""Findings with at least this confidence decide the verdict."""
MIN_CAUSE_SHARE = 0.55
"""A cause explains its consequence if it has at least this share of its confidence."""

WITHOUT_REASON = 0.4
"""How much of a confidence above MIN_PROBLEM_CONFIDENCE is left to a finding that says what happens, but not why.

That a container exits is certain, that nothing else makes it exit is not. Of 41 recorded clusters that were new to the diagnosis, and
for which it gave such an answer with 92 %, an expert named another cause in 40 (docs/decisions/024-stated-certainty.md).
"""

OF_A_TEXT = 0.6
"""How much of it is left where all evidence is a text that somebody pasted: what decides may stand in what was left out.

Texts of public threads that were new to the diagnosis: of 38 first answers stated with 80 to 89 %, 25 were right.
"""

_SEVERITY_ORDER = {"problem": 0, "progress": 1, "notice": 2}


def calibrated(finding: Hypothesis, tells_why: bool, is_text: bool) -> Hypothesis:
    """Return a finding with the confidence that it deserves as a cause."""
    above = max(0.0, finding.confidence - MIN_PROBLEM_CONFIDENCE)
    share = (1 if tells_why else WITHOUT_REASON) * (OF_A_TEXT if is_text else 1)
    return finding if share == 1 else replace(finding, confidence=round(finding.confidence - above * (1 - share), 3))


def rank_findings(findings: Iterable[Hypothesis], explains: Mapping[str, frozenset[str]]) -> list[Hypothesis]:
    """Sort findings: problems, progress, notices; in each group first those without an explanation, then by confidence."""
    relevant = [f for f in findings if f.confidence >= MIN_CONFIDENCE]
    return in_order(replace(f, explained_by=_explanation(f, relevant, explains)) for f in relevant)


def in_order(findings: Iterable[Hypothesis]) -> list[Hypothesis]:
    return sorted(findings, key=lambda f: (_SEVERITY_ORDER[f.severity], bool(f.explained_by), -f.confidence, f.cause))


def _explanation(finding: Hypothesis, all_found: list[Hypothesis], explains: Mapping[str, frozenset[str]]) -> str:
    cause = ""
    highest = 0.0
    for other in all_found:
        is_awaited = _is_awaited(finding, other, explains)
        if (
            not is_awaited and finding.cause not in explains.get(other.cause, frozenset())
        ) or other.cause == finding.cause:
            continue
        if other.severity != "problem" or other.confidence < max(0.4, MIN_CAUSE_SHARE * finding.confidence):
            continue
        if (is_awaited or _about_same(finding, other)) and other.confidence > highest:
            cause, highest = other.cause, other.confidence
    return cause


def _is_awaited(finding: Hypothesis, other: Hypothesis, explains: Mapping[str, frozenset[str]]) -> bool:
    """Whether the other finding says what is wrong with a pod for which this one waits."""
    is_consequence = other.cause in explains.get(finding.cause, frozenset()) or bool(other.waits_for)
    return not is_consequence and not set(finding.waits_for).isdisjoint(other.objects)


def _about_same(finding: Hypothesis, other: Hypothesis) -> bool:
    """Whether two findings concern a common pod. A finding without pods concerns all of them."""
    pods = {o for o in finding.objects if o.startswith("Pod/")}
    other_pods = {o for o in other.objects if o.startswith("Pod/")}
    return not pods or not other_pods or bool(pods & other_pods)
