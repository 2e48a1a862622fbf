"""Validation of workloads and PDBs (Kubernetes: pkg/apis/apps/validation, pkg/apis/policy/validation)."""

import math
from collections.abc import Callable, Sequence

from quorate.kube import Obj
from quorate.kube.names import dns1123_label_errors
from quorate.kube.selectors import matches
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.fields import Fields, Rules, UpdateRule, if_spec_is_new, semantic_equal
from quorate.simulator.apiserver.validation.formats import Errors, percent_errors
from quorate.simulator.apiserver.validation.internal_form import internal_struct
from quorate.simulator.apiserver.validation.pod import pod_template
from quorate.simulator.apiserver.validation.volumes import claim_spec

NO_MATCH = "`selector` does not match template `labels`"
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

# Selectors and templates.


def labels_match(spec: Fields) -> None:
    """Validate that the selector matches the template's labels; an absent selector matches nothing."""
    labels = spec.child("template").child("metadata").get("labels")
    if not matches(spec.get("selector"), labels):
        spec.invalid("template.metadata.labels", NO_MATCH, meta.internal_labels(labels))


def unchanged_selector(spec: Fields, old_spec: Obj) -> None:
    if not semantic_equal(spec.get("selector"), old_spec.get("selector")):
        spec.immutable("selector", meta.internal_selector(spec.get("selector")))


def _selector(spec: Fields, kind: str, invalid_detail: str) -> bool:
    """Validate a required selector and match the template's labels. Return whether Kubernetes proceeds to the template."""
    spec.require_set("selector")
    is_valid = meta.label_selector(spec)
    _not_empty_selector(spec, kind)
    if is_valid:
        labels_match(spec)
    else:
        spec.invalid("selector", invalid_detail, meta.internal_selector(spec["selector"]))
    return is_valid


def _not_empty_selector(spec: Fields, kind: str) -> None:
    if meta.internal_selector(spec.get("selector")) == {}:
        spec.invalid("selector", f"empty selector is invalid for {kind}", {})


def _restart_always(spec: Fields, kind: str) -> None:
    """Validate a template whose pods are replaced: restartPolicy Always, no activeDeadlineSeconds."""
    pod = spec.child("template").child("spec")
    pod.one_of("restartPolicy", ("Always",))
    pod.forbid("activeDeadlineSeconds", detail=f"activeDeadlineSeconds in {kind} is not Supported")


def _replica_template(spec: Fields) -> None:
    """Validate selector and template of a Deployment or ReplicaSet, whose messages each name the other kind too."""
    if _selector(spec, "deployment", "invalid label selector"):
        pod_template(spec)
        _restart_always(spec, "ReplicaSet")


def _fixed_selector(create: Callable[[Fields], None]) -> UpdateRule:
    def update(new: Fields, old: Obj) -> None:
        create(new)
        unchanged_selector(new.child("spec"), old["spec"])

    return if_spec_is_new(update)


# Numbers or percentages (ValidatePositiveIntOrPercent and IsNotMoreThan100Percent).


def _int_or_percent_errors(value: int | str) -> Errors:
    if isinstance(value, str):
        return percent_errors(value)
    return () if value >= 0 else ("must be greater than or equal to 0",)


def _above_100_percent_errors(value: int | str) -> Errors:
    is_above = isinstance(value, str) and not percent_errors(value) and int(value[:-1]) > 100
    return ("must not be greater than 100%",) if is_above else ()


def _is_zero(value: int | str) -> bool:
    """Whether the number or percentage is 0; invalid text counts as 0."""
    if isinstance(value, int):
        return value == 0
    return bool(percent_errors(value)) or int(value[:-1]) == 0


def _unsupported_strategy(strategy: Fields, supported: Sequence[str]) -> None:
    rolling = strategy.get("rollingUpdate")
    shown_rolling = rolling and internal_struct(rolling, maxUnavailable=0, maxSurge=0)
    strategy.not_supported("", supported, {"Type": strategy.text("type"), "RollingUpdate": shown_rolling})


# Counters of the status.


def _within_replicas(status: Fields, names: Sequence[str], shown_ready: str = "readyReplicas") -> None:
    """Validate that these counters do not exceed `replicas`, and that no more pods are available than ready."""
    replicas = status.get("replicas", 0)
    for name in names:
        if status.get(name, 0) > replicas:
            status.invalid(name, "cannot be greater than status.replicas", status.number(name))
    status.within(
        "availableReplicas", -math.inf, status.get("readyReplicas", 0), f"cannot be greater than {shown_ready}"
    )


def _collision_count(status: Fields, old: Obj) -> None:
    """Validate that collisionCount does not decrease: names are made from it."""
    count, old_count = status.get("collisionCount"), (old.get("status") or {}).get("collisionCount")
    if old_count is not None and (count is None or count < old_count):
        status.invalid("collisionCount", "cannot be decremented", count or 0)


