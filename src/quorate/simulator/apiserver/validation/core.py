"""Validation of ConfigMap, Secret, Namespace, Node and Event (Kubernetes: pkg/apis/core/validation)."""

from base64 import b64decode
from collections.abc import Sequence

import orjson

from quorate.kube import Obj
from quorate.kube.names import qualified_name_errors
from quorate.kube.patch.json_patch import json_kind
from quorate.simulator.apiserver.negotiate import syntax_error
from quorate.simulator.apiserver.validation import meta
from quorate.simulator.apiserver.validation.fields import Fields, Rules
from quorate.simulator.apiserver.validation.formats import cidr_errors, config_key_errors
from quorate.simulator.apiserver.validation.internal_form import internal_struct
from quorate.simulator.apiserver.validation.placement import TAINT_EFFECTS, taint_value_errors
from quorate.simulator.apiserver.validation.resources import resource_amount

MAX_DATA_BYTES = 1024 * 1024
ACCOUNT = "kubernetes.io/service-account.name"
_JSON = {"kubernetes.io/dockercfg": ".dockercfg", "kubernetes.io/dockerconfigjson": ".dockerconfigjson"}
_MAX_LENGTH = 128
_MAX_NOTE_LENGTH = 1024

# ConfigMap and Secret.


def _keys(obj: Fields, name: str) -> None:
    for key in obj.get(name) or ():
        if config_key_errors(key):
            obj.check(f"{name}[{key}]", config_key_errors, key)


