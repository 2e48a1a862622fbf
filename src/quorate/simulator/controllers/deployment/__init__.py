"""The Deployment controller (Kubernetes: pkg/controller/deployment)."""

from quorate.simulator.controllers.deployment.decide import INDEXES, WATCHES, decide, take_snapshot
from quorate.simulator.runtime.controller import Controller

CONTROLLERS = (
    Controller(
        name="deployment-controller", watches=WATCHES, take_snapshot=take_snapshot, decide=decide, indexes=INDEXES
    ),
)
