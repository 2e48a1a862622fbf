"""The arithmetic of PodDisruptionBudgets."""

from typing import Any

import pytest

from quorate.kube.budgets import Budget, allowed_evictions, refusal

Obj = dict[str, Any]


def budget(spec: Obj, name: str = "db", **status: int) -> Obj:
    return {"metadata": {"name": name}, "spec": {"selector": {}, **spec}, "status": status}


def pod(name: str, ready: bool = True) -> Obj:
    return {"metadata": {"name": name}, "status": {"conditions": [{"type": "Ready", "status": str(ready)}]}}


@pytest.mark.parametrize(
    ("spec", "of_three", "with_one_down"),
    [
        ({"maxUnavailable": 1}, 1, 0),
        ({"maxUnavailable": 5}, 3, 2),
        ({"maxUnavailable": 0}, 0, 0),
        ({"minAvailable": 2}, 1, 0),
        ({"minAvailable": 0}, 3, 2),
        ({"minAvailable": "50%"}, 1, 0),
        ({"minAvailable": "100%"}, 0, 0),
        ({"maxUnavailable": "34%"}, 2, 1),
        ({"maxUnavailable": "33%"}, 1, 0),
        ({"minAvailable": 4}, 0, 0),
        ({}, 0, 0),
    ],
)
def test_allowed_evictions(spec: Obj, of_three: int, with_one_down: int) -> None:
    assert allowed_evictions(budget(spec), 3) == of_three
    counted = Budget(budget(spec), 3, healthy=2)
    assert (counted.allowed_when_healthy, counted.allowed) == (of_three, with_one_down)


def test_a_budget_with_neither_limit_keeps_all_pods() -> None:
    counted = Budget(budget({}, expectedPods=0, desiredHealthy=0, disruptionsAllowed=0), 3)
    assert (counted.limit, counted.pods, counted.required, counted.allowed) == (None, 3, 3, 0)


def test_the_status_has_precedence() -> None:
    counted = Budget(budget({"maxUnavailable": "50%"}, expectedPods=6, disruptionsAllowed=1), 3)
    assert (counted.allowed_when_healthy, counted.allowed) == (3, 1)


def test_pods_that_go_together_share_the_budget() -> None:
    one = [budget({"maxUnavailable": 1}, disruptionsAllowed=1, currentHealthy=3, desiredHealthy=2)]
    assert refusal([pod("a"), pod("b", ready=False)], one) == ""
    assert "allows only 1 at a time" in refusal([pod("a"), pod("b")], one)


def test_only_an_eviction_of_an_unready_pod_needs_the_budget() -> None:
    exhausted = budget({"minAvailable": 2}, disruptionsAllowed=0, currentHealthy=1, desiredHealthy=2)
    down = [pod("a", ready=False)]
    assert refusal(down, [exhausted]) == "" and "allows no disruption" in refusal(down, [exhausted], evict=True)
    exhausted["spec"]["unhealthyPodEvictionPolicy"] = "AlwaysAllow"
    assert refusal(down, [exhausted], evict=True) == ""
    assert "two PDBs" in refusal(down, [exhausted, budget({}, "other")], evict=True)
