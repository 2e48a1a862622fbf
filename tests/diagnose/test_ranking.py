"""The order of findings follows from their phase, depth, reach and strength alone."""

from dataclasses import replace
from itertools import permutations
from typing import Any

import pytest

from quorate.diagnose.hypothesis import Assessment, Depth, Hypothesis, Phase, Strength
from quorate.diagnose.ranking import rank_findings


def found(cause: str, phase: Phase, depth: Depth, pod: str = "a", **fields: Any) -> Hypothesis:
    finding = Hypothesis(cause, "", "", Strength.PROOF, (), objects=(f"Pod/{pod}",), phase=phase, depth=depth)
    return replace(finding, **fields)


def ranked(*findings: Hypothesis) -> list[tuple[str, str]]:
    (order,) = {tuple((f.cause, f.explained_by) for f in rank_findings(given)) for given in permutations(findings)}
    return [*order]


def test_a_deeper_cause_comes_first_although_its_symptom_is_better_proven() -> None:
    setting = found("setting", "run", "reason", strength=Strength.INDICATION)
    exits, stalls = found("exits", "run", "symptom"), found("stalls", "rollout", "symptom")
    assert ranked(stalls, exits, setting) == [("setting", ""), ("exits", "setting"), ("stalls", "setting")]


@pytest.mark.parametrize(
    "other",
    [
        found("other", "run", "reason", pod="b"),
        found("other", "requests", "reason"),
        found("other", "upkeep", "reason"),
        found("other", "run", "reason", strength=Strength.NOTE),
        found("other", "run", "reason", severity="notice"),
    ],
    ids=["another pod", "a later phase", "upkeep", "only a note", "no problem"],
)
def test_what_does_not_explain_a_crash(other: Hypothesis) -> None:
    assert ("exits", "") in ranked(found("exits", "run", "symptom"), other)


def test_what_excludes_more_nodes_comes_first() -> None:
    taints = found("taints", "scheduling", "mechanism", reach=0.75, strength=Strength.INDICATION)
    assert ranked(found("cordon", "scheduling", "mechanism", reach=0.25), taints) == [("taints", ""), ("cordon", "")]


def test_the_trouble_of_an_awaited_pod_explains_the_wait() -> None:
    quorum = found("quorum", "run", "mechanism", waits_for=("Pod/b",))
    assert ranked(quorum, found("exits", "run", "symptom", pod="b")) == [("exits", ""), ("quorum", "exits")]


@pytest.mark.parametrize(
    ("assessment", "depth", "grade"),
    [
        (Assessment().proves("a"), "reason", "confirmed"),
        (Assessment().proves("a").missing("b"), "reason", "likely"),
        (Assessment().proves("a").contradicts("b"), "reason", "likely"),
        (Assessment().suggests("a").suggests("b").suggests("c"), "reason", "likely"),
        (Assessment().proves("a"), "message", "likely"),
        (Assessment().proves("a"), "symptom", "cause unknown"),
        (Assessment().notes("a"), "reason", "cause unknown"),
    ],
)
def test_grades(assessment: Assessment, depth: Depth, grade: str) -> None:
    finding = assessment.finding("", depth=depth)
    assert finding is not None and finding.grade == grade
