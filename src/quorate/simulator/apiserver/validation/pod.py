"""Validation of Pod (core/validation, ValidatePodCreate and its siblings)."""

from collections.abc import Sequence
from ipaddress import ip_address
from typing import Any

from quorate.kube import Obj
from quorate.kube.caches import skipping_valid
from quorate.kube.names import dns1123_subdomain_errors, qualified_name_errors
from quorate.kube.pod import qos_class
from quorate.simulator.apiserver.disabled_fields import copy_field
from quorate.simulator.apiserver.validation.containers import image_whitespace
from quorate.simulator.apiserver.validation.errors import (
    MAX_INT32,
    FieldError,
    between,
    diff_text,
    duplicate,
    each_invalid,
    forbidden,
    immutable,
    invalid,
    ip_errors,
    required,
)
from quorate.simulator.apiserver.validation.placement import REQUIRED, tolerations
from quorate.simulator.apiserver.validation.pod_spec import pod_spec
from quorate.simulator.apiserver.validation.security import (
    MIRROR,
    annotation_changes,
    matching_profiles,
    pod_annotations,
)

# Validation of Pod updates (core/validation, ValidatePodUpdate).

MUTABLE_FIELDS = (
    "`spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only "
    "additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was "
    "previously negative)"
)
_TERMS = f"spec.affinity.nodeAffinity.{REQUIRED}.nodeSelectorTerms"


def spec_changes(new: Obj, old: Obj) -> list[FieldError]:
    """Validate the change from the old to the new spec. `pod_spec` validates the new one itself."""
    errors: list[FieldError] = []
    for field in ("containers", "initContainers"):
        containers, old_containers = new.get(field) or (), old.get(field) or ()
        if len(containers) != len(old_containers):
            return [*errors, forbidden(f"spec.{field}", "pod updates may not add or remove containers")]
        errors += _images(f"spec.{field}", containers)
    deadline, old_deadline = new.get("activeDeadlineSeconds"), old.get("activeDeadlineSeconds")
    field = "spec.activeDeadlineSeconds"
    if deadline is not None:
        if not 0 <= deadline <= MAX_INT32:
            return [*errors, invalid(field, deadline, between(0, MAX_INT32))]
        if old_deadline is not None and old_deadline < deadline:
            return [*errors, invalid(field, deadline, "must be less than or equal to previous value")]
    elif old_deadline is not None:
        errors.append(invalid(field, None, "must not update from a positive integer to nil value"))
    errors += _tolerations(new.get("tolerations") or (), old.get("tolerations") or ())
    errors += _gates(new.get("schedulingGates") or (), old.get("schedulingGates") or ())
    if semantic_equal(new, old):
        return errors
    allowed = _without_allowed_changes(new, old)
    if old.get("schedulingGates"):
        errors += _gated_changes(allowed, old)
        allowed = _without_gated_changes(allowed, old)
    if not semantic_equal(allowed, old):
        detail = f"pod updates may not change fields other than {MUTABLE_FIELDS}\n{diff_text(old, allowed)}"
        errors.append(forbidden("spec", detail))
    return errors


def semantic_equal(a: Any, b: Any) -> bool:
    """Whether two values are semantically equal: empty lists and maps equal absent ones (Kubernetes: equality.Semantic)."""
    return a is b or a == b or _without_empty(a) == _without_empty(b)


def _without_empty(value: Any) -> Any:
    if isinstance(value, dict):
        fields = {k: _without_empty(v) for k, v in value.items()}
        return {k: v for k, v in fields.items() if v is not None and v != []}
    return [_without_empty(item) for item in value] if isinstance(value, list) else value


def _images(field: str, containers: Sequence[Obj]) -> list[FieldError]:
    errors: list[FieldError] = []
    for i, container in enumerate(containers):
        image = container.get("image", "")
        if not image:
            errors.append(required(f"{field}[{i}].image"))
        if image != image.strip():
            errors.append(invalid(f"{field}[{i}].image", image, "must not have leading or trailing whitespace"))
    return errors


def _tolerations(new: Sequence[Obj], old: Sequence[Obj]) -> list[FieldError]:
    if new == old:
        return []

    def timeless(toleration: Obj) -> Obj:
        return {k: v for k, v in toleration.items() if k != "tolerationSeconds"}

    timeless_new = [timeless(toleration) for toleration in new]
    if any(timeless(toleration) not in timeless_new for toleration in old):
        detail = "existing toleration can not be modified except its tolerationSeconds"
        return [forbidden("spec.tolerations", detail)]
    return tolerations("spec.tolerations", new)


