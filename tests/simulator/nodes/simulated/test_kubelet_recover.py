"""A restarted kubelet rebuilds its memory from the API."""

from typing import Any

import pytest

from quorate.simulator.nodes.simulated.kubelet import decide, take_snapshot


@pytest.mark.parametrize(
    ("annotations", "wait"),
    [
        ({}, 5),
        ({"fault": "Failed"}, 1),
        ({"fault": "Succeeded"}, 1),
        ({"ready": "false"}, 1),
        ({"fault": "NeverReady", "stop-after": "3s"}, 1),
    ],
)
def test_unchanged_pods_are_not_written(cluster: Any, annotations: Any, wait: int) -> None:
    cluster.run_pod(annotations=annotations, initContainers=[{"name": "i", "image": "i:1"}])
    cluster.run(wait)
    snapshot = take_snapshot(cluster.objects, ("default", "web-0"), None)
    assert snapshot is not None
    plan = decide(snapshot, cluster.loop.now())
    assert plan.status is None
    assert not [a for a in plan.actions if getattr(a, "reason", "") != "Unhealthy"]


def test_waiting_containers_are_retried(cluster: Any) -> None:
    cluster.run_pod(annotations={"fault": "CrashLoopBackOff"})
    cluster.annotate(fault="NeverReady")
    cluster.run_pod("web-1", annotations={"crash-after": "5s"})
    cluster.run(6)
    cluster.run(5)
    for name in ("web-0", "web-1"):
        snapshot = take_snapshot(cluster.objects, ("default", name), None)
        assert snapshot is not None
        plan = decide(snapshot, cluster.loop.now())
        life: Any = plan.memory
        assert life.containers[0].state == "running"


def test_a_stop_continues_after_a_restart(cluster: Any) -> None:
    cluster.run_pod(annotations={"stop-after": "4s"})
    cluster.manager.runners["kubelet"]._memory.clear()
    cluster.ask_to_stop()
    cluster.run(4)
    assert cluster.gone() and cluster.messages("Killing") == ["Stopping container main"]
