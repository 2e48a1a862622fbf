"""The Binding and Eviction subresources of pods."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, by_resource
from quorate.kube.budgets import budgets_selecting, is_observed, lets_unready_go
from quorate.kube.clock import Instant
from quorate.kube.errors import StatusError, bad_request, conflict, forbidden, not_found
from quorate.kube.objects import metadata_of, name_of, set_condition, status_of
from quorate.kube.pod import condition, is_finished, is_ready, is_terminating, phase
from quorate.kube.times import time_text
from quorate.simulator.apiserver.admission.pods import topology_labels
from quorate.simulator.apiserver.deletion import check_preconditions
from quorate.simulator.apiserver.listing import reject_options
from quorate.simulator.apiserver.options import dry_run_errors
from quorate.simulator.apiserver.prepare import check_namespace, precondition_conflict
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.validation.errors import FieldError, not_supported, required, summary

# POST pods/NAME/binding: binds a pod to a node (Kubernetes: pkg/registry/core/pod/storage, BindingREST).

BINDING = APIResource("", "v1", "Binding", "bindings", "binding", True, "io.k8s.api.core.v1.Binding")


def post(server: ApiServer, namespace: str, name: str, body: Obj, options: Options) -> Obj:
    """Check a client's Binding and bind the pod. Raises StatusError: as `bind`, 400 for another name, 500 for an invalid target."""
    check_namespace(BINDING, namespace, body)
    meta, target = metadata_of(body), body.get("target") or {}
    if meta.get("name", "") != name:
        raise bad_request("name in URL does not match name in Binding object")
    errors: list[FieldError] = []
    if target.get("kind") not in (None, "", "Node"):
        errors.append(not_supported("target.kind", target["kind"], ["Node", "<empty>"]))
    if not target.get("name"):
        errors.append(required("target.name"))
    if errors:
        raise StatusError("", summary(errors), code=500)
    annotations, labels = meta.get("annotations") or {}, meta.get("labels") or {}
    preconditions = meta.get("uid", ""), meta.get("resourceVersion", "")
    return bind(server, namespace, name, preconditions, target["name"], annotations, options, labels)


def bind(
    server: ApiServer,
    namespace: str,
    name: str,
    preconditions: tuple[str, str],
    node: str,
    annotations: Obj,
    options: Options,
    labels: Obj | None = None,
) -> Obj:
    """Set spec.nodeName and add the Binding's annotations and labels to the pod.

    `preconditions`: the uid and resourceVersion that the pod must have; "" for any. Raises StatusError: 404; 409 if the pod
    is bound, terminating or gated, or does not meet the preconditions.
    """
    kind = by_resource("pods")
    assert kind is not None
    if server.dynamic_admission.configurations.has_any:
        posted: Obj = {
            "metadata": {"name": name, "namespace": namespace, **({"annotations": annotations} if annotations else {})},
            "target": {"kind": "Node", "name": node},
        }
        server.admit_posted_object(kind, "binding", name, BINDING, posted, options)
    pod = server.store.objects.get("pods", namespace, name)
    if pod is None:
        raise not_found("pods", "", name)
    meta, spec = pod["metadata"], pod["spec"]
    uid, version = preconditions
    if uid and uid != meta["uid"]:
        raise precondition_conflict(kind, namespace, name, "UID", uid, meta["uid"])
    if version and version != meta["resourceVersion"]:
        raise precondition_conflict(kind, namespace, name, "ResourceVersion", version, meta["resourceVersion"])
    if meta.get("deletionTimestamp"):
        raise conflict("pods/binding", "", name, f"pod {name} is being deleted, cannot be assigned to a host")
    if spec.get("nodeName"):
        message = f'pod {name} is already assigned to node "{spec["nodeName"]}"'
        raise conflict("pods/binding", "", name, message)
    if spec.get("schedulingGates"):
        raise conflict("pods/binding", "", name, f"pod {name} has non-empty .spec.schedulingGates")
    labels = {**(meta.get("labels") or {}), **(labels or {})}
    target = server.store.objects.get("nodes", "", node)
    if target is not None and "PodTopologyLabels" not in server.disabled_plugins:
        labels |= topology_labels(target)
    meta = meta.copy()
    if labels:
        meta["labels"] = _shared_labels(tuple(labels.items()))
    if annotations:
        meta["annotations"] = {**(meta.get("annotations") or {}), **annotations}
    status = dict(pod.get("status") or ())
    status.pop("nominatedNodeName", None)  # the nomination ends when the pod is bound
    conditions = [c for c in status.get("conditions") or () if c["type"] != "PodScheduled"]
    status["conditions"] = [*conditions, _scheduled(time_text(server.loop.now()), meta.get("generation"))]
    bound = {**pod, "metadata": meta, "spec": {**spec, "nodeName": node}, "status": status}
    return server.commit(kind, bound, pod, options, "binding")


