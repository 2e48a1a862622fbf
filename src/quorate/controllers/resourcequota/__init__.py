"""The status of ResourceQuotas (Kubernetes: pkg/controller/resourcequota). Admission enforces them."""

from quorate.contract.controller import Controller, Watch
from quorate.controllers.resourcequota.decide import decide
from quorate.controllers.resourcequota.snapshot import quota_keys, take_snapshot
from quorate.objects.quota_usage import QuotaUsage

CONTROLLERS = (
    Controller(
        name="resourcequota-controller",
        watches=(Watch("*", quota_keys, only_with="resourcequotas"),),
        take_snapshot=take_snapshot,
        decide=decide,
        views=(QuotaUsage,),
    ),
)
