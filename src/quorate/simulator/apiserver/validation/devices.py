"""Validation of the kinds of resource.k8s.io: device classes, claims and slices (Kubernetes: pkg/apis/resource/validation)."""

import re
from collections.abc import Iterator
from typing import Any

from quorate.kube import Obj
from quorate.kube.cel.program import CompileError, compile_text
from quorate.kube.cel.types import BOOL, DYN, STRING, Type, map_of, opaque
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors, label_value_errors, qualified_name_errors
from quorate.kube.regexes import lazy_regex
from quorate.simulator.apiserver.validation.fields import Fields, Rules
from quorate.simulator.apiserver.validation.placement import node_selector
from quorate.simulator.apiserver.validation.volumes import driver_name

MAX_ITEMS, MAX_ALTERNATIVES = 32, 8
MAX_EXPRESSION_LENGTH, MAX_COST = 10 * 1024, 1_000_000
_REFERENCE = "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
MAX_DEVICES, MAX_TAINTED_DEVICES, MAX_COUNTER_SETS, MAX_COUNTERS, MAX_ATTRIBUTES, MAX_TAINTS = 128, 64, 8, 32, 32, 16
MAX_VALUE_LENGTH, MAX_ID_LENGTH, MAX_POOL_LENGTH = 64, 32, 253
_IDENTIFIER = lazy_regex(r"[A-Za-z_][A-Za-z0-9_]*")
_NO_IDENTIFIER = (
    "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or "
    "'_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '[A-Za-z_][A-Za-z0-9_]*')"
)
_ID = "(0|[1-9]\\d*|\\d*[a-zA-Z-][0-9a-zA-Z-]*)"
_VERSION = lazy_regex(
    rf"(0|[1-9]\d*)(\.(0|[1-9]\d*)){{2}}(-{_ID}(\.{_ID})*)?(\+[0-9a-zA-Z-]+(\.[0-9a-zA-Z-]+)*)?", re.ASCII
)
_ONE_OF = "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required"
_ONE_PER_DEVICE = (
    "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true in "
    "the ResourceSlice spec"
)

# CEL types for the selectors of devices (Kubernetes: dynamic-resource-allocation/cel).
_ATTRIBUTES = Type("map", (STRING, map_of(STRING, DYN)), max_size=32)
_CAPACITIES = Type("map", (STRING, map_of(STRING, opaque("kubernetes.Quantity"))), max_size=32)
DEVICE = Type(
    "object",
    name="kubernetes.DRADevice",
    fields={
        "driver": Type("string", max_size=63),
        "attributes": _ATTRIBUTES,
        "capacity": _CAPACITIES,
        "allowMultipleAllocations": BOOL,
    },
)


def _limited(owner: Fields, name: str, maximum: int = MAX_ITEMS, key: str = "") -> Iterator[Fields]:
    """Yield the items of a list unless it has too many. With `key`, check after each that this field is unique."""
    seen: set[str] = set()
    for item in owner.each(name) if owner.max_items(name, maximum) else ():
        yield item
        if key:
            item.unique("", seen, item.text(key))


# DeviceClass, ResourceClaim and ResourceClaimTemplate.


def _device_class(obj: Fields) -> None:
    spec = obj.child("spec")
    _selectors(spec)
    for config in _limited(spec, "config"):
        _configuration(config)


def _claim(claim: Fields) -> None:
    devices = claim.child("spec").child("devices")
    names = {r.text("name"): {s.get("name") for s in r.each("firstAvailable")} for r in devices.each("requests")}
    for request in _limited(devices, "requests", key="name"):
        _request(request)
    for constraint in _limited(devices, "constraints"):
        _references(constraint, names)
        if not constraint.has("matchAttribute") and not constraint.has("distinctAttribute"):
            constraint.required(
                "", 'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set'
            )
    for config in _limited(devices, "config"):
        _references(config, names)
        _configuration(config)


def _immutable_spec(new: Fields, old: Obj) -> None:
    if new.changed(old, "spec"):
        new.immutable("spec", new.child("spec"))


def _configuration(config: Fields) -> None:
    if config.require_set("opaque"):
        settings = config.child("opaque")
        driver_name(settings, "driver")
        if settings.require_set("parameters") and not isinstance(settings["parameters"], dict):
            settings.invalid("parameters", "must be a valid JSON object", "<value omitted>")


