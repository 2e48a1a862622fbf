"""Validation of device requests: the spec of ResourceClaims and their templates (Kubernetes: pkg/apis/resource/validation)."""

from collections.abc import Callable, Sequence
from typing import Any

from quorate.kube import Obj
from quorate.kube.cel.types import BOOL, DYN, STRING, Type, map_of, opaque
from quorate.kube.names import dns1123_label_errors, dns1123_subdomain_errors
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    each_invalid,
    forbidden,
    invalid,
    not_supported,
    required,
    too_long,
    too_many,
)
from quorate.simulator.apiserver.validation.volumes import driver_name

MAX_ITEMS, MAX_ALTERNATIVES = 32, 8
MAX_EXPRESSION_LENGTH, MAX_COST = 10 * 1024, 1_000_000
MODES = ("All", "ExactCount")
_REFERENCE = "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
Check = Callable[[Any, str], list[FieldError]]


def claim_spec(spec: Obj, at: str) -> list[FieldError]:
    devices, at = spec.get("devices") or {}, f"{at}.devices"
    requests = devices.get("requests") or ()
    names = {r.get("name") or "": {s.get("name") for s in r.get("firstAvailable") or ()} for r in requests}

    def constraint(item: Obj, path: str) -> list[FieldError]:
        errors = _references(item, names, path)
        if item.get("matchAttribute") is None and item.get("distinctAttribute") is None:
            detail = 'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set'
            errors.append(required(path, detail))
        return errors

    def config(item: Obj, path: str) -> list[FieldError]:
        return _references(item, names, path) + configuration(item, path)

    errors = each(requests, f"{at}.requests", MAX_ITEMS, _request, "name")
    errors += each(devices.get("constraints"), f"{at}.constraints", MAX_ITEMS, constraint)
    return errors + each(devices.get("config"), f"{at}.config", MAX_ITEMS, config)


def selectors(selectors: Sequence[Obj] | None, at: str) -> list[FieldError]:
    return each(selectors, at, MAX_ITEMS, _selector)


def configuration(config: Obj, at: str) -> list[FieldError]:
    opaque = config.get("opaque")
    if opaque is None:
        return [required(f"{at}.opaque")]
    errors = driver_name(f"{at}.opaque.driver", opaque.get("driver") or "")
    parameters = opaque.get("parameters")
    if parameters is None:
        errors.append(required(f"{at}.opaque.parameters"))
    elif not isinstance(parameters, dict):
        errors.append(invalid(f"{at}.opaque.parameters", "<value omitted>", "must be a valid JSON object"))
    return errors


def configurations(configs: Sequence[Obj] | None, at: str) -> list[FieldError]:
    return each(configs, at, MAX_ITEMS, configuration)


def each(items: Sequence[Any] | None, at: str, maximum: int, check: Check, key: str | None = None) -> list[FieldError]:
    """Validate a list of at most `maximum` items. With `key`, the values of that field must be unique."""
    items = items or ()
    if len(items) > maximum:
        return [too_many(at, len(items), maximum)]
    errors: list[FieldError] = []
    seen: set[str] = set()
    for i, item in enumerate(items):
        errors += check(item, f"{at}[{i}]")
        name = item.get(key) or "" if key else ""
        if key and name in seen:
            errors.append(duplicate(f"{at}[{i}]", name))
        seen.add(name)
    return errors


def label(field: str, name: str) -> list[FieldError]:
    """Validate a required name that must be a DNS label."""
    return each_invalid(field, name, dns1123_label_errors(name)) if name else [required(field)]


def _request(request: Obj, at: str) -> list[FieldError]:
    errors = label(f"{at}.name", request.get("name") or "")
    exactly, several = request.get("exactly"), request.get("firstAvailable")
    one_of = "exactly one of `exactly` or `firstAvailable` is required"
    if exactly is None and not several:
        errors.append(required(at, one_of))
    elif exactly is not None and several:
        errors.append(invalid(at, None, f"{one_of}, but multiple fields are set"))
    elif several:
        errors += each(several, f"{at}.firstAvailable", MAX_ALTERNATIVES, _alternative, "name")
    elif exactly is not None:
        errors += _exact_request(exactly, f"{at}.exactly")
    return errors


def _alternative(request: Obj, at: str) -> list[FieldError]:
    return label(f"{at}.name", request.get("name") or "") + _exact_request(request, at)


def _exact_request(request: Obj, at: str) -> list[FieldError]:
    name, mode, count = (
        request.get("deviceClassName") or "",
        request.get("allocationMode") or "",
        request.get("count") or 0,
    )
    field = f"{at}.deviceClassName"
    errors = each_invalid(field, name, dns1123_subdomain_errors(name)) if name else [required(field)]
    errors += selectors(request.get("selectors"), f"{at}.selectors")
    if mode not in MODES:
        errors.append(not_supported(f"{at}.allocationMode", mode, MODES))
    elif mode == "All" and count:
        errors.append(invalid(f"{at}.count", count, "must not be specified when allocationMode is 'All'"))
    elif mode == "ExactCount" and count <= 0:
        errors.append(invalid(f"{at}.count", count, "must be greater than zero"))
    return errors


def _selector(selector: Obj, at: str) -> list[FieldError]:
    cel = selector.get("cel")
    if cel is None:
        return [required(f"{at}.cel")]
    text, field = cel.get("expression") or "", f"{at}.cel.expression"
    if len(text) > MAX_EXPRESSION_LENGTH:
        return [too_long(field, MAX_EXPRESSION_LENGTH)]
    return _expression(text, field)


def _expression(text: str, field: str) -> list[FieldError]:
    from quorate.kube.cel.program import CompileError, compile_text
    from quorate.kube.cel.types import BOOL, DYN

    try:
        program = compile_text(text, {"device": DEVICE})
    except CompileError as error:
        return [invalid(field, text, f"compilation failed: {error}")]
    if program.type not in (BOOL, DYN):
        return [invalid(field, text, "must evaluate to bool or the unknown type, not " + str(program.type))]
    return [forbidden(field, "too complex, exceeds cost limit")] if program.max_cost(DEVICE) > MAX_COST else []


def _references(selection: Obj, names: dict[str, set[Any]], at: str) -> list[FieldError]:
    errors: list[FieldError] = []
    for i, name in enumerate(selection.get("requests") or ()):
        field, parts = f"{at}.requests[{i}]", name.split("/")
        if len(parts) > 2:
            errors.append(invalid(field, name, _REFERENCE))
            continue
        for part in parts:
            errors += label(field, part)
        if parts[0] not in names or (len(parts) == 2 and parts[1] not in names[parts[0]]):
            errors.append(invalid(field, name, _REFERENCE))
    return errors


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
