"""A validating webhook with failurePolicy Fail is unreachable: writes of a resource fail with an internal error.

A cluster can block itself this way: the pods that serve the webhook cannot be created either.
"""

from quorate.simulator.apiserver.admission.simulated_webhooks import DenyRule
from quorate.simulator.faults.injection.fault import Parameter, subject
from quorate.simulator.faults.injection.ports import World
from quorate.simulator.faults.injection.targets import add_webhook_rule, remove_webhook_rule
from quorate.simulator.faults.write_denied import scope_of
from quorate.simulator.loop import RandomStreams

PARAMETERS = (
    subject("resource", "resource whose writes fail, e.g. pods", "pods"),
    subject("namespace", "only in this namespace; default: all", ""),
    Parameter("operations", "create, update or delete; several separated by commas", "create,update"),
    Parameter("webhook", "name of the webhook", "policy.example.com"),
    Parameter("service", "the Service behind it, as namespace/name", "policy-system/policy"),
)
EXAMPLES = ("quorate fault inject webhook-down pods --for 10m",)


def inject(
    world: World, rng: RandomStreams, *, resource: str, namespace: str, operations: str, webhook: str, service: str
) -> DenyRule:
    service_namespace, _, name = service.rpartition("/")
    url = f"https://{name}.{service_namespace or 'default'}.svc:443/validate?timeout=10s"
    reason = f'Post "{url}": no endpoints available for service "{name}"'
    message = f'failed calling webhook "{webhook}": failed to call webhook: {reason}'
    scope = scope_of(world, resource, namespace, "*", operations)
    rule = DenyRule(scope, "InternalError", f"Internal error occurred: {message}", causes=(message,))
    add_webhook_rule(world, rule)
    return rule


def undo(world: World, undo_data: DenyRule) -> None:
    remove_webhook_rule(world, undo_data)