def _request(request: Fields) -> None:
    request.check_required("name", dns1123_label_errors)
    one_of = "exactly one of `exactly` or `firstAvailable` is required"
    if request.has("exactly") and request.get("firstAvailable"):
        request.invalid("", f"{one_of}, but multiple fields are set", None)
    elif request.has("exactly"):
        _exact_request(request.child("exactly"))
    elif request.get("firstAvailable"):
        for alternative in _limited(request, "firstAvailable", MAX_ALTERNATIVES, "name"):
            alternative.check_required("name", dns1123_label_errors)
            _exact_request(alternative)
    else:
        request.required("", one_of)


def _exact_request(request: Fields) -> None:
    request.check_required("deviceClassName", dns1123_subdomain_errors)
    _selectors(request)
    if request.get("allocationMode") == "ExactCount":
        request.positive("count")
    elif request.one_of("allocationMode", ("All", "ExactCount")) and request.get("count"):
        request.invalid("count", "must not be specified when allocationMode is 'All'")


def _selectors(owner: Fields) -> None:
    for selector in _limited(owner, "selectors"):
        cel = selector.child("cel")
        if not selector.require_set("cel") or not cel.max_length("expression", MAX_EXPRESSION_LENGTH):
            continue
        try:
            program = compile_text(cel.text("expression"), {"device": DEVICE})
        except CompileError as error:
            cel.invalid("expression", f"compilation failed: {error}")
            continue
        if program.type not in (BOOL, DYN):
            cel.invalid("expression", f"must evaluate to bool or the unknown type, not {program.type}")
        elif program.max_cost(DEVICE) > MAX_COST:
            cel.forbidden("expression", "too complex, exceeds cost limit")


def _references(selection: Fields, names: dict[str, set[Any]]) -> None:
    for at, reference in selection.entries("requests"):
        request, *rest = parts = reference.split("/")
        for part in parts if len(parts) <= 2 else ():
            _label(selection, at, part)
        if len(parts) > 2 or request not in names or not names[request].issuperset(rest):
            selection.invalid(at, _REFERENCE, reference)


def _label(owner: Fields, at: str, name: str) -> None:
    if name:
        owner.check(at, dns1123_label_errors, name)
    else:
        owner.required(at)


# ResourceSlice.


def _slice(obj: Fields, old: Obj | None = None) -> None:
    spec = obj.child("spec")
    driver_name(spec, "driver")
    pool = spec.child("pool")
    if pool.require("name"):
        pool.max_length("name", MAX_POOL_LENGTH)
        for part in pool["name"].split("/"):
            pool.check("name", dns1123_subdomain_errors, part)
    pool.positive("resourceSliceCount")
    pool.not_negative("generation", detail="must be greater than or equal to zero")
    if old is not None:
        pool.unchanged((old.get("spec") or {}).get("pool"), "name")
        spec.unchanged(old.get("spec"), "driver", "nodeName")
    chosen = _node_selection(spec, "must be either unset or set to a non-empty string")
    terms = spec.child("nodeSelector").get("nodeSelectorTerms") or []
    if spec.has("nodeSelector") and len(terms) != 1:
        spec.invalid("nodeSelector.nodeSelectorTerms", "must have exactly one node selector term", terms)
    _exactly_one(spec, chosen, _ONE_OF, f"{_ONE_OF}, but multiple fields are set")
    if spec.has("devices") and spec.has("sharedCounters"):
        spec.invalid("", "only one of `sharedCounters` or `devices` is allowed")
    marked = any(device.get("taints") or device.get("consumesCounters") for device in spec.get("devices") or ())
    for device in _limited(spec, "devices", MAX_TAINTED_DEVICES if marked else MAX_DEVICES, "name"):
        _device(device, bool(spec.get("perDeviceNodeSelection")))
    _counter_sets(spec, "sharedCounters", "name")


