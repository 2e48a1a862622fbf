"""Whether the servers behind aggregated APIs answer (kube-aggregator: pkg/controllers/status)."""

from quorate.kube.api_services import API_SERVICES
from quorate.simulator.controllers.apiservices.decide import decide
from quorate.simulator.controllers.apiservices.snapshot import (
    SERVICES,
    SLICES,
    service_changed,
    slice_changed,
    take_snapshot,
)
from quorate.simulator.runtime.controller import Controller, Watch, own_key

CONTROLLERS = (
    Controller(
        name="apiservice-availability",
        watches=(Watch(API_SERVICES, own_key), Watch(SERVICES, service_changed), Watch(SLICES, slice_changed)),
        take_snapshot=take_snapshot,
        decide=decide,
        user="system:apiserver",
        field_manager="kube-apiserver",
    ),
)
