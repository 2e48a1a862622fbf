"""Nodes that fail and recover, in a whole world."""

from typing import Any

import pytest

from quorate.kube.clock import EPOCH, MINUTE, SECOND
from quorate.simulator.world import World, WorldConfig, create_world

DOWN = "sim.quorate.dev/down"


def switch(made: World, node: str, down: bool) -> None:
    made.client().patch("nodes", "", node, {"metadata": {"annotations": {DOWN: "true" if down else None}}})


def taints(made: World, node: str) -> list[tuple[str, str]]:
    found: Any = made.get("nodes", "", node)
    return [(t["key"].rpartition("/")[2], t["effect"]) for t in found["spec"].get("taints") or ()]


def ready(made: World, resource: str, namespace: str, name: str) -> str:
    found: Any = made.get(resource, namespace, name)
    return next(c["status"] for c in found["status"]["conditions"] if c["type"] == "Ready")


def events(made: World, reason: str) -> list[str]:
    return [e["message"] for e in made.reader.list("events") if e["reason"] == reason]


@pytest.fixture
def made() -> World:
    built = create_world(1)
    containers = [{"name": "c", "image": "app:1"}]
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p", "namespace": "default"}}
    built.client().create("pods", {**pod, "spec": {"nodeName": "node-1", "containers": containers}})
    built.settle()
    return built


def test_pods_of_an_unreachable_node_terminate_when_it_returns(made: World) -> None:
    switch(made, "node-1", True)
    made.run_for(50 * SECOND)
    assert ready(made, "nodes", "", "node-1") == "True"
    made.run_for(10 * SECOND)
    assert ready(made, "nodes", "", "node-1") == "Unknown" and ready(made, "pods", "default", "p") == "False"
    assert sorted(events(made, "NodeNotReady")) == ["Node is not ready", "Node node-1 status is now: NodeNotReady"]
    assert taints(made, "node-1") == [("unreachable", "NoSchedule"), ("unreachable", "NoExecute")]
    made.run_for(5 * MINUTE)
    pod: Any = made.get("pods", "default", "p")
    assert pod["metadata"]["deletionTimestamp"] and events(made, "TaintManagerEviction") == [
        "Marking for deletion Pod default/p"
    ]
    target = next(c for c in pod["status"]["conditions"] if c["type"] == "DisruptionTarget")
    assert target["reason"] == "DeletionByTaintManager"
    made.run_for(60 * MINUTE)
    assert made.get("pods", "default", "p") is not None
    switch(made, "node-1", False)
    made.run_for(5 * SECOND)
    assert made.get("pods", "default", "p") is None and taints(made, "node-1") == []


def test_a_node_that_returns_in_time_keeps_its_pods(made: World) -> None:
    switch(made, "node-1", True)
    made.run_for(2 * MINUTE)
    switch(made, "node-1", False)
    made.run_for(10 * SECOND)
    assert ready(made, "pods", "default", "p") == "True" and taints(made, "node-1") == []
    assert events(made, "TaintManagerEviction") == ["Cancelling deletion of Pod default/p"]
    made.run_for(10 * MINUTE)
    pod: Any = made.get("pods", "default", "p")
    assert not pod["metadata"].get("deletionTimestamp") and pod["status"]["containerStatuses"][0]["restartCount"] == 0


def test_no_pod_is_evicted_when_all_nodes_are_unreachable(made: World) -> None:
    for i in range(3):
        switch(made, f"node-{i}", True)
    made.run_for(20 * MINUTE)
    assert all(taints(made, f"node-{i}") == [("unreachable", "NoSchedule")] for i in range(3))
    pod: Any = made.get("pods", "default", "p")
    assert not pod["metadata"].get("deletionTimestamp")


def test_pods_of_a_deleted_node_are_deleted_after_the_quarantine(made: World) -> None:
    made.client().delete("nodes", "", "node-1")
    made.loop.run_until(lambda: made.get("pods", "default", "p") is None, made.now + 5 * MINUTE)
    assert made.get("pods", "default", "p") is None and 40 * SECOND <= made.now - EPOCH <= 61 * SECOND


def test_an_idle_world_causes_few_writes(made: World) -> None:
    made.run_for(MINUTE)
    before = made.store.revision
    made.run_for(10 * MINUTE)
    beats = 3 * 60 + 3 * 2
    assert made.store.revision - before <= beats + 3


def test_saved_heartbeats_change_nothing_else() -> None:
    """Rehearsals write no heartbeat that changes nothing. The control plane notices a failed node at the same time."""
    noticed = []
    for heartbeats in (True, False):
        made = create_world(1, WorldConfig(heartbeats=heartbeats))
        made.run_for(1_003 * SECOND)
        switch(made, "node-1", down=True)
        silent_for = 0
        while ready(made, "nodes", "", "node-1") == "True":
            made.run_for(SECOND)
            silent_for += 1
        switch(made, "node-1", down=False)
        made.run_for(SECOND)
        assert ready(made, "nodes", "", "node-1") == "True"
        noticed.append((silent_for, made.reader.revision))
    assert noticed[0][0] == noticed[1][0] >= 40 and noticed[1][1] < noticed[0][1] - 200
