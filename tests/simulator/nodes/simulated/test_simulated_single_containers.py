"""Annotations for one container of a pod, its log, and images of another architecture."""

from typing import Any

from quorate.kube.clock import MINUTE
from quorate.simulator.world import World, create_world

Obj = dict[str, Any]
SIM = "sim.quorate.dev/"


def running(annotations: dict[str, str], spec: Obj | None = None, labels: Obj | None = None) -> tuple[World, Obj]:
    """Create a pod with the containers `work` and `proxy`, and return it after five minutes."""
    world = create_world(seed=1)
    if labels:
        for node in tuple(world.reader.list("nodes")):
            world.client().patch("nodes", "", node["metadata"]["name"], {"metadata": {"labels": labels}})
    containers = [{"name": name, "image": f"registry.example.com/{name}:1"} for name in ("work", "proxy")]
    notes = {SIM + key: value for key, value in annotations.items()}
    meta = {"name": "p", "namespace": "default", "annotations": notes}
    world.client().create("pods", {"metadata": meta, "spec": {"containers": containers, **(spec or {})}})
    world.run_for(5 * MINUTE)
    pod = world.get("pods", "default", "p")
    assert pod is not None
    return world, pod


def test_one_container_ends_while_the_other_runs_on() -> None:
    _, pod = running({"crash-after.work": "20s", "exit-code.work": "0"}, {"restartPolicy": "Never"})
    work, proxy = pod["status"]["containerStatuses"]
    assert pod["status"]["phase"] == "Running"
    assert (work["state"]["terminated"]["exitCode"], work["state"]["terminated"]["reason"]) == (0, "Completed")
    assert "running" in proxy["state"] and proxy["ready"]
    (ready,) = [c for c in pod["status"]["conditions"] if c["type"] == "Ready"]
    assert ready["message"] == "containers with unready status: [work]"


def test_one_container_crashes_with_its_last_words() -> None:
    world, pod = running({"fault.proxy": "CrashLoopBackOff", "log.proxy": "bind: address already in use"})
    work, proxy = pod["status"]["containerStatuses"]
    assert (work["restartCount"], proxy["state"]["waiting"]["reason"]) == (0, "CrashLoopBackOff")
    assert list(world.read_log(pod, "proxy", {"previous": "true"}, world.now))[1:] == ["bind: address already in use"]
    assert list(world.read_log(pod, "work", {"tailLines": "1"}, world.now)) == ["INFO  up for 300s"]


def test_an_image_of_another_architecture_cannot_be_executed() -> None:
    world, pod = running({"architecture": "amd64"}, labels={"kubernetes.io/arch": "arm64"})
    work = pod["status"]["containerStatuses"][0]
    assert work["lastState"]["terminated"]["exitCode"] == 255
    assert list(world.read_log(pod, "work", {}, world.now)) == ["exec /usr/local/bin/work: exec format error"]
    _, pod = running({"architecture": "amd64"})
    assert all(c["ready"] for c in pod["status"]["containerStatuses"])
