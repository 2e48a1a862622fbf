"""The status of ResourceQuotas (Kubernetes: pkg/controller/resourcequota). Admission enforces them."""

from quorate.kube.quota_usage import QuotaUsage
from quorate.simulator.controllers.resourcequota.decide import decide
from quorate.simulator.controllers.resourcequota.snapshot import quota_keys, take_snapshot
from quorate.simulator.runtime.controller import Controller, Watch

CONTROLLERS = (
    Controller(
        name="resourcequota-controller",
        watches=(Watch("*", quota_keys),),
        take_snapshot=take_snapshot,
        decide=decide,
        views=(QuotaUsage,),
    ),
)
