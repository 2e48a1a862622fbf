"""POST pods/NAME/eviction: applies the decision of `eviction`."""

from dataclasses import replace

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import not_found
from quorate.simulator.apiserver.deletion import precondition_error
from quorate.simulator.apiserver.options import dry_run_errors, invalid_options
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.subresources import eviction

EVICTION = APIResource("policy", "v1", "Eviction", "evictions", "eviction", True, "io.k8s.api.policy.v1.Eviction")
OLD_API_VERSION = "policy/v1beta1"
"""Version that older clients send. Only Evictions are accepted in it."""


def with_namespace(body: Obj, namespace: str) -> Obj:
    """Return a posted object with the namespace of the request."""
    return {**body, "metadata": {**(body.get("metadata") or {}), "namespace": namespace}}


def evict(server: ApiServer, namespace: str, name: str, body: Obj, options: Options) -> Obj:
    """Evict a pod and return its last state. `body` is the decoded Eviction.

    Raises StatusError: 400, 404, 409, 422, 429, 500.
    """
    errors = dry_run_errors((body.get("deleteOptions") or {}).get("dryRun"))
    if errors:
        raise invalid_options("DeleteOptions", errors)
    eviction.check_name(name, body)
    pods, budgets = (
        server.rest_mapper.by_resource("pods"),
        server.rest_mapper.by_resource("poddisruptionbudgets.policy"),
    )
    assert pods is not None and budgets is not None
    pod = server.store.get("pods", namespace, name)
    if pod is None:
        raise not_found("pods", "", name)
    found = server.store.objects.list(budgets.group_resource, namespace)
    server.admit_posted_object(pods, "eviction", name, EVICTION, with_namespace(body, namespace), options)
    verdict = eviction.decide_eviction(pod, found, body, server.loop.now(), options.dry_run)
    delete = replace(
        options,
        dry_run=verdict.dry_run,
        grace_seconds=verdict.grace_seconds,
        propagation=verdict.propagation,
        uid=verdict.uid,
        resource_version=verdict.resource_version,
    )
    error = precondition_error(pods, pod, delete)
    if error is not None:
        raise error
    if server.dynamic_admission.configurations.has_webhooks:
        # Call the webhooks before the first write: a pending call restarts the whole request.
        server.admit_deletion(pods, pod, delete)
    if verdict.budget is not None:
        old = server.store.get(budgets.group_resource, namespace, verdict.budget["metadata"]["name"])
        assert old is not None
        server.commit(budgets, verdict.budget, old, options, "status")
    if verdict.pod is not None:
        server.commit(pods, verdict.pod, pod, options, "status")
    return server.delete(pods, namespace, name, replace(delete, resource_version=None)).obj
