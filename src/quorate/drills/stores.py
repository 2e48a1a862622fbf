"""On which other applications of the manifests an application depends, e.g. Kafka on its ZooKeeper."""

import re
from collections.abc import Iterator, Sequence

from quorate.drills.simulated_application import SimulatedApplication
from quorate.kube.clock import SECOND, Instant
from quorate.model.application import Application
from quorate.model.wording import short_duration
from quorate.model.workload import is_rehearsed, services_of, title_of
from quorate.simulator.runtime.plan import Obj

NOTICED = 5 * SECOND
"""Shorter outages of a store hardly matter to the applications that depend on it."""


def stores_of(spec: Application, specs: Sequence[Application], objects: Sequence[Obj]) -> tuple[str, ...]:
    """Return the titles of the applications that its software needs and whose host names its configuration contains."""
    needed = [s for s in specs if s.software.id in spec.software.depends_on and s is not spec]
    return tuple(s.title for s in needed if any(_mentions(spec, host) for host in _hosts(s, objects)))


def effects_on_dependents(store: SimulatedApplication, end: Instant) -> Iterator[str]:
    """Say for each application that depends on this one what became of it while this one accepted no writes."""
    if store.model.report(end).longest_outage < NOTICED:
        return
    for dependent in store.dependents:
        spec, outage = dependent.spec, dependent.model.report(end).longest_outage
        stopped = [
            u for u in dependent.unavailabilities if u.stores and spec.are_enough_without([m.name for m in u.members])
        ]
        if stopped and outage >= NOTICED:
            lacked = "accepted none" if spec.holds_data else "did not serve"
            yield f"{spec.title}, which depends on it, {lacked} for {short_duration(outage)}"
        elif outage < NOTICED and spec.can_take_over and spec.software.votes == "elsewhere":
            yield f"{spec.title}, which depends on it, went on, but meanwhile nobody could have taken over there"


def _mentions(spec: Application, host: str) -> bool:
    pattern = rf"(?<![\w.-]){re.escape(host)}(?![\w-])"
    return spec.recognised.configuration.find(pattern, own=True) is not None


def _hosts(spec: Application, objects: Sequence[Obj]) -> Iterator[str]:
    """Yield the names of its pods and of the Services that select them."""
    yield from (m.name for m in spec.members)
    titles = {w.title for w in spec.workloads}
    for workload in (o for o in objects if is_rehearsed(o) and title_of(o) in titles):
        yield from services_of(workload, objects)
