"""Validation of the API groups with one small kind: Lease, PriorityClass, RuntimeClass and APIService."""

from base64 import b64decode

from quorate.kube import Obj
from quorate.kube.names import dns1035_label_errors, dns1123_label_errors, dns1123_subdomain_errors
from quorate.kube.pod import HIGHEST_USER_DEFINABLE_PRIORITY, SYSTEM_PREFIX, system_classes
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.fields import Fields, Rules
from quorate.simulator.apiserver.validation.formats import service_port_errors
from quorate.simulator.apiserver.validation.placement import tolerations
from quorate.simulator.apiserver.validation.resources import requirements

MAX_PRIORITY = {"groupPriorityMinimum": 20_000, "versionPriority": 1_000}


def _lease(obj: Fields) -> None:
    """Kubernetes: coordination/validation, ValidateLeaseSpec."""
    spec = obj.child("spec")
    if spec.has("leaseDurationSeconds"):
        spec.positive("leaseDurationSeconds", "must be greater than 0")
    spec.not_negative("leaseTransitions")
    if "/" not in spec.text("strategy"):
        spec.one_of_if_set("strategy", ("OldestEmulationVersion",))
    if spec.get("preferredHolder"):
        spec.require_set("strategy", "must be set when `preferredHolder` is set")


def _priority_class(obj: Fields) -> None:
    """Kubernetes: pkg/apis/scheduling/validation."""
    name, value = obj["metadata"].get("name") or "", obj.number("value")
    if name.startswith(SYSTEM_PREFIX):
        if detail := _not_a_system_class(obj, name, value):
            message = "priority class names with 'system-' prefix are reserved for system use only"
            obj.forbidden("metadata.name", f"{message}. error: {detail}")
    elif value > HIGHEST_USER_DEFINABLE_PRIORITY:
        obj.forbidden("value", f"maximum allowed value of a user defined priority is {HIGHEST_USER_DEFINABLE_PRIORITY}")
    obj.one_of_if_set("preemptionPolicy", ("Never", "PreemptLowerPriority"))


def _not_a_system_class(obj: Obj, name: str, value: int) -> str:
    for known in system_classes():
        if known["metadata"]["name"] == name:
            if known["value"] != value:
                return f"value of {name} PriorityClass must be {known['value']}"
            if obj.get("globalDefault"):
                return f"globalDefault of {name} PriorityClass must be false"
            return ""
    return f"{name} is not a known system priority class"


def _priority_class_update(new: Fields, old: Obj) -> None:
    if new.changed(old, "value"):
        new.forbidden("value", "may not be changed in an update.")
    new.unchanged(old, "preemptionPolicy")


def _runtime_class(obj: Fields) -> None:
    """Kubernetes: pkg/apis/node/validation."""
    obj.check("handler", dns1123_label_errors)
    requirements(obj.child("overhead", {"limits": obj.child("overhead").get("podFixed")}))
    scheduling = obj.child("scheduling")
    meta.labels(scheduling, "nodeSelector")
    tolerations(scheduling)


def _runtime_class_update(new: Fields, old: Obj) -> None:
    if new.changed(old, "handler"):
        new.immutable("handler", new.text("handler"))


def _api_service(obj: Fields) -> None:
    """kube-aggregator: pkg/apis/apiregistration/validation."""
    spec, metadata = obj.child("spec"), obj.child("metadata")
    expected_name = f"{spec.text('version')}.{spec.text('group')}"
    if metadata.text("name") not in ("", expected_name):
        metadata.invalid("name", f'must be `spec.version+"."+spec.group`: "{expected_name}"')
    if spec.get("version") != "v1":
        spec.require("group", detail="only v1 may have an empty group and it better be legacy kube")
    spec.check_unless_empty("group", dns1123_subdomain_errors)
    spec.check("version", dns1035_label_errors)
    for name, maximum in MAX_PRIORITY.items():
        spec.within(name, 1, maximum, f"must be positive and less than {maximum}")
    bundle, insecure = spec.text("caBundle"), spec.get("insecureSkipTLSVerify")
    if spec.has("service"):
        service = spec.child("service")
        service.require("namespace", "name")
        service.check_number("port", service_port_errors)
        if insecure and bundle:
            spec.invalid("insecureSkipTLSVerify", "may not be true if caBundle is present")
        return
    if bundle:
        spec.invalid("caBundle", "local APIServices may not have a caBundle", f"{len(b64decode(bundle))} bytes")
    if insecure:
        spec.invalid("insecureSkipTLSVerify", "local APIServices may not have insecureSkipTLSVerify")


def _api_service_status(new: Fields, old: Obj) -> None:
    for condition in new.child("status").each("conditions"):
        condition.one_of("status", ("True", "False", "Unknown"))


RULES = {
    "leases.coordination.k8s.io": Rules(_lease),
    "priorityclasses.scheduling.k8s.io": Rules(_priority_class, _priority_class_update),
    "runtimeclasses.node.k8s.io": Rules(_runtime_class, _runtime_class_update),
    "apiservices.apiregistration.k8s.io": Rules(_api_service, status=_api_service_status),
}