@lru_cache(maxsize=256)
def _shared_labels(items: tuple[tuple[str, str], ...]) -> dict[str, str]:
    """Return the labels as one object for all pods of a template in a zone."""
    return dict(items)


@lru_cache(maxsize=16)
def _scheduled(time: str, generation: int | None) -> Obj:
    condition: Obj = {"type": "PodScheduled", "status": "True", "lastProbeTime": None, "lastTransitionTime": time}
    return {**condition, "observedGeneration": generation} if generation else condition


# Decides whether a pod can be evicted, for POST pods/NAME/eviction (Kubernetes: pkg/registry/core/pod/storage).
#
#     check_name        raises StatusError (400) if the URL and the body name different pods
#     decide_eviction   raises StatusError: 429 (the PDB), 500 (two PDBs), 403 (an invalid PDB)
#
# The decision is then applied in this order: the PDB's status, the pod's status, the pod's deletion.

MAX_DISRUPTED_PODS = 2000
"""Unconfirmed evictions in a PDB's status above which further ones are denied (MaxDisruptedPodSize)."""
RETRY_AFTER_SECONDS = 10


@dataclass(frozen=True, slots=True)
class EvictionDecision:
    """The writes of an allowed eviction.

    budget            the PDB with one disruption less in its status, to write first; None if no PDB applies
    pod               the pod with the condition DisruptionTarget, to write next; None if it is already there
    dry_run           write nothing
    """

    budget: Obj | None
    pod: Obj | None
    dry_run: bool
    grace_seconds: int | None = None
    propagation: str | None = None
    uid: str | None = None
    resource_version: str | None = None


def check_name(name: str, body: Obj) -> None:
    if metadata_of(body).get("name", "") != name:
        raise bad_request("name in URL does not match name in Eviction object")


def decide_eviction(
    pod: Obj, budgets: Iterable[Obj], body: Obj, now: Instant, dry_run: bool = False
) -> EvictionDecision:
    """Decide an eviction. `budgets` are all in the pod's namespace, `body` is the Eviction. Raises StatusError if it is denied."""
    check_name(name_of(pod), body)
    options: dict[str, Any] = body.get("deleteOptions") or {}
    dry_run = dry_run or bool(options.get("dryRun"))
    charged_budget = None if _ignores_budgets(pod) else _check_budgets(pod, budgets, now)
    preconditions = options.get("preconditions") or {}
    return EvictionDecision(
        None if dry_run else charged_budget,
        None if dry_run else _with_disruption_target(pod, now),
        dry_run,
        options.get("gracePeriodSeconds"),
        options.get("propagationPolicy"),
        preconditions.get("uid"),
        preconditions.get("resourceVersion"),
    )


def _ignores_budgets(pod: Obj) -> bool:
    """Whether a pod can go regardless of PDBs, because it is pending, finished or terminating."""
    return is_terminating(pod) or is_finished(pod) or phase(pod) == "Pending"


def _check_budgets(pod: Obj, budgets: Iterable[Obj], now: Instant) -> Obj | None:
    """Return the PDB with this disruption; None if the eviction uses none. Raises StatusError if it is denied."""
    covering = budgets_selecting(budgets, pod["metadata"].get("labels"))
    if not covering:
        return None
    if len(covering) > 1:
        message = "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."
        raise StatusError("", message, code=500)
    budget = covering[0]
    if not is_ready(pod) and lets_unready_go(budget):
        # An unready pod does not count as healthy, so its eviction is no disruption. Kubernetes responds with 429 if the pod
        # changes before its deletion; here one request does both.
        return None
    return _charge(budget, name_of(pod), now)


