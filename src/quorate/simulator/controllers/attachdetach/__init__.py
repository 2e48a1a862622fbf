"""Attach volumes to the nodes of the pods that use them, and detach them (Kubernetes: pkg/controller/volume/attachdetach)."""

from quorate.simulator.controllers.attachdetach import nodes
from quorate.simulator.controllers.attachdetach.decide import INDEXES, WATCHES, decide, take_snapshot
from quorate.simulator.runtime.controller import Controller

USER = "system:serviceaccount:kube-system:attachdetach-controller"

CONTROLLERS = (
    Controller(
        name="attachdetach-controller",
        watches=WATCHES,
        take_snapshot=take_snapshot,
        decide=decide,
        indexes=INDEXES,
        user=USER,
    ),
    Controller(
        name="attachdetach-controller-nodes",
        watches=nodes.WATCHES,
        take_snapshot=nodes.take_snapshot,
        decide=nodes.decide,
        indexes=INDEXES,
        user=USER,
    ),
)
