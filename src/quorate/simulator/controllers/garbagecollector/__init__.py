"""The garbage collector: delete dependents with their owners, or orphan them (Kubernetes: pkg/controller/garbagecollector)."""

from quorate.simulator.controllers.garbagecollector.decide import decide
from quorate.simulator.controllers.garbagecollector.snapshot import object_changed, take_snapshot
from quorate.simulator.runtime.controller import Controller, Watch

CONTROLLERS: tuple[Controller, ...] = (
    Controller(
        name="garbage-collector-controller",
        watches=(Watch("*", object_changed),),
        take_snapshot=take_snapshot,
        decide=decide,
        user="system:serviceaccount:kube-system:generic-garbage-collector",
    ),
)
