"""Deletion of namespaces (Kubernetes: pkg/controller/namespace)."""

from quorate.simulator.controllers.namespace.decide import decide
from quorate.simulator.controllers.namespace.snapshot import take_snapshot
from quorate.simulator.runtime.controller import Controller, Watch, own_key

CONTROLLERS = (
    Controller(
        name="namespace-controller", watches=(Watch("namespaces", own_key),), take_snapshot=take_snapshot, decide=decide
    ),
)
