"""A node loses power: its kubelet stops reporting, and its containers stop.

After --node-monitor-grace-period the node becomes NotReady. The StatefulSet controller does not replace the pods on it, as
it cannot know whether they have stopped. With a zone, all nodes in it lose power; without node and zone, one random node
does.
"""

from quorate.kube.names import ZONE
from quorate.simulator.faults.injection.fault import FaultError, subject, unknown
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.targets import annotate, annotations_of, nodes_named
from quorate.simulator.loop import RandomStreams

PARAMETERS = (subject("node", "name of the node", ""), subject("zone", "all nodes in this zone instead", ""))
EXAMPLES = ("quorate fault inject node-down node-0", "quorate fault inject node-down --zone zone-a --for 10m")
DOWN = "sim.quorate.dev/down"


def inject(world: World, rng: RandomStreams, *, node: str, zone: str) -> tuple[str, ...]:
    """Return the names of the nodes that lost power."""
    if node and zone:
        raise FaultError("node-down takes a node or a zone, not both")
    nodes = nodes_named(world, node)
    if zone:
        zones = {(n["metadata"].get("labels") or {}).get(ZONE, "") for n in nodes}
        if zone not in zones:
            raise FaultError(unknown("zone", zone, zones - {""}))
        nodes = [n for n in nodes if (n["metadata"].get("labels") or {}).get(ZONE) == zone]
    running = [n for n in nodes if annotations_of(n).get(DOWN) != "true"]
    if not running:
        raise FaultError(f"{node or zone or 'every node'} is down already")
    if not node and not zone:
        running = [rng.stream("faults").choice(running)]
    for n in running:
        annotate(world, "nodes", n, {DOWN: "true"})
    return tuple(n["metadata"]["name"] for n in running)


def undo(world: World, undo_data: tuple[str, ...]) -> None:
    for name in undo_data:
        node = world.reader.get("nodes", "", name)
        if node is not None:
            annotate(world, "nodes", node, {DOWN: None})