def _charge(budget: Obj, pod: str, now: Instant) -> Obj:
    """Return the PDB with this disruption in its status. Raises StatusError if it allows none."""
    meta, status = budget["metadata"], status_of(budget)
    if not is_observed(budget):
        message = f"The disruption budget {meta['name']} is still being processed by the server."
        raise _too_many(message, RETRY_AFTER_SECONDS)
    allowed, disrupted = status.get("disruptionsAllowed", 0), status.get("disruptedPods") or {}
    if allowed < 0:
        raise forbidden("poddisruptionbudget", "policy", meta["name"], "pdb disruptions allowed is negative")
    if len(disrupted) > MAX_DISRUPTED_PODS:
        message = "DisruptedPods map too big - too many evictions not confirmed by PDB controller"
        raise forbidden("poddisruptionbudget", "policy", meta["name"], message)
    if allowed == 0:
        raise _too_many(_exhausted_message(budget))
    new_status: Obj = {**status, "disruptionsAllowed": allowed - 1, "disruptedPods": {**disrupted, pod: time_text(now)}}
    if allowed == 1:
        new_status["conditions"] = set_condition(
            status.get("conditions") or (),
            "DisruptionAllowed",
            "False",
            now,
            observedGeneration=status.get("observedGeneration", 0),
            reason="InsufficientPods",
            message="",
        )
    return {**budget, "status": new_status}


def _exhausted_message(budget: Obj) -> str:
    name, status = name_of(budget), status_of(budget)
    allowed = condition(budget, "DisruptionAllowed")
    if allowed is not None and allowed["status"] == "False" and allowed.get("reason") == "SyncFailed":
        message = allowed.get("message", "")
        return f"The disruption budget {name} does not allow evicting pods currently because it failed sync: {message}"
    healthy, desired = status.get("currentHealthy", 0), status.get("desiredHealthy", 0)
    if healthy <= desired:
        return f"The disruption budget {name} needs {desired} healthy pods and has {healthy} currently"
    return f"The disruption budget {name} does not allow evicting pods currently"


def _too_many(cause: str, retry_after: int = 0) -> StatusError:
    details: Obj = {"causes": [{"reason": "DisruptionBudget", "message": cause}]}
    if retry_after:
        details["retryAfterSeconds"] = retry_after
    return StatusError("TooManyRequests", "Cannot evict pod as it would violate the pod's disruption budget.", details)


def _with_disruption_target(pod: Obj, now: Instant) -> Obj | None:
    """Return the pod with the condition DisruptionTarget, which distinguishes an eviction from a failure; None if it has it."""
    old = condition(pod, "DisruptionTarget") or {}
    reason, message = "EvictionByEvictionAPI", "Eviction API: evicting"
    if (old.get("status"), old.get("reason"), old.get("message")) == ("True", reason, message):
        return None
    status, fields = status_of(pod), {"lastProbeTime": None, "reason": reason, "message": message}
    conditions = set_condition(status.get("conditions") or (), "DisruptionTarget", "True", now, **fields)
    return {**pod, "status": {**status, "conditions": conditions}}


# POST pods/NAME/eviction: applies the decision of `eviction`.

EVICTION = APIResource("policy", "v1", "Eviction", "evictions", "eviction", True, "io.k8s.api.policy.v1.Eviction")
OLD_API_VERSION = "policy/v1beta1"
"""Version that older clients send. Only Evictions are accepted in it."""


def with_namespace(body: Obj, namespace: str) -> Obj:
    """Return a posted object with the namespace of the request."""
    return {**body, "metadata": {**metadata_of(body), "namespace": namespace}}


def evict(server: ApiServer, namespace: str, name: str, body: Obj, options: Options) -> Obj:
    """Evict a pod and return its last state. `body` is the decoded Eviction.

    Raises StatusError: 400, 404, 409, 422, 429, 500.
    """
    reject_options("DeleteOptions", dry_run_errors((body.get("deleteOptions") or {}).get("dryRun")))
    check_name(name, body)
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
    verdict = decide_eviction(pod, found, body, server.loop.now(), options.dry_run)
    delete = replace(
        options,
        dry_run=verdict.dry_run,
        grace_seconds=verdict.grace_seconds,
        propagation=verdict.propagation,
        uid=verdict.uid,
        resource_version=verdict.resource_version,
    )
    check_preconditions(pods, pod, delete)
    if server.dynamic_admission.configurations.has_webhooks:
        # Call the webhooks before the first write: a pending call restarts the whole request.
        server.admit_deletion(pods, pod, delete)
    if verdict.budget is not None:
        old = server.store.get(budgets.group_resource, namespace, name_of(verdict.budget))
        assert old is not None
        server.commit(budgets, verdict.budget, old, options, "status")
    if verdict.pod is not None:
        server.commit(pods, verdict.pod, pod, options, "status")
    return server.delete(pods, namespace, name, replace(delete, resource_version=None)).obj
