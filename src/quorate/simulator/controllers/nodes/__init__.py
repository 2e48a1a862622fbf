"""Node lifecycle: heartbeats, taints and taint-based eviction (Kubernetes: pkg/controller/nodelifecycle, tainteviction)."""

from functools import partial

from quorate.kube.clock import SECOND, Duration
from quorate.simulator.controllers.nodes import conditions, eviction, monitor
from quorate.simulator.runtime.controller import Controller, Watch


def controllers(grace: Duration = 40 * SECOND, period: Duration = 5 * SECOND) -> tuple[Controller, ...]:
    """`grace` and `period` are kube-controller-manager's --node-monitor-grace-period and --node-monitor-period."""
    lifecycle = Controller(
        name="node-lifecycle-controller",
        take_snapshot=monitor.take_snapshot,
        watches=(Watch("nodes", monitor.node_changed), Watch(monitor.LEASES, monitor.lease_set_back)),
        decide=partial(monitor.decide, grace=grace, period=period),
        user="system:serviceaccount:kube-system:node-controller",
    )
    return (lifecycle, conditions.CONTROLLER, eviction.CONTROLLER)
