"""An admission webhook denies writes of a resource.

It denies the writes of all clients. Controllers report that in events and retry with back-off. If ControllerRevisions are denied, a
StatefulSet's new spec is not processed at all (a generation mismatch). If only Pods are denied, its pods are missing, but the
generations are equal.
"""

from quorate.simulator.apiserver.admission.simulated_webhooks import DenyRule, RuleScope, denied
from quorate.simulator.faults.injection.fault import FaultError, Parameter, subject, unknown
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.targets import add_webhook_rule, remove_webhook_rule, resource_named
from quorate.simulator.loop import RandomStreams

OPERATIONS = ("create", "update", "delete")
PARAMETERS = (
    subject("resource", "resource whose writes are denied, e.g. pods, controllerrevisions, replicasets.apps"),
    subject("namespace", "only in this namespace; default: all", ""),
    subject("names", "only objects whose name matches this pattern, e.g. 'web-*'", "*"),
    Parameter("operations", "create, update or delete; several separated by commas", "create"),
    Parameter("webhook", "name of the webhook", "policy.example.com"),
    Parameter("message", "message of the webhook", "not allowed by policy"),
)
EXAMPLES = (
    "quorate fault inject write-denied controllerrevisions --namespace default",
    "quorate fault inject write-denied pods --message 'image is not signed' --for 5m",
)


def inject(
    world: World,
    rng: RandomStreams,
    *,
    resource: str,
    namespace: str,
    names: str,
    operations: str,
    webhook: str,
    message: str,
) -> DenyRule:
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


def undo(world: World, undo_data: DenyRule) -> None:
    remove_webhook_rule(world, undo_data)
