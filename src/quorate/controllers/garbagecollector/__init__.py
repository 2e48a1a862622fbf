"""The garbage collector: delete dependents with their owners, or orphan them (Kubernetes: pkg/controller/garbagecollector)."""

from quorate.contract.controller import Controller, Watch
from quorate.controllers.garbagecollector.decide import decide
from quorate.controllers.garbagecollector.snapshot import object_changed, take_snapshot

CONTROLLERS: tuple[Controller, ...] = (
    Controller(
        name="garbage-collector-controller",
        watches=(Watch("*", object_changed, but="events"),),
        take_snapshot=take_snapshot,
        decide=decide,
        user="system:serviceaccount:kube-system:generic-garbage-collector",
    ),
)
