"""Strategy for Pods (Kubernetes: pkg/registry/core/pod/strategy.go)."""

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.pod import is_finished, qos_class
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.disabled_fields import drop_pod_fields
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.strategies.strategy import Strategy
from quorate.simulator.apiserver.warnings import name_warnings, pod_warnings

# Fields of Pods that the API server sets or keeps on writes (Kubernetes: registry/core/pod/strategy.go).

_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
_PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
_RESIZED = ("resources", "resizePolicy")
SPEC_SUBRESOURCES = frozenset({"ephemeralcontainers", "resize"})
"""Subresources that change only parts of the spec."""


def prepare_subresource_update(subresource: str, new: Obj, old: Obj) -> Obj:
    """Return the committed pod with the changes that this subresource allows."""
    spec, new_spec = old["spec"], new.get("spec") or {}
    if subresource == "ephemeralcontainers":
        changed = {**spec, "ephemeralContainers": new_spec.get("ephemeralContainers")}
        if not changed["ephemeralContainers"]:
            del changed["ephemeralContainers"]
    else:
        changed = {**spec}
        for field in ("containers", "initContainers"):
            if field in spec:
                changed[field] = _resized(new_spec.get(field) or [], spec[field])
    meta = {**old["metadata"]}
    for field in ("resourceVersion", "managedFields"):
        if field in new["metadata"]:
            meta[field] = new["metadata"][field]
    return {**old, "metadata": meta, "spec": changed}


def _resized(new: Sequence[Obj], old: Sequence[Obj]) -> Sequence[Obj]:
    """Return the old containers with new resources. If the names differ, return the new ones, which validation rejects."""
    if [c.get("name") for c in new] != [c.get("name") for c in old]:
        return new
    out = []
    for container, old_container in zip(new, old, strict=True):
        unchanged = {field: value for field, value in old_container.items() if field not in _RESIZED}
        out.append({**unchanged, **{field: container[field] for field in _RESIZED if field in container}})
    return out


def scheduling_gated_status(pod: Obj) -> Obj:
    """Return the initial conditions of a pod with scheduling gates; an empty status without gates."""
    if not (pod.get("spec") or {}).get("schedulingGates"):
        return {}
    condition = {
        "type": "PodScheduled",
        "status": "False",
        "lastProbeTime": None,
        "lastTransitionTime": pod["metadata"]["creationTimestamp"],
        "reason": "SchedulingGated",
        "message": "Scheduling is blocked due to non-empty scheduling gates",
    }
    return {"conditions": [condition]}


def keep_status_fields(pod: Obj, old: Obj) -> Obj:
    """Keep the qosClass and observedGeneration fields, which older kubelets leave out of a status."""
    status, old_status = pod.get("status") or {}, old.get("status") or {}
    changed = status
    for field in ("qosClass", "observedGeneration"):
        if field in old_status and not status.get(field):
            changed = {**changed, field: old_status[field]}
    for condition in status.get("conditions") or ():
        if not condition.get("observedGeneration"):
            conditions = _with_generations(status["conditions"], old_status.get("conditions") or ())
            if conditions != status["conditions"]:
                changed = {**changed, "conditions": conditions}
            break
    return pod if changed is status else {**pod, "status": changed}


def _with_generations(conditions: Sequence[Obj], old_conditions: Sequence[Obj]) -> list[Obj]:
    """Return the conditions, each with the observedGeneration of the old one of its type unless it has its own."""
    old_generations: dict[str | None, list[int]] = {}
    for condition in old_conditions:
        old_generations.setdefault(condition["type"], []).append(condition.get("observedGeneration") or 0)
    out = []
    for condition in conditions:
        of_type = old_generations.get(condition.get("type"))
        generation = of_type.pop(0) if of_type else 0
        if generation and not condition.get("observedGeneration"):
            condition = {**condition, "observedGeneration": generation}
        out.append(condition)
    return out