def _node_selection(selection: Fields, empty_name_detail: str) -> list[str]:
    """Validate the fields that select nodes; return those that are set."""
    chosen: list[str] = []
    if selection.get("nodeName"):
        chosen.append("nodeName")
        selection.check("nodeName", dns1123_subdomain_errors)
    elif selection.has("nodeName"):
        selection.invalid("nodeName", empty_name_detail)
    if selection.has("nodeSelector"):
        chosen.append("nodeSelector")
        node_selector(selection.child("nodeSelector"))
    for name in ("allNodes", "perDeviceNodeSelection"):
        if selection.get(name):
            chosen.append(name)
        elif selection.has(name):
            selection.invalid(name, "must be either unset or set to true")
    return chosen


def _exactly_one(selection: Fields, chosen: list[str], none_detail: str, several_detail: str) -> None:
    if not chosen:
        selection.required("", none_detail)
    elif len(chosen) > 1:
        selection.invalid("", several_detail, "{" + ", ".join(f"`{name}`" for name in chosen) + "}")


def _device(device: Fields, selects_nodes: bool) -> None:
    attributes, capacity = device.child("attributes"), device.child("capacity")
    device.check("name", dns1123_label_errors)
    total = len(attributes) + len(capacity)
    if total > MAX_ATTRIBUTES:
        device.invalid("", f"the total number of attributes and capacities must not exceed {MAX_ATTRIBUTES}", total)
    for key in sorted(attributes):
        attribute = device.child(f"attributes[{key}]", attributes[key])
        _qualified_name(attribute, key)
        _attribute(attribute)
    for key in sorted(capacity):
        amount = device.child(f"capacity[{key}]", capacity[key])
        _qualified_name(amount, key)
        if not device.get("allowMultipleAllocations"):
            amount.forbid("requestPolicy", detail="allowMultipleAllocations must be true")
    for taint in _limited(device, "taints", MAX_TAINTS):
        taint.check("key", qualified_name_errors)
        taint.check("value", label_value_errors)
        taint.one_of_required("effect", ("NoExecute", "NoSchedule", "None"))
    _counter_sets(device, "consumesCounters", "counterSet")
    if selects_nodes:
        _exactly_one(device, _node_selection(device, "must not be empty"), _ONE_PER_DEVICE, _ONE_PER_DEVICE)
    elif any(map(device.has, ("nodeName", "nodeSelector", "allNodes"))):
        detail = "can only be set if `perDeviceNodeSelection` is set to true in the ResourceSlice spec"
        device.invalid("", f"`nodeName`, `nodeSelector` and `allNodes` {detail}", None)


def _qualified_name(entry: Fields, name: str) -> None:
    """Validate the key of an entry, which has the form [domain/]identifier."""
    domain, slash, identifier = name.rpartition("/")
    if "/" in domain:
        return
    if domain:
        driver_name(entry, "", domain)
    elif slash:
        entry.invalid("", "the domain must not be empty")
    if len(identifier) > MAX_ID_LENGTH:
        entry.too_long("", MAX_ID_LENGTH)
    if slash and not identifier:
        entry.invalid("", "the name must not be empty")
    elif not _IDENTIFIER.fullmatch(identifier):
        entry.invalid("", _NO_IDENTIFIER, identifier)


def _attribute(attribute: Fields) -> None:
    if attribute.has("version") and not _VERSION.fullmatch(attribute["version"]):
        attribute.invalid("version", "must be a string compatible with semver.org spec 2.0.0")
    attribute.max_length("string", MAX_VALUE_LENGTH)
    attribute.max_length("version", MAX_VALUE_LENGTH)
    values = {name: attribute[name] for name in ("int", "bool", "string", "version") if attribute.has(name)}
    if len(values) != 1:
        attribute.invalid("", "exactly one value must be specified", values or "")


def _counter_sets(owner: Fields, name: str, key: str) -> None:
    for counter_set in _limited(owner, name, MAX_COUNTER_SETS, key):
        counter_set.check_required(key, dns1123_label_errors)
        if counter_set.require("counters") and counter_set.max_items("counters", MAX_COUNTERS):
            for counter in sorted(counter_set["counters"]):
                _label(counter_set, f"counters[{counter}]", counter)


RULES = {
    "deviceclasses.resource.k8s.io": Rules(_device_class),
    "resourceclaims.resource.k8s.io": Rules(_claim, _immutable_spec),
    "resourceclaimtemplates.resource.k8s.io": Rules(lambda template: _claim(template.child("spec")), _immutable_spec),
    "resourceslices.resource.k8s.io": Rules(_slice, _slice),
}