def _decoded_size(data: Obj | None) -> int:
    """Return the size of the decoded base64 values."""
    return sum(len(value) * 3 // 4 - value[-2:].count("=") for value in data.values()) if data else 0


def _frozen_data(new: Fields, old: Obj, *names: str) -> None:
    """Forbid changes of these fields if the old object is immutable."""
    if old.get("immutable"):
        for name in new.changed(old, "immutable", *names):
            new.forbidden(name, "field is immutable when `immutable` is set")


def _config_map(obj: Fields) -> None:
    data, binary = obj.get("data") or {}, obj.get("binaryData") or {}
    _keys(obj, "data")
    for key in data.keys() & binary.keys():
        obj.invalid(f"data[{key}]", "duplicate of key present in binaryData", key)
    _keys(obj, "binaryData")
    size = sum(len(text) if text.isascii() else len(text.encode()) for text in data.values())
    if size + _decoded_size(binary) > MAX_DATA_BYTES:
        obj.too_long("", MAX_DATA_BYTES)


def _config_map_update(new: Fields, old: Obj) -> None:
    _frozen_data(new, old, "data", "binaryData")
    _config_map(new)


def _secret(obj: Fields) -> None:
    """Validate a Secret: each known type has required keys."""
    data = obj.get("data") or {}
    _keys(obj, "data")
    if _decoded_size(data) > MAX_DATA_BYTES:
        obj.too_long("data", MAX_DATA_BYTES)
    missing: Sequence[str] = ()
    match obj.get("type"):
        case "kubernetes.io/service-account-token" if not (obj["metadata"].get("annotations") or {}).get(ACCOUNT):
            obj.required(f"metadata.annotations[{ACCOUNT}]")
        case "kubernetes.io/dockercfg" | "kubernetes.io/dockerconfigjson" as kind:
            if data.get(key := _JSON[kind]) is None:
                missing = (key,)
            elif message := _not_an_object(b64decode(data[key])):
                obj.invalid(f"data[{key}]", message, "<secret contents redacted>")
        case "kubernetes.io/basic-auth" if "username" not in data and "password" not in data:
            missing = ("username", "password")
        case "kubernetes.io/ssh-auth" if not data.get("ssh-privatekey"):
            missing = ("ssh-privatekey",)
        case "kubernetes.io/tls":
            missing = [key for key in ("tls.crt", "tls.key") if key not in data]
    for key in missing:
        obj.required(f"data[{key}]")


def _not_an_object(raw: bytes) -> str:
    """Return the error of Go's decoder if the text is not a JSON object; "" for an object or null."""
    message = syntax_error(raw.decode("utf-8", "replace"))
    if message:
        return message
    value = orjson.loads(raw)
    if value is None or isinstance(value, dict):
        return ""
    return f"json: cannot unmarshal {json_kind(value)} into Go value of type map[string]interface {{}}"


def _secret_update(new: Fields, old: Obj) -> None:
    if new.changed(old, "type"):
        new.immutable("type", new.text("type"))
    _frozen_data(new, old, "data")
    _secret(new)


# Namespace and Node.


def _namespace(obj: Fields) -> None:
    for name in obj.child("spec").get("finalizers") or ():
        if obj.check("spec.finalizers", qualified_name_errors, name):
            obj.check("spec.finalizers", meta.finalizer_name_errors, name)


def _namespace_status(new: Fields, old: Obj) -> None:
    phase = new.child("status").text("phase")
    expected, state = ("Terminating", "not empty") if new["metadata"].get("deletionTimestamp") else ("Active", "empty")
    if phase != expected:
        new.invalid("status.Phase", f"may only be '{expected}' if `deletionTimestamp` is {state}", phase)


def _node(node: Fields) -> None:
    _taints(node)
    _node_amounts(node.child("status"))
    spec = node.child("spec")
    cidrs = spec["podCIDRs"] = spec.get("podCIDRs") or ([spec["podCIDR"]] if spec.get("podCIDR") else [])
    spec.check_each("podCIDRs", cidr_errors)
    if len({":" in cidr for cidr in cidrs}) < len(cidrs):
        spec.invalid("podCIDRs", "may specify no more than one CIDR for each IP family")


def _taints(node: Fields) -> None:
    """Validate taints. Kubernetes' messages have them in the metadata, although they are in the spec."""
    seen: set[tuple[str, str]] = set()
    for taint in node.child("metadata", node.get("spec")).each("taints"):
        taint.check("key", qualified_name_errors)
        taint.check("value", taint_value_errors)
        taint.one_of_required("effect", TAINT_EFFECTS)
        pair = (taint.text("key"), taint.text("effect"))
        if pair in seen:
            shown = internal_struct(taint, key="", value="", effect="", timeAdded=None)
            taint.duplicate("", shown, "taints must be unique by key and effect pair")
        seen.add(pair)


def _node_amounts(status: Fields) -> None:
    for field in ("capacity", "allocatable"):
        for name, amount in (status.get(field) or {}).items():
            resource_amount(status, f"{field}.{name}", name, amount)


def _node_update(new: Fields, old: Obj) -> None:
    _node_status(new, old)
    spec, old_spec = new.child("spec"), old.get("spec") or {}
    for name, shown in (("podCIDRs", "podCIDR"), ("providerID", "providerID")):
        if old_spec.get(name) and spec.get(name) != old_spec[name]:
            spec.forbidden(name, f'node updates may not change {shown} except from "" to valid')
    _taints(new)


def _node_status(new: Fields, old: Obj) -> None:
    status = new.child("status")
    if status.get("capacity") != (old.get("status") or {}).get("capacity"):
        _node_amounts(status)
    status.no_duplicates("addresses")


# Event (legacyValidateEvent). Fields have their core/v1 names, as events are stored.


def _event(event: Fields) -> None:
    namespace, involved = (
        event["metadata"].get("namespace", ""),
        (event.get("involvedObject") or {}).get("namespace", ""),
    )
    has_event_time = event.has("eventTime")
    if involved:
        mismatch = not has_event_time and involved != namespace
    else:
        mismatch = namespace not in (("default", "kube-system") if has_event_time else ("", "default"))
    if mismatch:
        event.invalid("involvedObject.namespace", "does not match event.namespace", involved)
    if not has_event_time:
        return
    if not event.get("reportingComponent"):
        event.required("reportingController")
    event.check("reportingController", qualified_name_errors, event.text("reportingComponent"))
    for name in ("reportingInstance", "action", "reason"):
        if event.require(name) and len(event[name]) > _MAX_LENGTH:
            event.invalid(name, f"can have at most {_MAX_LENGTH} characters", "")
    if len(event.text("message")) > _MAX_NOTE_LENGTH:
        event.invalid("message", f"can have at most {_MAX_NOTE_LENGTH} characters", "")


_IMMUTABLE_IN_EVENTS = (
    "involvedObject",
    "reason",
    "message",
    "source",
    "firstTimestamp",
    "lastTimestamp",
    "count",
    "reason",
    "type",
    "eventTime",
    "action",
    "related",
    "reportingComponent",
    "reportingInstance",
)
"""Kubernetes checks the reason twice."""


def _event_v1(event: Fields, old: Obj | None) -> None:
    """Apply the stricter rules for writes through events.k8s.io/v1 (ValidateEventCreate, ValidateEventUpdate)."""
    if event.has("series") and (old is None or event["series"] != old.get("series")):
        series = event.child("series")
        if series.number("count") < 2:
            series.invalid("count", "should be at least 2", "")
        series.require("lastObservedTime")
    if old is not None:
        for name in event.changed(old, *_IMMUTABLE_IN_EVENTS):
            event.immutable("reportingController" if name == "reportingComponent" else name, event.get(name))
        return
    event.require("eventTime")
    if event.get("type") not in ("Normal", "Warning"):
        event.invalid("type", f"has invalid value: {event.text('type')}", "")
    for name in filter(event.get, ("firstTimestamp", "lastTimestamp", "count", "source")):
        event.invalid(name, "needs to be unset", "")


RULES = {
    "configmaps": Rules(_config_map, _config_map_update),
    "secrets": Rules(_secret, _secret_update),
    "namespaces": Rules(_namespace, status=_namespace_status),
    "nodes": Rules(_node, _node_update, _node_status),
    "events": Rules(_event, served_as={"events.events.k8s.io": _event_v1}),
}
