"""The HorizontalPodAutoscaler controller (Kubernetes: pkg/controller/podautoscaler). Metrics are simulated, see `usage`."""

from typing import Any

from quorate.contract.controller import Controller, Watch, own_key
from quorate.contract.plan import Plan
from quorate.controllers.horizontalpodautoscaler.snapshot import AUTOSCALERS, take_snapshot
from quorate.controllers.selecting import PodsByLabel
from quorate.kernel.clock import Instant


def _decide(snapshot: Any, now: Instant) -> Plan:
    from quorate.controllers.horizontalpodautoscaler.decide import decide  # many worlds never need it

    return decide(snapshot, now)


CONTROLLERS = (
    Controller(
        name="horizontal-pod-autoscaler",
        watches=(Watch(AUTOSCALERS, own_key),),
        take_snapshot=take_snapshot,
        decide=_decide,
        views=(PodsByLabel,),
        user="system:serviceaccount:kube-system:horizontal-pod-autoscaler",
    ),
)
