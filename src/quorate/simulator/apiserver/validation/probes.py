"""Validation of probes and lifecycle handlers (core/validation, validateProbe and validateHandler)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    each_invalid,
    forbidden,
    invalid,
    not_negative,
    not_supported,
    required,
)
from quorate.simulator.apiserver.validation.texts import header_name_errors, port_errors, port_name_errors

PROBES = ("livenessProbe", "readinessProbe", "startupProbe")
_NUMBERS = ("initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold")
_PROBE_HANDLERS = ("exec", "httpGet", "tcpSocket", "grpc")
_LIFECYCLE_HANDLERS = ("exec", "httpGet", "tcpSocket", "sleep")
_MORE_THAN_ONE = "may not specify more than 1 handler type"


def probe(field: str, kind: str, probe: Obj) -> list[FieldError]:
    """Validate a probe that has its defaults. `kind`: one of PROBES."""
    errors = _handler(field, probe, _PROBE_HANDLERS, None)
    for name in _NUMBERS:
        if probe.get(name, 0) < 0:
            errors += not_negative(f"{field}.{name}", probe[name])
    grace = probe.get("terminationGracePeriodSeconds")
    if grace is not None and grace <= 0:
        errors.append(invalid(f"{field}.terminationGracePeriodSeconds", grace, "must be greater than 0"))
    if kind == "readinessProbe":
        if grace is not None:
            detail = "must not be set for readinessProbes"
            errors.append(invalid(f"{field}.terminationGracePeriodSeconds", grace, detail))
    elif probe.get("successThreshold", 0) != 1:
        errors.append(invalid(f"{field}.successThreshold", probe.get("successThreshold", 0), "must be 1"))
    return errors


def lifecycle(field: str, hooks: Obj, grace: int | None) -> list[FieldError]:
    """Validate lifecycle hooks. `grace`: the pod's grace period in seconds, the maximum for a sleep."""
    errors: list[FieldError] = []
    for name in ("postStart", "preStop"):
        if name in hooks:
            errors += _handler(f"{field}.{name}", hooks[name], _LIFECYCLE_HANDLERS, grace)
    return errors


def _handler(field: str, handler: Obj, kinds: tuple[str, ...], grace: int | None) -> list[FieldError]:
    handler_kinds = [kind for kind in kinds if kind in handler]
    if not handler_kinds:
        return [required(field, "must specify a handler type")]
    first = handler_kinds[0]
    errors = _action(f"{field}.{first}", first, handler[first], grace)
    return errors + [forbidden(f"{field}.{kind}", _MORE_THAN_ONE) for kind in handler_kinds[1:]]


def _action(field: str, kind: str, action: Obj, grace: int | None) -> list[FieldError]:
    match kind:
        case "exec":
            return [] if action.get("command") else [required(f"{field}.command")]
        case "httpGet":
            return _http_get(field, action)
        case "sleep":
            seconds = action.get("seconds", 0)
            if grace is not None and not 0 <= seconds <= grace:
                detail = f"must be non-negative and less than terminationGracePeriodSeconds ({grace})"
                return [invalid(field, seconds, detail)]
            return []
        case _:
            return port(f"{field}.port", action.get("port", 0))


def _http_get(field: str, action: Obj) -> list[FieldError]:
    errors: list[FieldError] = []
    if not action.get("path"):
        errors.append(required(f"{field}.path"))
    errors += port(f"{field}.port", action.get("port", 0))
    scheme = action.get("scheme", "")
    if scheme not in ("HTTP", "HTTPS"):
        errors.append(not_supported(f"{field}.scheme", scheme, ["HTTP", "HTTPS"]))
    for header in action.get("httpHeaders") or ():
        name = header.get("name", "")
        errors += each_invalid(f"{field}.httpHeaders", name, header_name_errors(name))
    return errors


def port(field: str, port: int | str) -> list[FieldError]:
    """Validate a port number or name."""
    messages = port_errors(port) if isinstance(port, int) else port_name_errors(port)
    return each_invalid(field, port, messages) if messages else []
