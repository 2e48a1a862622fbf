"""Which findings are consequences of others, and which comes first. No rule here knows a cause by its name."""

from collections.abc import Iterable
from dataclasses import replace
from typing import get_args

from quorate.diagnose.hypothesis import Depth, Hypothesis, Phase

_SEVERITIES = ("problem", "progress", "notice")
_PHASES: tuple[Phase, ...] = get_args(Phase)
_APART = ("deletion", "upkeep")
_DEPTHS: tuple[Depth, ...] = get_args(Depth)


def rank_findings(findings: Iterable[Hypothesis]) -> list[Hypothesis]:
    """Return the findings in order, each with the cause that explains it."""
    found = in_order(findings)
    return in_order(replace(f, explained_by=next((o.cause for o in found if explains(o, f)), "")) for f in found)


def in_order(findings: Iterable[Hypothesis]) -> list[Hypothesis]:
    """Sort: problems, progress, notices. In each, causes come before their consequences and before mere symptoms; then what
    stops the pods before what only hinders their upkeep, what accounts for more, what is better proven, the deepest, the earliest.
    """
    return sorted(
        findings,
        key=lambda f: (
            _SEVERITIES.index(f.severity),
            not f.counts,
            bool(f.explained_by),
            f.phase == "upkeep",
            -min(_depth(f), _DEPTHS.index("mechanism")),
            -f.reach,
            -f.strength,
            -_depth(f),
            _PHASES.index(f.phase),
            -len(f.evidence_for),
            f.since is None,
            f.since,
            f.cause,
        ),
    )


def explains(cause: Hypothesis, other: Hypothesis) -> bool:
    """Whether one finding is why there is the other: it concerns the same pods, and lies deeper or breaks an earlier phase."""
    if cause.cause == other.cause or cause.severity != "problem" or not cause.counts:
        return False
    if not cause.waits_for and (awaited := set(other.waits_for).intersection(cause.objects)):
        return not _lies_behind(other, cause) or any(label.startswith("Pod/") for label in awaited)
    return _lies_behind(cause, other) and _share_a_pod(cause, other) and set(cause.waits_for).isdisjoint(other.objects)


def _lies_behind(cause: Hypothesis, other: Hypothesis) -> bool:
    deeper, earlier = _depth(cause) - _depth(other), _PHASES.index(other.phase) - _PHASES.index(cause.phase)
    if earlier and (cause.phase in _APART or other.phase in _APART):
        return cause.depth == "origin" and other.phase == "deletion"
    if other.phase == "rollout" and earlier:
        return other.depth in ("symptom", "message", "mechanism")
    return earlier >= 0 and (deeper > 0 or (deeper == 0 < earlier and other.is_shallow))


def _depth(finding: Hypothesis) -> int:
    return _DEPTHS.index(finding.depth or "reason")


def _share_a_pod(one: Hypothesis, other: Hypothesis) -> bool:
    """A finding without pods concerns all of them."""
    pods, others = ({o for o in f.objects if o.startswith("Pod/")} for f in (one, other))
    return not pods or not others or bool(pods & others)
