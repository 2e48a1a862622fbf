"""The persistentvolume-controller, which binds claims and reclaims volumes."""

from quorate.simulator.controllers.volumes.decide import decide
from quorate.simulator.controllers.volumes.snapshot import FREE_IN_CLASS, RESERVED_FOR_CLAIM, WATCHES, take_snapshot
from quorate.simulator.runtime.controller import Controller

CONTROLLER = Controller(
    name="persistentvolume-controller",
    watches=WATCHES,
    take_snapshot=take_snapshot,
    decide=decide,
    indexes=(RESERVED_FOR_CLAIM, FREE_IN_CLASS),
    expectations="controller",
    user="system:serviceaccount:kube-system:persistent-volume-binder",
)