# Deployment, ReplicaSet, ReplicationController.


def _deployment(obj: Fields) -> None:
    spec = obj.child("spec")
    spec.not_negative("replicas")
    _replica_template(spec)
    _deployment_strategy(spec.child("strategy"))
    spec.not_negative("minReadySeconds", "revisionHistoryLimit", "progressDeadlineSeconds")
    if spec.has("progressDeadlineSeconds") and spec["progressDeadlineSeconds"] <= spec.number("minReadySeconds"):
        spec.invalid("progressDeadlineSeconds", "must be greater than minReadySeconds")


def _deployment_strategy(strategy: Fields) -> None:
    if strategy.get("type") == "Recreate":
        strategy.forbid("rollingUpdate", detail="may not be specified when strategy `type` is 'Recreate'")
    elif strategy.get("type") != "RollingUpdate":
        _unsupported_strategy(strategy, ("Recreate", "RollingUpdate"))
    elif strategy.require_set("rollingUpdate", "this should be defaulted and never be nil"):
        rolling = strategy.child("rollingUpdate")
        rolling.check_number("maxUnavailable", _int_or_percent_errors)
        rolling.check_number("maxSurge", _int_or_percent_errors)
        if _is_zero(unavailable := rolling.number("maxUnavailable")) and _is_zero(rolling.number("maxSurge")):
            rolling.invalid("maxUnavailable", "may not be 0 when `maxSurge` is 0", unavailable)
        rolling.check_number("maxUnavailable", _above_100_percent_errors)


def _deployment_status(new: Fields, old: Obj) -> None:
    status, counters = new.child("status"), ("updatedReplicas", "readyReplicas", "availableReplicas")
    status.not_negative("observedGeneration", "replicas", *counters, "unavailableReplicas", "collisionCount")
    _within_replicas(status, counters)
    _collision_count(status, old)


def _replica_set(obj: Fields) -> None:
    spec = obj.child("spec")
    spec.not_negative("replicas", "minReadySeconds")
    _replica_template(spec)


def _replica_set_status(new: Fields, old: Obj) -> None:
    status, counters = new.child("status"), ("fullyLabeledReplicas", "readyReplicas", "availableReplicas")
    status.not_negative("replicas", *counters, "observedGeneration")
    _within_replicas(status, counters)


def _replication_controller(obj: Fields) -> None:
    """Kubernetes: core/validation, ValidateReplicationControllerSpec."""
    spec = obj.child("spec")
    spec.not_negative("minReadySeconds")
    spec.require("selector")
    spec.not_negative("replicas")
    if not spec.require_set("template"):
        return
    labels = spec.child("template").child("metadata").child("labels")
    if any(labels.get(key) != value for key, value in spec.child("selector").items()):
        labels.invalid("", NO_MATCH, meta.internal_labels(labels))
    pod_template(spec)
    _restart_always(spec, "ReplicationController")


# DaemonSet.


def _daemon_set(obj: Fields) -> None:
    spec = obj.child("spec")
    if meta.label_selector(spec):
        labels_match(spec)
    _not_empty_selector(spec, "daemonset")
    pod_template(spec)
    _restart_always(spec, "DaemonSet")
    spec.not_negative("minReadySeconds")
    strategy = spec.child("updateStrategy")
    if strategy.get("type") not in ("RollingUpdate", "OnDelete"):
        _unsupported_strategy(strategy, ("RollingUpdate", "OnDelete"))
    elif strategy["type"] == "RollingUpdate" and strategy.require_set("rollingUpdate"):
        _daemon_set_rolling_update(strategy.child("rollingUpdate"))
    spec.not_negative("revisionHistoryLimit")


def _daemon_set_rolling_update(rolling: Fields) -> None:
    for rule in (_int_or_percent_errors, _above_100_percent_errors):
        rolling.check_number("maxUnavailable", rule)
        rolling.check_number("maxSurge", rule)
    zeros = [_is_zero(rolling.number(name)) for name in ("maxUnavailable", "maxSurge")]
    if not any(zeros):
        rolling.invalid("maxSurge", "may not be set when maxUnavailable is non-zero")
    elif all(zeros):
        rolling.required("maxUnavailable", "cannot be 0 when maxSurge is 0")


def _daemon_set_update(new: Fields, old: Obj) -> None:
    unchanged_selector(new.child("spec"), old["spec"])
    _daemon_set(new)


def _daemon_set_status(new: Fields, old: Obj) -> None:
    status = new.child("status")
    status.not_negative("currentNumberScheduled", "numberMisscheduled", "desiredNumberScheduled", "numberReady")
    status.not_negative("observedGeneration", "updatedNumberScheduled", "numberAvailable", "numberUnavailable")
    status.not_negative("collisionCount")
    _collision_count(status, old)


# StatefulSet and ControllerRevision.


