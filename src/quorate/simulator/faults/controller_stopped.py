"""A controller hangs: it receives changes, but does not act on them.

With the StatefulSet controller this causes a generation mismatch: a new spec increases metadata.generation, and
status.observedGeneration stays behind. Existing pods keep running; lost ones are not replaced. When the fault ends, the controller
processes all pending changes.
"""

from quorate.simulator.faults.injection.fault import subject
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.targets import controllers_named
from quorate.simulator.loop import RandomStreams

PARAMETERS = (subject("controller", "its name, with or without -controller, or a process: kube-scheduler"),)
EXAMPLES = (
    "quorate fault inject controller-stopped statefulset-controller",
    "quorate fault inject controller-stopped deployment --for 10m",
)
REASON = "fault controller-stopped"


def inject(world: World, rng: RandomStreams, *, controller: str) -> tuple[str, ...]:
    """Return the names of the stopped controllers."""
    names = controllers_named(world, controller)
    for name in names:
        world.manager.runners[name].pause(REASON)
    return names


def undo(world: World, undo_data: tuple[str, ...]) -> None:
    for name in undo_data:
        world.manager.runners[name].resume(REASON)
