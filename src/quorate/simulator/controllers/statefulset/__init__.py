"""The StatefulSet controller (Kubernetes: pkg/controller/statefulset)."""

from quorate.simulator.controllers.statefulset.decide import decide
from quorate.simulator.controllers.statefulset.snapshot import INDEXES, WATCHES, take_snapshot
from quorate.simulator.runtime.controller import Controller

CONTROLLERS = (
    Controller(
        name="statefulset-controller", watches=WATCHES, take_snapshot=take_snapshot, decide=decide, indexes=INDEXES
    ),
)
