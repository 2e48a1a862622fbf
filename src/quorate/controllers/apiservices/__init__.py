"""Whether the servers behind aggregated APIs answer (kube-aggregator: pkg/controllers/status)."""

from quorate.contract.controller import Controller, Watch, own_key
from quorate.controllers.apiservices.decide import decide
from quorate.controllers.apiservices.snapshot import SERVICES, SLICES, service_changed, slice_changed, take_snapshot
from quorate.objects.api_services import API_SERVICES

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
