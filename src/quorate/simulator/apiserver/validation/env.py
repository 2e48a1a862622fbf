"""Validation of environment variables and their sources (core/validation, ValidateEnv and ValidateEnvFrom)."""

from quorate.kube.names import dns1123_subdomain_errors, qualified_name_errors
from quorate.simulator.apiserver.validation.fields import Fields
from quorate.simulator.apiserver.validation.formats import config_key_errors, env_name_errors, subdomain_prefix_errors
from quorate.simulator.apiserver.validation.resources import CONTAINER_AMOUNTS

VARIABLE_FIELDS = frozenset(
    {
        "metadata.name",
        "metadata.namespace",
        "metadata.uid",
        "spec.nodeName",
        "spec.serviceAccountName",
        "status.hostIP",
        "status.hostIPs",
        "status.podIP",
        "status.podIPs",
    }
)
FILE_FIELDS = frozenset(
    {"metadata.name", "metadata.namespace", "metadata.labels", "metadata.annotations", "metadata.uid"}
)
_KNOWN = VARIABLE_FIELDS | FILE_FIELDS | {"spec.restartPolicy", "spec.schedulerName", "status.phase"}
_PAGES = ("limits.hugepages-", "requests.hugepages-")
_BYTE_DIVISORS = frozenset({"1", *(f"1{unit}{kind}" for unit in "MGTPE" for kind in ("", "i")), "1k", "1Ki"})
_BYTES = "1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei"
_ONE_OF = "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`"
_ONLY_ONE = "may not have more than one field specified at a time"


def variables(container: Fields) -> None:
    for variable in container.each("env"):
        variable.check_required("name", env_name_errors)
        if "valueFrom" in variable:
            _value_from(variable.child("valueFrom"), variable.text("value"))


def _value_from(source: Fields, value: str) -> None:
    if "fieldRef" in source:
        field_ref(source.child("fieldRef"), VARIABLE_FIELDS)
    if "resourceFieldRef" in source:
        resource_ref(source.child("resourceFieldRef"), of_volume=False)
    for name in ("configMapKeyRef", "secretKeyRef"):
        if name in source:
            ref = source.child(name)
            ref.check("name", dns1123_subdomain_errors)
            ref.check_required("key", config_key_errors)
    if "fileKeyRef" in source:
        ref = source.child("fileKeyRef")
        ref.require("key", "volumeName", "path")
        ref.check_unless_empty("key", env_name_errors)
    if not source:
        source.invalid("", _ONE_OF)
    elif value:
        source.invalid("", "may not be specified when `value` is not empty")
    elif len(source) > 1:
        source.invalid("", _ONLY_ONE)


def field_ref(ref: Fields, allowed: frozenset[str]) -> None:
    """Validate an ObjectFieldSelector: a field of the pod, or a label or annotation ("metadata.labels['app']")."""
    if not ref.require("apiVersion") or not ref.require("fieldPath"):
        return
    path = "spec.nodeName" if ref["fieldPath"] == "spec.host" else ref["fieldPath"]
    head, bracket, rest = path.partition("['")
    subscript = rest[:-2] if bracket and head and rest.endswith("']") else None
    if ref["apiVersion"] != "v1":
        ref.invalid("fieldPath", f"error converting fieldPath: unsupported pod version: {ref['apiVersion']}")
    elif subscript is not None and head in ("metadata.annotations", "metadata.labels"):
        ref.check("", qualified_name_errors, subscript.lower() if head == "metadata.annotations" else subscript)
    elif path not in _KNOWN:
        reason = "not supported" if subscript is None else "does not support subscript"
        ref.invalid("fieldPath", f"error converting fieldPath: field label {reason}: {path}")
    elif path not in allowed:
        ref.not_supported("fieldPath", sorted(allowed), path)


def resource_ref(ref: Fields, of_volume: bool) -> None:
    """Validate a ResourceFieldSelector: a limit or request of a container, in units of a divisor."""
    resource, divisor = ref.text("resource"), ref.get("divisor")
    if (not of_volume or ref.require("containerName")) and not resource.startswith(_PAGES):
        ref.one_of_required("resource", sorted(CONTAINER_AMOUNTS))
    if divisor in (None, "", "0", 0):
        return
    if resource.endswith(".cpu"):
        if divisor not in ("1m", "1"):
            ref.invalid("divisor", "only divisor's values 1m and 1 are supported with the cpu resource", resource)
    elif str(divisor) not in _BYTE_DIVISORS:
        what = "memory" if resource.endswith("memory") else "local ephemeral storage"
        what = "hugepages" if resource.startswith(_PAGES) else what
        ref.invalid("divisor", f"only divisor's values {_BYTES} are supported with the {what} resource", resource)


def sources(container: Fields) -> None:
    """Validate envFrom."""
    for source in container.each("envFrom"):
        source.check_unless_empty("prefix", env_name_errors)
        refs = [name for name in ("configMapRef", "secretRef") if name in source]
        for name in refs:
            source.child(name).check_required("name", subdomain_prefix_errors)
        if len(refs) != 1:
            container.invalid(
                "envFrom", _ONLY_ONE if refs else "must specify one of: `configMapRef` or `secretRef`", ""
            )
