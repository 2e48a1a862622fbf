"""Controllers, scheduler and kubelets receive every change late, in the right order.

This simulates a slow or overloaded API server: controllers decide on outdated objects, writes fail with conflicts, and everything
takes longer. When the fault ends, all pending changes arrive at once.
"""

from quorate.kube.clock import Duration
from quorate.simulator.faults.injection.fault import FaultError, duration
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.loop import RandomStreams

PARAMETERS = (duration("by", "how late a change arrives", "5s"),)
EXAMPLES = ("quorate fault inject informer-lag --by 10s --for 5m",)


def inject(world: World, rng: RandomStreams, *, by: Duration) -> Duration:
    """Return the previous lag."""
    if by <= 0:
        raise FaultError("--by must be greater than 0")
    old = world.informer.lag
    world.informer.set_lag(by)
    return old


def undo(world: World, undo_data: Duration) -> None:
    world.informer.set_lag(undo_data)
