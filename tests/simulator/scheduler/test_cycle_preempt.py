"""Preemption: the choice of victims, the events, and the pods that are spared."""

from typing import Any

import pytest

from quorate.simulator.runtime.controller import Delete, Patch, RecordEvent
from quorate.simulator.scheduler import cycle


def fill(stage: Any, *pods: tuple[str, str, str, int]) -> None:
    """(name, node, cpu, priority)."""
    for name, node, cpu, priority in pods:
        stage.pod(name, {"app": name}, {"cpu": cpu}, node=node, priority=priority)


def test_a_pod_preempts_one_of_lower_priority(stage: Any) -> None:
    stage.nodes(1)
    fill(stage, ("low", "node-0", "2", 1), ("lower", "node-0", "2", 0))
    stage.pod(requests={"cpu": "2"}, priority=10)
    plan = stage.plan()
    assert [type(a) for a in plan.actions] == [RecordEvent, Patch, Patch, Delete]
    event, status, marked, gone = plan.actions
    assert event.message == "0/1 nodes are available: 1 Insufficient cpu."
    assert status.body["status"]["nominatedNodeName"] == "node-0"
    (condition,) = marked.body["status"]["conditions"]
    assert (marked.ref.name, condition["type"], condition["status"]) == ("lower", "DisruptionTarget", "True")
    assert condition["reason"] == "PreemptionByScheduler"
    assert condition["message"] == "default-scheduler: preempting to accommodate a higher priority pod"
    assert gone.ref.name == "lower" and gone.events.on_success.message == "Preempted by pod uid-app on node node-0"
    assert (gone.events.on_success.reason, gone.events.on_success.action) == ("Preempted", "Preempting")
    stage.run()
    assert stage.placed() == {"app": "node-0", "low": "node-0"}


def test_no_second_preemption_while_the_victim_terminates(stage: Any) -> None:
    stage.nodes(1)
    fill(stage, ("low", "node-0", "4", 0))
    stage.pod(requests={"cpu": "2"}, priority=10)
    stage.enqueued.clear()
    for action in stage.plan().actions[:3]:
        stage._do(action)
    stage.memory["ns", "app"] = stage.plan().memory
    leaving = "2026-01-01T00:00:00Z"
    stage.change("pods", "ns", "low", lambda p: p["metadata"].update(deletionTimestamp=leaving))
    stage.run()
    assert stage.condition()["message"] == "0/1 nodes are available: 1 Insufficient cpu."
    # Another sync does not preempt again: the pod waits for its victim to terminate.
    stage.memory.clear()
    stage.sync()
    assert stage.condition()["message"].endswith(
        "preemption: not eligible due to a terminating pod on the nominated node."
    )
    assert stage.cache.get("pods", "ns", "app")["status"]["nominatedNodeName"] == "node-0"
    assert stage.remove("pods", "ns", "low") == [("ns", "app")]
    stage.run()
    assert stage.placed() == {"app": "node-0"}


def test_a_nomination_holds_against_equal_priority(stage: Any) -> None:
    stage.nodes(1)
    fill(stage, ("low", "node-0", "4", 0))
    stage.pod(requests={"cpu": "4"}, priority=10, status={"nominatedNodeName": "node-0"})
    stage.remove("pods", "ns", "low")
    for name, priority in (("equal", 10), ("lower", 9)):
        stage.pod(name, requests={"cpu": "1"}, priority=priority)
        stage.sync(name)
    stage.pod("higher", requests={"cpu": "1"}, priority=11)
    stage.sync("higher")
    assert stage.placed() == {"app": "", "equal": "", "lower": "", "higher": "node-0"}


def test_pods_of_equal_priority_are_no_victims(stage: Any) -> None:
    stage.nodes(2)
    fill(stage, ("a", "node-0", "4", 5), ("b", "node-1", "4", 3))
    stage.pod(requests={"cpu": "8"}, priority=4)
    stage.sync()
    assert stage.condition()["message"].endswith(
        "preemption: 0/2 nodes are available: 2 Preemption is not helpful for scheduling."
    )
    stage.pod(requests={"cpu": "3"}, priority=4, preemptionPolicy="Never")
    stage.sync()
    assert stage.condition()["message"].endswith(
        "no new claims to deallocate, preemption: not eligible due to preemptionPolicy=Never."
    )
    stage.pod(requests={"cpu": "3"}, priority=4)
    stage.run()
    assert stage.placed() == {"app": "node-1", "a": "node-0"}


def test_preemption_that_would_not_help(stage: Any) -> None:
    stage.nodes(1)
    fill(stage, ("high", "node-0", "3", 10), ("low", "node-0", "1", 0))
    stage.pod(requests={"cpu": "2"}, priority=5)
    stage.sync()
    assert stage.condition()["message"] == (
        "0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, "
        "preemption: 0/1 nodes are available: 1 Insufficient cpu."
    )


def budget(stage: Any, app: str, allowed: int) -> None:
    stage.put(
        "poddisruptionbudgets.policy",
        {
            "metadata": {"namespace": "ns", "name": app},
            "spec": {"selector": {"matchLabels": {"app": app}}},
            "status": {"disruptionsAllowed": allowed},
        },
    )


def test_budgets_are_violated_last(stage: Any) -> None:
    stage.nodes(1)
    fill(stage, ("guarded", "node-0", "2", 0), ("free", "node-0", "2", 1))
    budget(stage, "guarded", 0)
    stage.pod(requests={"cpu": "2"}, priority=10)
    stage.run()
    assert stage.placed() == {"app": "node-0", "guarded": "node-0"}


def test_the_least_harmful_node(stage: Any) -> None:
    stage.nodes(3)
    fill(stage, ("a", "node-0", "4", 3), ("b", "node-1", "4", 2), ("c", "node-2", "4", 1))
    budget(stage, "c", 0)
    stage.pod(requests={"cpu": "2"}, priority=10)
    stage.run()
    assert stage.placed() == {"app": "node-1", "a": "node-0", "c": "node-2"}


def test_the_search_continues_for_a_node_without_budget_violation(stage: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cycle, "MIN_CANDIDATES", 2)
    stage.nodes(6)
    fill(stage, *((name, f"node-{i}", "4", 1) for i, name in enumerate("abcdef")))
    for app in "abdef":
        budget(stage, app, 0)
    stage.pod(requests={"cpu": "2"}, priority=10)
    stage.run()
    assert stage.placed() == {"app": "node-2", **{name: f"node-{i}" for i, name in enumerate("abcdef") if name != "c"}}


def test_anti_affinity_can_be_preempted(stage: Any) -> None:
    stage.nodes(1)
    required = "requiredDuringSchedulingIgnoredDuringExecution"
    term = {"topologyKey": "topology.kubernetes.io/zone", "labelSelector": {"matchLabels": {"app": "low"}}}
    fill(stage, ("low", "node-0", "1", 0), ("other", "node-0", "1", 0))
    stage.pod(priority=10, affinity={"podAntiAffinity": {required: [term]}})
    stage.run()
    assert stage.placed() == {"app": "node-0", "other": "node-0"}


def test_preempting_the_user_of_a_single_pod_claim(stage: Any) -> None:
    stage.nodes(1)
    stage.volume("pv")
    stage.claim("data", "pv", modes=("ReadWriteOncePod",))
    mounts = [{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}]
    stage.pod("low", node="node-0", volumes=mounts)
    stage.pod(priority=10, volumes=mounts)
    stage.run()
    assert stage.placed() == {"app": "node-0"}