def _gates(new: Sequence[Obj], old: Sequence[Obj]) -> list[FieldError]:
    old_names = {gate.get("name") for gate in old}
    return [
        forbidden(
            f"spec.schedulingGates[{i}].name",
            f"only deletion is allowed, but found new scheduling gate '{gate.get('name', '')}'",
        )
        for i, gate in enumerate(new)
        if gate.get("name") not in old_names
    ]


def _without_allowed_changes(new: Obj, old: Obj) -> Obj:
    """Return the new spec with the old values of all mutable fields."""
    out = {**new}
    for field in ("containers", "initContainers"):
        if out.get(field):
            pairs = zip(out[field], old[field], strict=True)
            out[field] = [{**container, "image": old_container.get("image", "")} for container, old_container in pairs]
    for field in ("activeDeadlineSeconds", "schedulingGates", "tolerations"):
        copy_field(out, field, old)
    if (old.get("terminationGracePeriodSeconds") or 0) < 0 and new.get("terminationGracePeriodSeconds") == 1:
        copy_field(out, "terminationGracePeriodSeconds", old)
    return out


def _gated_changes(new: Obj, old: Obj) -> list[FieldError]:
    """Validate node selector and node affinity of a pod with scheduling gates: they may only become narrower."""
    errors: list[FieldError] = []
    selector, old_selector = new.get("nodeSelector") or {}, old.get("nodeSelector") or {}
    if any(selector.get(key) != value for key, value in old_selector.items()):
        detail = "only additions to spec.nodeSelector are allowed (no mutations or deletions)"
        errors.append(invalid("spec.nodeSelector", dict(sorted(selector.items())) or None, detail))
    old_terms, terms = _terms(old), _terms(new)
    if not old_terms:
        return errors
    if len(old_terms) != len(terms):
        detail = "no additions/deletions to non-empty NodeSelectorTerms list are allowed"
        return [*errors, invalid(_TERMS, [_internal_term(term) for term in terms] or None, detail)]
    for i, (term, old_term) in enumerate(zip(terms, old_terms, strict=True)):
        if not _is_narrower(term, old_term):
            detail = "only additions are allowed (no mutations or deletions)"
            errors.append(invalid(f"{_TERMS}[{i}]", _internal_term(term), detail))
    return errors


def _terms(spec: Obj) -> list[Obj]:
    nodes = (spec.get("affinity") or {}).get("nodeAffinity") or {}
    return (nodes.get(REQUIRED) or {}).get("nodeSelectorTerms") or []


def _is_narrower(term: Obj, old_term: Obj) -> bool:
    empty = not old_term.get("matchExpressions") and not old_term.get("matchFields")
    if empty and (term.get("matchExpressions") or term.get("matchFields")):
        return False
    for field in ("matchExpressions", "matchFields"):
        old_expressions = old_term.get(field) or []
        if (term.get(field) or [])[: len(old_expressions)] != old_expressions:
            return False
    return True


def _internal_term(term: Obj) -> Obj:
    def expressions(field: str) -> list[Obj] | None:
        terms = term.get(field)
        return terms and [
            {"Key": e.get("key", ""), "Operator": e.get("operator", ""), "Values": e.get("values")} for e in terms
        ]

    return {"MatchExpressions": expressions("matchExpressions"), "MatchFields": expressions("matchFields")}


def _without_gated_changes(new: Obj, old: Obj) -> Obj:
    """Return the new spec with the old node selector and node affinity, which a gated pod may narrow."""
    out = {**new}
    copy_field(out, "nodeSelector", old)
    affinity, old_affinity = {**(new.get("affinity") or {})}, (old.get("affinity") or {}).get("nodeAffinity")
    affinity.pop("nodeAffinity", None)
    if old_affinity is not None:
        affinity["nodeAffinity"] = old_affinity
    out.pop("affinity", None)
    if affinity or old.get("affinity") is not None:
        out["affinity"] = affinity
    return out


def ephemeral_changes(new: Obj, old: Obj) -> list[FieldError]:
    """Validate a write to the ephemeralcontainers subresource: containers may be added, never changed or removed."""
    if MIRROR in (old["metadata"].get("annotations") or {}):
        return [forbidden("", "static pods do not support ephemeral containers")]
    field = "spec.ephemeralContainers"
    new_containers = {container.get("name"): container for container in new["spec"].get("ephemeralContainers") or ()}
    errors: list[FieldError] = []
    for container in old["spec"].get("ephemeralContainers") or ():
        name = container.get("name", "")
        new_container = new_containers.get(name)
        if new_container is None:
            errors.append(forbidden(field, f'existing ephemeral containers "{name}" may not be removed\n'))
        elif not semantic_equal(new_container, container):
            detail = f'existing ephemeral containers "{name}" may not be changed\n{diff_text(container, new_container)}'
            errors.append(forbidden(field, detail))
    return errors


