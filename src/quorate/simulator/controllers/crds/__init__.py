"""CustomResourceDefinitions: accept names, establish, and delete all instances before the definition."""

from quorate.simulator.controllers.crds.decide import decide
from quorate.simulator.controllers.crds.snapshot import CRDS, definition_changed, object_deleted, take_snapshot
from quorate.simulator.runtime.controller import Controller, Watch

CONTROLLERS: tuple[Controller, ...] = (
    Controller(
        name="crd-controller",
        watches=(Watch(CRDS, definition_changed), Watch("*", object_deleted)),
        take_snapshot=take_snapshot,
        decide=decide,
        expectations="controller",
        user="system:apiserver",
        field_manager="kube-apiserver",
    ),
)
"""Definitions are synced one at a time, in order: of two that request the same name, the first gets it."""
