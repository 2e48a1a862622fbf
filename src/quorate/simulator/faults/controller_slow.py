"""A controller is throttled: each sync starts late.

This simulates a controller manager that is short of CPU or rate-limited. All objects are correct, but every change is late. After
a change of a spec the generation mismatch lasts for one or two delays: one sync writes the new revision, the next the status.
"""

from quorate.kube.clock import Duration
from quorate.simulator.faults.injection.fault import FaultError, duration, subject
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.targets import controllers_named
from quorate.simulator.loop import RandomStreams

PARAMETERS = (
    subject("controller", "its name, with or without -controller, or a process: kube-scheduler"),
    duration("by", "delay of each sync", "30s"),
)
EXAMPLES = ("quorate fault inject controller-slow statefulset --by 2m",)


def inject(world: World, rng: RandomStreams, *, controller: str, by: Duration) -> tuple[str, ...]:
    """Return the names of the slow controllers."""
    if by <= 0:
        raise FaultError("--by must be greater than 0")
    names = controllers_named(world, controller)
    for name in names:
        world.manager.runners[name].set_delay(by)
    return names


def undo(world: World, undo_data: tuple[str, ...]) -> None:
    for name in undo_data:
        world.manager.runners[name].set_delay(0)
