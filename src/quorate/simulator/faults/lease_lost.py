"""A control plane process cannot renew its Lease, gives up leadership, and all of its controllers stop.

The API server rejects its renewals. After the ten seconds of --leader-elect-renew-deadline the process exits, as
kube-controller-manager and kube-scheduler do. The Lease in kube-system keeps its last renewTime. When the fault ends, a new process
acquires the Lease and syncs all objects from the start.
"""

from dataclasses import dataclass

from quorate.kube.clock import SECOND
from quorate.simulator.apiserver.admission.simulated_webhooks import DenyRule, RuleScope
from quorate.simulator.faults.injection.fault import FaultError, subject, unknown
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.targets import add_webhook_rule, controllers_of, remove_webhook_rule
from quorate.simulator.loop import RandomStreams, TimerHandle

COMPONENTS = ("kube-controller-manager", "kube-scheduler")
PARAMETERS = (subject("component", "kube-controller-manager or kube-scheduler", "kube-controller-manager"),)
EXAMPLES = (
    "quorate fault inject lease-lost kube-controller-manager --for 5m",
    "quorate fault inject lease-lost kube-scheduler",
)
REASON = "fault lease-lost"
RENEW_DEADLINE = 10 * SECOND
"""--leader-elect-renew-deadline"""


@dataclass(frozen=True, slots=True)
class LostLease:
    """What ends the fault: the rule that rejects renewals, and the timer of the process exit."""

    component: str
    rule: DenyRule
    exit_timer: TimerHandle


def inject(world: World, rng: RandomStreams, *, component: str) -> LostLease:
    if component not in COMPONENTS:
        raise FaultError(unknown("component with a Lease", component, COMPONENTS))
    scope = RuleScope("leases.coordination.k8s.io", frozenset({"CREATE", "UPDATE"}), "kube-system", component)
    rule = DenyRule(scope, "", "etcdserver: request timed out", code=500)
    add_webhook_rule(world, rule)
    return LostLease(component, rule, world.loop.call_later(RENEW_DEADLINE, _exit, world, component))


def _exit(world: World, component: str) -> None:
    for runner in controllers_of(world, component):
        runner.pause(REASON)


def undo(world: World, undo_data: LostLease) -> None:
    remove_webhook_rule(world, undo_data.rule)
    exited = undo_data.exit_timer.due <= world.now
    undo_data.exit_timer.cancel()
    for runner in controllers_of(world, undo_data.component):
        runner.resume(REASON)
        if exited:
            runner.restart()