# Writes to a Pod's resize subresource: cpu and memory in place (core/validation, ValidatePodResize).

_RESIZABLE = ("cpu", "memory")


def resize_changes(new: Obj, old: Obj) -> list[FieldError]:
    if MIRROR in (old["metadata"].get("annotations") or {}):
        return [forbidden("", "static pods cannot be resized")]
    if (old["spec"].get("os") or {}).get("name") == "windows":
        return [forbidden("", "windows pods cannot be resized")]
    errors: list[FieldError] = []
    if qos_class(new["spec"]) != qos_class(old["spec"]):
        qos = (old.get("status") or {}).get("qosClass", "")
        errors.append(invalid("spec", qos, "Pod QOS Class may not change as a result of resizing"))
    for field in ("initContainers", "containers"):
        containers, old_containers = new["spec"].get(field) or (), old["spec"].get(field) or ()
        if len(containers) != len(old_containers):
            return [*errors, forbidden("spec", "only cpu and memory resources are mutable")]
        for i, (container, old_container) in enumerate(zip(containers, old_containers, strict=True)):
            errors += _container(f"spec.{field}[{i}].resources", field, container, old_container)
    return errors


def _container(field: str, kind: str, new: Obj, old: Obj) -> list[FieldError]:
    sidecar = kind == "initContainers"
    if sidecar and old.get("restartPolicy") != "Always":
        detail = "resources for non-sidecar init containers are immutable"
        return [] if semantic_equal(new, old) else [forbidden("spec", detail)]
    errors: list[FieldError] = []
    resources, old_resources = new.get("resources") or {}, old.get("resources") or {}
    for part in ("requests", "limits"):
        amounts, old_amounts = resources.get(part) or {}, old_resources.get(part) or {}
        removed = [name for name in _RESIZABLE if name in old_amounts and name not in amounts]
        if removed:
            errors.append(forbidden(f"{field}.{part}", f"resource {part} cannot be removed"))
    allowed = {**new, "resources": _without(resources), "resizePolicy": old.get("resizePolicy")}
    if not semantic_equal(allowed, {**old, "resources": _without(old_resources)}):
        which = " for sidecar containers" if sidecar else ""
        errors.append(forbidden("spec", f"only cpu and memory resources{which} are mutable"))
    return errors


def _without(resources: Obj) -> Obj:
    return {
        part: {name: amount for name, amount in amounts.items() if name not in _RESIZABLE} or None
        if isinstance(amounts, dict)
        else amounts
        for part, amounts in resources.items()
    }


# Validation of updates of a Pod's status (core/validation, ValidatePodStatusUpdate).

_STATUSES = ("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses")
_CONDITIONS = frozenset({"PodScheduled", "PodReadyToStartContainers", "Initialized", "ContainersReady", "Ready"})
"""The conditions of every pod, whose names are valid."""


def status_changes(new: Obj, old: Obj) -> list[FieldError]:
    status, old_status = new.get("status") or {}, old.get("status") or {}
    errors: list[FieldError] = []
    for i, condition in enumerate(status.get("conditions") or ()):
        kind = condition.get("type", "")
        if kind not in _CONDITIONS:
            errors += each_invalid(f"metadata.conditions[{i}].Type", kind, qualified_name_errors(kind))
    if new["spec"] is not old["spec"] and (new["spec"].get("nodeName") or "") != (old["spec"].get("nodeName") or ""):
        errors.append(forbidden("status.nodeName", "may not be changed directly"))
    nominated = status.get("nominatedNodeName")
    if nominated and nominated != old_status.get("nominatedNodeName"):
        errors += each_invalid("status.nominatedNodeName", nominated, dns1123_subdomain_errors(nominated))
    qos = status.get("qosClass")
    if qos and qos != old_status.get("qosClass"):
        errors.append(immutable("status.qosClass", qos))
    for field in _STATUSES:
        if old_status.get(field):
            errors += _transitions(field, status.get(field) or (), old_status[field], old["spec"])
    if status.get("podIPs"):
        errors += _ips("status.podIPs", status["podIPs"])
    if status.get("hostIPs"):
        first = status["hostIPs"][0].get("ip", "")
        if status.get("hostIP", "") != first:
            errors.append(invalid("status.hostIPs[0].ip", first, "must be equal to `hostIP`"))
        errors += _ips("status.hostIPs", status["hostIPs"])
    return errors


