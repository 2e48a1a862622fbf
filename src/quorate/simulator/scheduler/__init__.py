"""kube-scheduler's default profile: filters, scores, volume binding, preemption, and the scheduling queue."""

from quorate.simulator.runtime.controller import Controller
from quorate.simulator.scheduler.cycle import BACKOFF, decide, take_snapshot
from quorate.simulator.scheduler.queue import INDEXES, WATCHES, priority
from quorate.simulator.scheduler.view import ClusterView

CONTROLLERS: tuple[Controller, ...] = (
    Controller(
        name="default-scheduler",
        watches=WATCHES,
        take_snapshot=take_snapshot,
        decide=decide,
        indexes=INDEXES,
        views=(ClusterView,),
        expectations="controller",
        backoff=BACKOFF,
        priority=priority,
        user="system:kube-scheduler",
        field_manager="kube-scheduler",
    ),
)