def _stateful_set(obj: Fields, is_new: bool = True) -> None:
    """Validate a StatefulSet. Immutable fields are validated only in a new one, so that invalid old values can stay."""
    spec = obj.child("spec")
    if spec.require("podManagementPolicy") and spec["podManagementPolicy"] not in ("OrderedReady", "Parallel"):
        spec.invalid("podManagementPolicy", "must be 'OrderedReady' or 'Parallel'")
    _stateful_set_strategy(spec.child("updateStrategy"))
    if spec.has("persistentVolumeClaimRetentionPolicy"):
        for name in ("whenDeleted", "whenScaled"):
            spec.child("persistentVolumeClaimRetentionPolicy").one_of(name, ("Retain", "Delete"))
    if is_new:
        for claim in spec.each("volumeClaimTemplates"):
            claim_spec(claim)
    spec.not_negative("replicas", "minReadySeconds")
    spec.child("ordinals").not_negative("start")
    if is_new:
        spec.check_unless_empty("serviceName", dns1123_label_errors)
    if _selector(spec, "statefulset", ""):
        pod_template(spec, _completed_template(spec))
    _restart_always(spec, "StatefulSet")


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


def _stateful_set_strategy(strategy: Fields) -> None:
    kind, rolling = strategy.text("type"), strategy.child("rollingUpdate")
    shown = internal_struct(rolling, partition=0, maxUnavailable=None) if strategy.has("rollingUpdate") else None
    if not kind:
        strategy.required("")
    elif kind == "OnDelete":
        if shown:
            rolling.invalid("", "only allowed for updateStrategy 'RollingUpdate'", shown)
    elif kind != "RollingUpdate":
        strategy.invalid("", "must be 'RollingUpdate' or 'OnDelete'", {"Type": kind, "RollingUpdate": shown})
    else:
        rolling.not_negative("partition")
        rolling.check_if_set("maxUnavailable", _int_or_percent_errors)
        if rolling.has("maxUnavailable") and _is_zero(rolling["maxUnavailable"]):
            rolling.invalid("maxUnavailable", "cannot be 0")
        rolling.check_if_set("maxUnavailable", _above_100_percent_errors)


def _stateful_set_update(new: Fields, old: Obj) -> None:
    _stateful_set(new, is_new=False)
    fixed, old_fixed = ({k: v for k, v in obj["spec"].items() if k not in MUTABLE_FIELDS} for obj in (new, old))
    if not semantic_equal(fixed, old_fixed):
        new.forbidden("spec", _IMMUTABLE)


def _stateful_set_status(new: Fields, old: Obj) -> None:
    status, counters = new.child("status"), ("readyReplicas", "currentReplicas", "updatedReplicas", "availableReplicas")
    status.not_negative("replicas", *counters, "observedGeneration", "collisionCount")
    _within_replicas(status, counters, "status.readyReplicas")
    _collision_count(status, old)


def _revision(obj: Fields) -> None:
    obj.require_set("data", "data is mandatory")
    obj.not_negative("revision")


def _revision_update(new: Fields, old: Obj) -> None:
    _revision(new)
    new.unchanged(old, "data")


# PodDisruptionBudget. The spec is mutable since 1.15.


def _budget(obj: Fields) -> None:
    spec = obj.child("spec")
    if spec.has("minAvailable") and spec.has("maxUnavailable"):
        shown = internal_struct(
            spec, minAvailable=None, selector=None, maxUnavailable=None, unhealthyPodEvictionPolicy=None
        )
        shown["Selector"] = meta.internal_selector(spec.get("selector"))
        spec.invalid("", "minAvailable and maxUnavailable cannot be both set", shown)
    for bound in ("minAvailable", "maxUnavailable"):
        spec.check_if_set(bound, _int_or_percent_errors)
        spec.check_if_set(bound, _above_100_percent_errors)
    meta.label_selector(spec)
    spec.one_of_if_set("unhealthyPodEvictionPolicy", ("AlwaysAllow", "IfHealthyBudget"))


def _budget_status(new: Fields, old: Obj) -> None:
    new.child("status").not_negative("disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods")


RULES = {
    "deployments.apps": Rules(_deployment, _fixed_selector(_deployment), _deployment_status),
    "replicasets.apps": Rules(_replica_set, _fixed_selector(_replica_set), _replica_set_status),
    "replicationcontrollers": Rules(
        _replication_controller, if_spec_is_new(lambda new, _: _replication_controller(new)), _replica_set_status
    ),
    "daemonsets.apps": Rules(_daemon_set, if_spec_is_new(_daemon_set_update), _daemon_set_status),
    "statefulsets.apps": Rules(_stateful_set, if_spec_is_new(_stateful_set_update), _stateful_set_status),
    "controllerrevisions.apps": Rules(_revision, _revision_update),
    "poddisruptionbudgets.policy": Rules(_budget, if_spec_is_new(lambda new, _: _budget(new)), _budget_status),
}