def _transitions(field: str, new: Sequence[Obj], old: Sequence[Obj], spec: Obj) -> list[FieldError]:
    """Validate that a terminated container that does not restart stays terminated."""
    policy = "Never" if field == "ephemeralContainerStatuses" else spec.get("restartPolicy")
    if policy == "Always":
        return []
    restart_policies: dict[str | None, str | None] = {}
    for containers in ("containers", "initContainers"):
        restart_policies |= {c.get("name"): c.get("restartPolicy") for c in spec.get(containers) or ()}
    errors: list[FieldError] = []
    for i, status in enumerate(old):
        terminated = (status.get("state") or {}).get("terminated")
        if (
            not terminated
            or (terminated.get("exitCode") and policy == "OnFailure")
            or restart_policies.get(status.get("name")) is not None
        ):
            continue
        for new_status in new:
            if new_status.get("name") == status.get("name") and not (new_status.get("state") or {}).get("terminated"):
                errors.append(
                    forbidden(f"status.{field}[{i}].state", "may not be transitioned to non-terminated state")
                )
    return errors


def _ips(field: str, pod_ips: Sequence[Obj]) -> list[FieldError]:
    if len(pod_ips) == 1 and not ip_errors(pod_ips[0].get("ip", "")):
        return []
    errors: list[FieldError] = []
    texts = [entry.get("ip", "") for entry in pod_ips]
    for i, text in enumerate(texts):
        messages = ip_errors(text)
        if messages:
            errors += each_invalid(f"{field}[{i}]", text, messages)
    if len(texts) > 1 and not errors:
        families = {ip_address(text).version for text in texts}
        if len(families) < len(texts):
            shown = [{"IP": text} for text in texts]
            errors.append(invalid(field, shown, "may specify no more than one IP for each IP family"))
        errors += [duplicate(f"{field}[{i}]", {"IP": t}) for i, t in enumerate(texts) if t in texts[:i]]
    return errors


RESOURCE = "pods"
_ANNOTATIONS = "metadata.annotations"


def validate(obj: Obj) -> list[FieldError]:
    annotations, spec = obj["metadata"].get("annotations"), obj.get("spec") or {}
    errors = _full_validation(obj)
    if spec.get("ephemeralContainers"):
        errors.append(forbidden("spec.ephemeralContainers", "cannot be set on create"))
    if spec.get("nodeName") and spec.get("schedulingGates"):
        errors.append(forbidden("spec.nodeName", "cannot be set until all schedulingGates have been cleared"))
    return errors + matching_profiles("spec", annotations, spec)


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    errors = _full_validation(new) if new["spec"] is not old["spec"] else []
    errors += _annotations(new, old)
    if new["spec"] is not old["spec"]:
        errors += spec_changes(new["spec"], old["spec"])
    return errors


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    return _annotations(new, old) + status_changes(new, old)


def validate_ephemeralcontainers_update(new: Obj, old: Obj) -> list[FieldError]:
    return _full_validation(new) + _annotations(new, old) + ephemeral_changes(new, old)


def validate_resize_update(new: Obj, old: Obj) -> list[FieldError]:
    return _full_validation(new) + resize_changes(new, old)


def _annotations(new: Obj, old: Obj) -> list[FieldError]:
    annotations, old_annotations = new["metadata"].get("annotations"), old["metadata"].get("annotations")
    if annotations == old_annotations:
        return []
    return annotation_changes(annotations, old_annotations) + pod_annotations(
        _ANNOTATIONS, annotations, new.get("spec") or {}
    )


def _full_validation(obj: Obj) -> list[FieldError]:
    """Validate a Pod, new or updated."""
    spec = obj.get("spec") or {}
    errors = pod_annotations(_ANNOTATIONS, obj["metadata"].get("annotations"), spec)
    return errors + _spec(spec, obj["metadata"].get("name") or "")


@skipping_valid
def _spec(spec: Obj, name: str) -> list[FieldError]:
    errors = pod_spec("spec", spec, name, in_pod=True)
    if not spec.get("serviceAccountName"):
        errors += _tokens(spec)
    for field in ("containers", "initContainers"):
        for i, container in enumerate(spec.get(field) or ()):
            errors += image_whitespace(f"spec.{field}[{i}]", container)
    return errors


def _tokens(spec: Obj) -> list[FieldError]:
    """Forbid service account tokens for a pod without a service account."""
    return [
        forbidden(
            f"spec.volumes[{i}].projected.sources[{j}].serviceAccountToken",
            "must not be specified when serviceAccountName is not set",
        )
        for i, volume in enumerate(spec.get("volumes") or ())
        for j, source in enumerate((volume.get("projected") or {}).get("sources") or ())
        if "serviceAccountToken" in source
    ]