def apply_match_label_keys(pod: Obj) -> Obj:
    """Add the pod's labels for matchLabelKeys and mismatchLabelKeys to the selectors beside them."""
    spec, labels = pod.get("spec") or {}, pod["metadata"].get("labels") or {}
    out = spec
    if spec.get("affinity"):
        affinity = {name: _affinity(value, labels) for name, value in spec["affinity"].items()}
        if any(affinity[name] is not value for name, value in spec["affinity"].items()):
            out = {**out, "affinity": affinity}
    if spec.get("topologySpreadConstraints"):
        constraints = spec["topologySpreadConstraints"]
        updated = [_with_label_keys(constraint, labels) for constraint in constraints]
        if any(a is not b for a, b in zip(updated, constraints, strict=True)):
            out = {**out, "topologySpreadConstraints": updated}
    return pod if out is spec else {**pod, "spec": out}


def _affinity(affinity: Obj, labels: Mapping[str, str]) -> Obj:
    out = affinity
    if isinstance(affinity.get(_REQUIRED), list):
        terms = affinity[_REQUIRED]
        updated = [_with_label_keys(term, labels) for term in terms]
        if any(a is not b for a, b in zip(updated, terms, strict=True)):
            out = {**out, _REQUIRED: updated}
    weighted = [w for w in affinity.get(_PREFERRED) or () if _has_label_keys(w.get("podAffinityTerm") or {})]
    if weighted:
        out = {**out, _PREFERRED: [_weighted(w, labels) for w in affinity[_PREFERRED]]}
    return out


def _weighted(weighted: Obj, labels: Mapping[str, str]) -> Obj:
    return {**weighted, "podAffinityTerm": _with_label_keys(weighted.get("podAffinityTerm") or {}, labels)}


def _has_label_keys(term: Obj) -> bool:
    return bool(term.get("matchLabelKeys") or term.get("mismatchLabelKeys"))


def _with_label_keys(term: Obj, labels: Mapping[str, str]) -> Obj:
    """Return an affinity term or spread constraint with its label keys in the selector. Without a selector it stays as it is."""
    selector = term.get("labelSelector")
    if selector is None or not _has_label_keys(term):
        return term
    added = [
        {"key": key, "operator": operator, "values": [labels[key]]}
        for field, operator in (("matchLabelKeys", "In"), ("mismatchLabelKeys", "NotIn"))
        for key in term.get(field) or ()
        if key in labels
    ]
    if not added:
        return term
    expressions = [*(selector.get("matchExpressions") or ()), *added]
    return {**term, "labelSelector": {**selector, "matchExpressions": expressions}}


if TYPE_CHECKING:
    from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes


class PodStrategy(Strategy):
    def prepare_for_update(self, resource: APIResource, subresource: str, new: Obj, old: Obj) -> Obj:
        if subresource in SPEC_SUBRESOURCES:
            return prepare_subresource_update(subresource, new, old)
        return super().prepare_for_update(resource, subresource, new, old)

    def with_status(self, new: Obj, old: Obj) -> Obj:
        return keep_status_fields(super().with_status(new, old), old)

    def drop_disabled_fields(self, new: Obj, old: Obj | None) -> Obj:
        return drop_pod_fields(new, old, ("spec",))

    def complete(self, attributes: "AdmissionAttributes", obj: Obj, reader: Reader) -> Obj:
        """Set the initial status and the selectors of matchLabelKeys. Plugins may have changed resources and labels."""
        if attributes.old is not None:
            return obj
        status = {**obj["status"], **scheduling_gated_status(obj), "qosClass": qos_class(obj["spec"])}
        return {**apply_match_label_keys(obj), "status": status}

    def warnings(self, obj: Obj, old: Obj | None) -> list[str]:
        return [*name_warnings(obj, "the Pod's hostname"), *pod_warnings(obj)] if old is None else []

    def grace_seconds(self, obj: Obj, options: Options) -> int | None:
        """Return the requested grace period, else the pod's own; 0 if the pod is unscheduled or finished."""
        period = options.grace_seconds
        if period is None:
            period = obj["spec"].get("terminationGracePeriodSeconds", 0)
        if not obj["spec"].get("nodeName") or is_finished(obj):
            period = 0
        return 1 if period < 0 else int(period)
