"""Leader election of kube-controller-manager and kube-scheduler through Leases.

A world has one process of each, so there are no competitors. But a restarted process (a world loaded from disk, a fault
that has ended) has a new identity and waits until the Lease of the old one has expired.

Each process renews its Lease every two seconds of simulated time, so leader election is off by default.
"""

from functools import partial

from quorate.simulator.backoff import Backoff
from quorate.simulator.controllers.leaderelection.decide import (
    LEASES,
    RETRY_PERIOD,
    decide,
    leader_changed,
    namespace_created,
    take_snapshot,
)
from quorate.simulator.runtime.controller import Controller, Watch

_PROCESSES = (("kube-controller-manager", "kube-controller-manager"), ("kube-scheduler", "default-scheduler"))
"""(process, source of its LeaderElection event). The scheduler uses the name of its first profile."""

CONTROLLERS = tuple(
    Controller(
        name=f"lease-of-{process}",  # faults select all controllers of a process by the process's name
        watches=(
            Watch("namespaces", partial(namespace_created, process)),
            Watch(LEASES, partial(leader_changed, process)),
        ),
        take_snapshot=take_snapshot,
        decide=partial(decide, source),
        backoff=Backoff(RETRY_PERIOD, RETRY_PERIOD),
        user=f"system:{process}",
        field_manager=process,
    )
    for process, source in _PROCESSES
)
