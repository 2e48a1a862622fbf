"""Faults of the control plane: controllers, their caches, leases, aggregated APIs and webhooks."""

from typing import NamedTuple

from quorate.kube.api_resources import API_SERVICES, is_remote
from quorate.kube.clock import SECOND, Duration
from quorate.kube.objects import name_of
from quorate.simulator.apiserver.admission.simulated_webhooks import DenyRule, RuleScope, denied
from quorate.simulator.faults.fault import FaultError, Parameter, duration, fault, subject, unknown
from quorate.simulator.faults.targets import (
    OldValues,
    World,
    add_webhook_rule,
    annotate_all,
    controllers_named,
    controllers_of,
    remove_webhook_rule,
    resource_named,
    restore_all,
)
from quorate.simulator.loop import TimerHandle


def _undo_controller_slow(world: World, undo_data: tuple[str, ...]) -> None:
    for name in undo_data:
        world.manager.runners[name].set_delay(0)


@fault(
    subject("controller", "a controller such as statefulset, or a component such as kube-scheduler"),
    duration("by", "delay of each sync", "30s"),
    examples=("quorate sim fault inject controller-slow statefulset --by 2m",),
    undo=_undo_controller_slow,
)
def controller_slow(world: World, *, controller: str, by: Duration) -> tuple[str, ...]:
    """A controller is throttled: each sync starts late.

    This simulates a controller manager that is short of CPU or rate-limited. All objects are correct, but every change is
    late. After a change of a spec the generation mismatch lasts for one or two delays: one sync writes the new revision,
    the next the status.
    """
    if by <= 0:
        raise FaultError("--by must be greater than 0")
    names = controllers_named(world, controller)
    for name in names:
        world.manager.runners[name].set_delay(by)
    return names


CONTROLLER_STOPPED = "fault controller-stopped"


def _undo_controller_stopped(world: World, undo_data: tuple[str, ...]) -> None:
    for name in undo_data:
        world.manager.runners[name].resume(CONTROLLER_STOPPED)


@fault(
    subject("controller", "a controller such as statefulset, or a component such as kube-scheduler"),
    examples=(
        "quorate sim fault inject controller-stopped statefulset-controller",
        "quorate sim fault inject controller-stopped deployment --for 10m",
    ),
    undo=_undo_controller_stopped,
)
def controller_stopped(world: World, *, controller: str) -> tuple[str, ...]:
    """A controller hangs: it receives changes, but does not act on them.

    With the StatefulSet controller this causes a generation mismatch: a new spec increases metadata.generation, and
    status.observedGeneration stays behind. Existing pods keep running; lost ones are not replaced. When the fault ends, the
    controller processes all pending changes.
    """
    names = controllers_named(world, controller)
    for name in names:
        world.manager.runners[name].pause(CONTROLLER_STOPPED)
    return names


def _undo_informer_lag(world: World, undo_data: Duration) -> None:
    world.informer.set_lag(undo_data)


@fault(
    duration("by", "how late a change arrives", "5s"),
    examples=("quorate sim fault inject informer-lag --by 10s --for 5m",),
    undo=_undo_informer_lag,
)
def informer_lag(world: World, *, by: Duration) -> Duration:
    """Controllers, scheduler and kubelets receive every change late, in the right order.

    This simulates a slow or overloaded API server: controllers decide on outdated objects, writes fail with conflicts, and
    everything takes longer. When the fault ends, all pending changes arrive at once.
    """
    if by <= 0:
        raise FaultError("--by must be greater than 0")
    old = world.informer.lag
    world.informer.set_lag(by)
    return old


COMPONENTS = ("kube-controller-manager", "kube-scheduler")


LEASE_LOST = "fault lease-lost"
RENEW_DEADLINE = 10 * SECOND
"""--leader-elect-renew-deadline"""


class LostLease(NamedTuple):
    """The data that undoes the fault: the rule that rejects renewals, and the timer of the process exit."""

    component: str
    rule: DenyRule
    exit_timer: TimerHandle


def _undo_lease_lost(world: World, undo_data: LostLease) -> None:
    remove_webhook_rule(world, undo_data.rule)
    exited = undo_data.exit_timer.due <= world.now
    undo_data.exit_timer.cancel()
    for runner in controllers_of(world, undo_data.component):
        runner.resume(LEASE_LOST)
        if exited:
            runner.restart()


