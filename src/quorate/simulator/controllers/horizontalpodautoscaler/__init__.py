"""The HorizontalPodAutoscaler controller (Kubernetes: pkg/controller/podautoscaler). Metrics are simulated, see `usage`."""

from typing import Any

from quorate.kube.clock import Instant
from quorate.simulator.controllers.horizontalpodautoscaler.snapshot import AUTOSCALERS, take_snapshot
from quorate.simulator.controllers.selecting import PodsByLabel
from quorate.simulator.runtime.controller import Controller, Watch, own_key
from quorate.simulator.runtime.plan import Plan


def _decide(snapshot: Any, now: Instant) -> Plan:
    from quorate.simulator.controllers.horizontalpodautoscaler.decide import decide  # many worlds never need it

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
