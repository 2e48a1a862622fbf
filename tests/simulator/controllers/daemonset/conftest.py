"""A world with DaemonSets in it."""

from typing import Any

import pytest

from quorate.kube.clock import SECOND, Duration
from quorate.simulator.world import World, WorldConfig, create_world

Obj = dict[str, Any]
SETS, PODS, REVISIONS = "daemonsets.apps", "pods", "controllerrevisions.apps"


def daemon(image: str = "app:1", annotations: dict[str, str] | None = None, **spec: Any) -> Obj:
    """Return a DaemonSet. `spec["pod"]` is merged into the pod template's spec."""
    pod = {"containers": [{"name": "main", "image": image}], **spec.pop("pod", {})}
    meta = {"labels": {"app": "agent"}, "annotations": annotations or {}}
    body = {"selector": {"matchLabels": {"app": "agent"}}, "template": {"metadata": meta, "spec": pod}, **spec}
    return {
        "apiVersion": "apps/v1",
        "kind": "DaemonSet",
        "metadata": {"name": "agent", "namespace": "default"},
        "spec": body,
    }


class Simulation:
    def __init__(self, made: World) -> None:
        self.world, self.client = made, made.client()

    def apply(self, **given: Any) -> None:
        self.client.create(SETS, daemon(**given))
        self.go()

    def go(self, duration: Duration = SECOND) -> None:
        self.world.run_for(duration)

    @property
    def daemon_set(self) -> Obj:
        found = self.world.get(SETS, "default", "agent")
        assert found is not None
        return found

    @property
    def status(self) -> Obj:
        return {k: v for k, v in self.daemon_set["status"].items() if k != "observedGeneration"}

    def edit(self, **spec: Any) -> None:
        """Patch the spec (strategic merge); `image` is short for the container's image."""
        image = spec.pop("image", None)
        if image:
            spec["template"] = {"spec": {"containers": [{"name": "main", "image": image}]}}
        self.client.patch(SETS, "default", "agent", {"spec": spec}, "strategic")

    def pods(self) -> list[Obj]:
        return list(self.world.reader.list(PODS, "default"))

    def where(self) -> dict[str, str]:
        """Return the images of the pods by node, joined by spaces."""
        out: dict[str, list[str]] = {}
        for pod in self.pods():
            out.setdefault(pod["spec"].get("nodeName", ""), []).append(pod["spec"]["containers"][0]["image"])
        return {node: " ".join(sorted(images)) for node, images in sorted(out.items())}

    def on(self, node: str) -> Obj:
        return next(pod for pod in self.pods() if pod["spec"].get("nodeName") == node)

    def node(self, name: str, **body: Any) -> None:
        self.client.patch("nodes", "", name, body)

    def annotate(self, pod: Obj, **annotations: str | None) -> None:
        body = {"metadata": {"annotations": {f"sim.quorate.dev/{k}": v for k, v in annotations.items()}}}
        self.client.patch(PODS, "default", pod["metadata"]["name"], body)

    def revisions(self) -> dict[int, str]:
        """Images by revision number."""
        return {
            r["revision"]: r["data"]["spec"]["template"]["spec"]["containers"][0]["image"]
            for r in self.world.reader.list(REVISIONS, "default")
        }

    def events(self, reason: str = "") -> list[str]:
        """Return the messages of the DaemonSet's events, oldest first."""
        found = [e for e in self.world.reader.list("events", "default") if e["involvedObject"]["kind"] == "DaemonSet"]
        found.sort(key=lambda e: (e["firstTimestamp"], e["metadata"]["name"]))
        return [e["message"] for e in found if reason in ("", e["reason"])]


@pytest.fixture
def sim() -> Any:
    def make(nodes: int = 3, **shape: Any) -> Simulation:
        return Simulation(create_world(seed=3, config=WorldConfig(nodes=nodes, **shape)))

    return make
