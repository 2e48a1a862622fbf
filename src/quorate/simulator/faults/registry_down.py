"""An image registry is unreachable: new pulls fail with ErrImagePull and back off.

Containers still start if their node already has the image and their imagePullPolicy is not Always. When the fault ends, kubelets
wait for the end of the current back-off, at most five minutes, before they pull again.
"""

from quorate.simulator.faults.injection.fault import FaultError, subject
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.targets import annotate, annotations_of, nodes_named
from quorate.simulator.loop import RandomStreams

PARAMETERS = (
    subject("registry", "host of the registry, e.g. docker.io or quay.io; default: all registries", "*"),
    subject("node", "only for this node; default: all existing nodes", ""),
)
EXAMPLES = (
    "quorate fault inject registry-down docker.io --for 15m",
    "quorate fault inject registry-down --node node-1",
)
REGISTRY_DOWN = "sim.quorate.dev/registry-down"


def inject(world: World, rng: RandomStreams, *, registry: str, node: str) -> tuple[tuple[str, str | None], ...]:
    """Return (node, old value of its annotation) for each changed node."""
    nodes = nodes_named(world, node)
    if not nodes:
        raise FaultError("there are no nodes")
    for target in nodes:
        if REGISTRY_DOWN in annotations_of(target):
            name = target["metadata"]["name"]
            raise FaultError(f"a registry is already unreachable from {name}: clear that fault first")
    old = tuple((n["metadata"]["name"], annotations_of(n).get(REGISTRY_DOWN)) for n in nodes)
    for target in nodes:
        annotate(world, "nodes", target, {REGISTRY_DOWN: registry or "*"})
    return old


def undo(world: World, undo_data: tuple[tuple[str, str | None], ...]) -> None:
    for name, old_value in undo_data:
        node = world.reader.get("nodes", "", name)
        if node is not None:
            annotate(world, "nodes", node, {REGISTRY_DOWN: old_value})
