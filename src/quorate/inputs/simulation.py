"""Ask the members in a simulated cluster of this process."""

from collections.abc import Collection, Sequence
from functools import partial

from quorate.drills.answers import SimulatedMembers
from quorate.drills.simulated_application import SimulatedApplication
from quorate.kube.clock import SECOND
from quorate.model.status.answers import Reply
from quorate.simulator.world import World
from quorate.sources.members import Members, ask_simulator
from quorate.sources.simulated import WorldTransport


def simulated_members(
    world: World, leaders: Collection[tuple[str, str]] = (), deployed: Sequence[SimulatedApplication] = ()
) -> Members:
    """Return what asks the members of this cluster. Where it waits, it advances the cluster's clock.

    The models begin with the first question, so ask once before the cluster is changed.

    leaders    (namespace, pod) of those that lead then
    deployed   the applications of a rehearsal, which have models already
    """
    world.handler.members = world.handler.members or SimulatedMembers(world, deployed, leaders)
    ask = partial(ask_simulator, partial(WorldTransport(world).request, "GET", content_type="", body=b""))
    return Members(_no_process, sleep=lambda seconds: world.run_for(round(seconds * SECOND)), simulator=lambda: ask)


def _no_process(*_: object) -> Reply:
    return Reply("unreachable", stderr="no process runs in a simulated pod")
