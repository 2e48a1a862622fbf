"""On which other applications of the manifests an application depends, e.g. Kafka on its ZooKeeper."""

from collections.abc import Iterator

from quorate.drills.simulated_application import SimulatedApplication
from quorate.kube.clock import SECOND, Instant
from quorate.model.wording import short_duration

NOTICED = 5 * SECOND
"""Shorter outages of a store hardly matter to the applications that depend on it."""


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
        elif outage < NOTICED and spec.can_take_over and spec.software.failover.votes == "elsewhere":
            yield f"{spec.title}, which depends on it, went on, but meanwhile nobody could have taken over there"
