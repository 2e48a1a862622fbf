"""Validation of StatefulSet (apps/validation, ValidateStatefulSetSpec)."""

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors
from quorate.simulator.apiserver.validation.claim_specs import claim_spec
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    each_invalid,
    forbidden,
    invalid,
    not_negative,
    not_supported,
    required,
)
from quorate.simulator.apiserver.validation.pod import semantic_equal
from quorate.simulator.apiserver.validation.pod_spec import pod_template
from quorate.simulator.apiserver.validation.selectors import compiles, internal_selector
from quorate.simulator.apiserver.validation.workloads import (
    at_most_100_percent,
    has_plausible_counts,
    int_or_percent,
    is_zero,
    labels_match,
    not_decremented,
    not_greater,
    not_negative_counts,
    restart_always,
    selector,
)

RESOURCE = "statefulsets.apps"
RETENTION = ["Retain", "Delete"]
MUTABLE_FIELDS = (
    "replicas",
    "ordinals",
    "template",
    "updateStrategy",
    "revisionHistoryLimit",
    "persistentVolumeClaimRetentionPolicy",
    "minReadySeconds",
)
_IMMUTABLE = (
    "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', "
    "'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden"
)
_STATUS = ("replicas", "readyReplicas", "currentReplicas", "updatedReplicas", "availableReplicas")


def validate(obj: Obj) -> list[FieldError]:
    return _spec(obj.get("spec") or {})


def validate_update(new: Obj, old: Obj) -> list[FieldError]:
    spec, old_spec = new["spec"], old["spec"]
    if spec is old_spec:
        return []
    errors = _spec(spec, old_spec)
    fixed, old_fixed = ({k: v for k, v in s.items() if k not in MUTABLE_FIELDS} for s in (spec, old_spec))
    if not semantic_equal(fixed, old_fixed):
        errors.append(forbidden("spec", _IMMUTABLE))
    return errors


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    status = new.get("status") or {}
    if has_plausible_counts(status):
        return not_decremented(new, old)
    errors = not_negative_counts(status, *_STATUS, "observedGeneration", "collisionCount")
    errors += not_greater(status, "replicas", "status.replicas", *_STATUS[1:])
    errors += not_greater(status, "readyReplicas", "status.readyReplicas", "availableReplicas")
    return errors + not_decremented(new, old)


def _spec(spec: Obj, old: Obj | None = None) -> list[FieldError]:
    errors: list[FieldError] = []
    policy = spec.get("podManagementPolicy", "")
    if not policy:
        errors.append(required("spec.podManagementPolicy"))
    elif policy not in ("OrderedReady", "Parallel"):
        errors.append(invalid("spec.podManagementPolicy", policy, "must be 'OrderedReady' or 'Parallel'"))
    errors += _strategy(spec.get("updateStrategy") or {})
    errors += _retention(spec.get("persistentVolumeClaimRetentionPolicy"))
    if old is None:
        for i, claim in enumerate(spec.get("volumeClaimTemplates") or ()):
            errors += claim_spec(claim.get("spec") or {}, f"spec.volumeClaimTemplates[{i}].spec")
    errors += not_negative("spec.replicas", spec.get("replicas"))
    errors += not_negative("spec.minReadySeconds", spec.get("minReadySeconds"))
    errors += not_negative("spec.ordinals.start", (spec.get("ordinals") or {}).get("start"))
    name = spec.get("serviceName")
    if old is None and name:  # immutable, so an invalid old one stays
        errors += each_invalid("spec.serviceName", name, dns1123_label_errors(name))
    errors += selector(spec, "statefulset")
    if compiles(spec.get("selector")):
        errors += labels_match(spec)
        errors += pod_template("spec.template", _completed_template(spec))
    else:
        errors.append(invalid("spec.selector", internal_selector(spec.get("selector")), ""))
    return errors + restart_always(spec, "StatefulSet")


def _completed_template(spec: Obj) -> Obj:
    """Return the pod template as the controller completes it: with the volumes of volumeClaimTemplates before its own."""
    template: Obj = spec.get("template") or {}
    names = dict.fromkeys(
        (claim.get("metadata") or {}).get("name", "") for claim in spec.get("volumeClaimTemplates") or ()
    )
    pods = {k: v for k, v in (template.get("spec") or {}).items() if k not in ("hostname", "subdomain")}
    if names:
        added = [{"name": name, "persistentVolumeClaim": {"claimName": name}} for name in names]
        pods["volumes"] = [*added, *(volume for volume in pods.get("volumes") or () if volume.get("name") not in names)]
    return {**template, "spec": pods}


def _retention(policy: Obj | None) -> list[FieldError]:
    return [
        not_supported(f"spec.persistentVolumeClaimRetentionPolicy.{field}", policy.get(field, ""), RETENTION)
        for field in ("whenDeleted", "whenScaled")
        if policy is not None and policy.get(field, "") not in RETENTION
    ]


def _strategy(strategy: Obj) -> list[FieldError]:
    kind, rolling = strategy.get("type", ""), strategy.get("rollingUpdate")
    field = "spec.updateStrategy.rollingUpdate"
    if not kind:
        return [required("spec.updateStrategy")]
    if kind == "OnDelete":
        if rolling is None:
            return []
        return [invalid(field, _internal_rolling_update(rolling), "only allowed for updateStrategy 'RollingUpdate'")]
    if kind != "RollingUpdate":
        value = {"Type": kind, "RollingUpdate": None if rolling is None else _internal_rolling_update(rolling)}
        return [invalid("spec.updateStrategy", value, "must be 'RollingUpdate' or 'OnDelete'")]
    if rolling is None:
        return []
    errors = not_negative(f"{field}.partition", rolling.get("partition"))
    maximum = rolling.get("maxUnavailable")
    if maximum is not None:
        errors += int_or_percent(f"{field}.maxUnavailable", maximum)
        if is_zero(maximum):
            errors.append(invalid(f"{field}.maxUnavailable", maximum, "cannot be 0"))
        errors += at_most_100_percent(f"{field}.maxUnavailable", maximum)
    return errors


def _internal_rolling_update(rolling: Obj) -> Obj:
    return {"Partition": rolling.get("partition", 0), "MaxUnavailable": rolling.get("maxUnavailable")}