@fault(
    subject("component", "kube-controller-manager or kube-scheduler", "kube-controller-manager"),
    examples=(
        "quorate sim fault inject lease-lost kube-controller-manager --for 5m",
        "quorate sim fault inject lease-lost kube-scheduler",
    ),
    undo=_undo_lease_lost,
)
def lease_lost(world: World, *, component: str) -> LostLease:
    """A control plane process cannot renew its Lease, gives up leadership, and all of its controllers stop.

    The API server rejects its renewals. After the ten seconds of --leader-elect-renew-deadline the process exits, as
    kube-controller-manager and kube-scheduler do. The Lease in kube-system keeps its last renewTime. When the fault ends, a
    new process acquires the Lease and syncs all objects from the start.
    """
    if component not in COMPONENTS:
        raise FaultError(unknown("component with a Lease", component, COMPONENTS))
    scope = RuleScope("leases.coordination.k8s.io", frozenset({"CREATE", "UPDATE"}), "kube-system", component)
    rule = DenyRule(scope, "", "etcdserver: request timed out", code=500)
    add_webhook_rule(world, rule)
    return LostLease(component, rule, world.loop.call_later(RENEW_DEADLINE, _exit, world, component))


def _exit(world: World, component: str) -> None:
    for runner in controllers_of(world, component):
        runner.pause(LEASE_LOST)


FAULT = "sim.quorate.dev/fault"


@fault(
    subject("api_service", "apiservice/NAME", of=("APIService",)),
    examples=("quorate sim fault inject api-service-down v1beta1.metrics.k8s.io",),
    undo=restore_all,
)
def api_service_down(world: World, *, api_service: str) -> OldValues:
    """The server of an aggregated API does not respond: requests to its group fail, and no namespace can be deleted.

    The APIService becomes unavailable (FailedDiscoveryCheck), requests to its group are answered with 503, discovery lists
    it as stale, and deleted namespaces stay Terminating. When the fault ends, the API is available again at once.
    """
    found = {name_of(a): a for a in world.reader.list(API_SERVICES) if is_remote(a)}
    if api_service not in found:
        raise FaultError(unknown("aggregated APIService", api_service, found))
    return annotate_all(world, API_SERVICES, [found[api_service]], FAULT, "NoAnswer")


OPERATIONS = ("create", "update", "delete")


@fault(
    subject("resource", "resource whose writes are denied, e.g. pods, controllerrevisions, replicasets.apps"),
    subject("namespace", "only in this namespace; default: all", ""),
    subject("names", "only objects whose name matches this pattern, e.g. 'web-*'", "*"),
    Parameter("operations", "create, update or delete; several separated by commas", "create"),
    Parameter("webhook", "name of the webhook", "policy.example.com"),
    Parameter("message", "message of the webhook", "not allowed by policy"),
    examples=(
        "quorate sim fault inject write-denied controllerrevisions -n default",
        "quorate sim fault inject write-denied pods --message 'image is not signed'",
    ),
    undo=remove_webhook_rule,
)
def write_denied(
    world: World, *, resource: str, namespace: str, names: str, operations: str, webhook: str, message: str
) -> DenyRule:
    """An admission webhook denies writes of a resource.

    It denies the writes of all clients. Controllers report that in events and retry with back-off. If ControllerRevisions
    are denied, a StatefulSet's new spec is not processed at all (a generation mismatch). If only Pods are denied, its pods
    are missing, but the generations are equal.
    """
    scope = scope_of(world, resource, namespace, names, operations)
    rule = DenyRule(scope, "Forbidden", denied(webhook, message))
    add_webhook_rule(world, rule)
    return rule


def scope_of(world: World, resource: str, namespace: str, names: str, operations: str) -> RuleScope:
    """Raises FaultError."""
    denied_operations = [name.strip().lower() for name in operations.split(",")]
    for name in denied_operations:
        if name not in OPERATIONS:
            raise FaultError(unknown("operation", name, OPERATIONS))
    return RuleScope(
        resource_named(world, resource).group_resource,
        frozenset(o.upper() for o in denied_operations),
        namespace,
        names or "*",
    )


@fault(
    subject("resource", "resource whose writes fail, e.g. pods", "pods"),
    subject("namespace", "only in this namespace; default: all", ""),
    Parameter("operations", "create, update or delete; several separated by commas", "create,update"),
    Parameter("webhook", "name of the webhook", "policy.example.com"),
    Parameter("service", "the Service behind it, as namespace/name", "policy-system/policy"),
    examples=("quorate sim fault inject webhook-down pods --for 10m",),
    undo=remove_webhook_rule,
)
def webhook_down(
    world: World, *, resource: str, namespace: str, operations: str, webhook: str, service: str
) -> DenyRule:
    """A validating webhook with failurePolicy Fail is unreachable: writes of a resource fail with an internal error.

    A cluster can block itself this way: the pods that serve the webhook cannot be created either.
    """
    service_namespace, _, name = service.rpartition("/")
    url = f"https://{name}.{service_namespace or 'default'}.svc:443/validate?timeout=10s"
    reason = f'Post "{url}": no endpoints available for service "{name}"'
    message = f'failed calling webhook "{webhook}": failed to call webhook: {reason}'
    scope = scope_of(world, resource, namespace, "*", operations)
    rule = DenyRule(scope, "InternalError", f"Internal error occurred: {message}", causes=(message,))
    add_webhook_rule(world, rule)
    return rule
