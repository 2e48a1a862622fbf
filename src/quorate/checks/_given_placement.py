"""A drill with the members on given nodes and in given zones, in place of the worst placement that their rules allow."""

from collections.abc import Mapping, Sequence
from typing import Any

from quorate.audit.placement.live_nodes import SCHEDULING
from quorate.audit.resources import NODES, PODS
from quorate.audit.trial import Trial
from quorate.drills.deploy import deploy
from quorate.drills.drill import Drill
from quorate.drills.ports import World
from quorate.drills.trial import NO_RECORDING, run_drill
from quorate.drills.verdict import Outcome
from quorate.kube import Obj
from quorate.kube.node_labels import HOSTNAME, ZONE
from quorate.model.fix import edit_pod_spec
from quorate.model.manifests import Manifest

Places = Mapping[str, tuple[str, str]]
"""The name of a pod -> (node, zone). Only which pods share one matters, not its name."""
GATE = "audit.quorate.dev/placement"


def outcome_at(trial: Trial, objects: Sequence[Obj], places: Places, drill: Drill) -> Outcome:
    """Play a drill against the trial's application, whose StatefulSets start at these places. Raises RehearsalError."""
    world, prepared = trial.simulator.prepared(
        [_gated(o) for o in objects if o["kind"] != "StorageClass"], observed=False
    )
    world.subscribe(_GateRemover(world, _assign_nodes(world, places)).on_change)
    manifests = tuple(Manifest(f"{o['kind']} {o['metadata']['name']}", o) for o in prepared)
    deployed = deploy(world, manifests, is_placed=True)
    index = next(i for i, a in enumerate(deployed.workloads) if any(w.title == trial.workload for w in a.workloads))
    return run_drill((deployed.checkpoint, index, drill, NO_RECORDING)).outcome


def _gated(obj: Obj) -> Obj:
    """Return a StatefulSet whose pods fit on any node, and wait to be told theirs."""
    if obj["kind"] != "StatefulSet":
        return obj
    spec = obj["spec"]["template"]["spec"]
    containers = {f: [{**c, "resources": {}} for c in spec[f]] for f in ("containers", "initContainers") if spec.get(f)}
    return edit_pod_spec(obj, {**dict.fromkeys(SCHEDULING), **containers, "schedulingGates": [{"name": GATE}]}).new


def _assign_nodes(world: World, places: Places) -> dict[str, str]:
    """Let simulated nodes stand for those of the places, and divide the others among their zones. Return pod -> simulated node."""
    distinct, client = list(dict.fromkeys(places.values())), world.client()
    zones = list(dict.fromkeys(zone for _, zone in distinct))
    names = [n["metadata"]["name"] for n in world.reader.list(NODES)]
    for number, name in enumerate(names):
        zone = zones.index(distinct[number][1]) if number < len(distinct) else number % len(zones)
        client.patch(NODES, "", name, {"metadata": {"labels": {ZONE: f"zone-{zone}"}}})
    return {pod: names[distinct.index(place) % len(names)] for pod, place in places.items()}


class _GateRemover:
    """Ties the first pod of each member to its node. Later ones may go anywhere."""

    def __init__(self, world: World, nodes: dict[str, str]) -> None:
        self.world, self.nodes = world, nodes

    def on_change(self, change: Any) -> None:
        if change.resource == PODS and change.old is None:
            self.world.loop.call_soon(self._release, change.new["metadata"])

    def _release(self, meta: Obj) -> None:
        node = self.nodes.pop(meta["name"], None)
        spec = {"schedulingGates": None, **({"nodeSelector": {HOSTNAME: node}} if node else {})}
        if self.world.reader.get(PODS, meta["namespace"], meta["name"]) is not None:
            self.world.client().patch(PODS, meta["namespace"], meta["name"], {"spec": spec})
