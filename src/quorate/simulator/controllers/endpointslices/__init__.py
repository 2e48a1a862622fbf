"""The endpoints of services: EndpointSlices, Endpoints, and mirrored EndpointSlices."""

from quorate.simulator.controllers.adoption import PodsByLabel
from quorate.simulator.controllers.endpointslices import legacy, mirror
from quorate.simulator.controllers.endpointslices.decide import (
    SERVICE_INDEX,
    WATCHES,
    ServiceSelectors,
    decide,
    take_snapshot,
)
from quorate.simulator.runtime.controller import Controller

CONTROLLERS: tuple[Controller, ...] = (
    Controller(
        name="endpointslice-controller",
        watches=WATCHES,
        take_snapshot=take_snapshot,
        decide=decide,
        indexes=(SERVICE_INDEX,),
        views=(PodsByLabel, ServiceSelectors),
    ),
    Controller(
        name="endpoint-controller",
        watches=legacy.WATCHES,
        take_snapshot=legacy.take_snapshot,
        decide=legacy.decide,
        views=(PodsByLabel, ServiceSelectors),
    ),
    Controller(
        name="endpointslice-mirroring-controller",
        watches=mirror.WATCHES,
        take_snapshot=mirror.take_snapshot,
        decide=mirror.decide,
        indexes=(mirror.SERVICE_INDEX,),
    ),
)
