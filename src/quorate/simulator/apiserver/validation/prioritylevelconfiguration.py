"""Validation of PriorityLevelConfiguration (Kubernetes: pkg/apis/flowcontrol/validation)."""

import math

from quorate.kube import Obj
from quorate.simulator.apiserver.validation import flow_conditions
from quorate.simulator.apiserver.validation.errors import FieldError, forbidden, invalid, not_supported, required

RESOURCE = "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io"
TYPES = ("Exempt", "Limited")
RESPONSES = ("Queue", "Reject")
MAX_QUEUES = 10_000_000
MAX_ENTROPY_BITS = 60
"""Maximum number of bits of a flow's hash that shuffle sharding may use."""


def validate(obj: Obj) -> list[FieldError]:
    spec, name = obj.get("spec") or {}, obj["metadata"].get("name") or ""
    type, limited, exempt = spec.get("type") or "", spec.get("limited"), spec.get("exempt")
    errors: list[FieldError] = []
    if (name == "exempt") != (type == "Exempt"):
        errors.append(invalid("spec.type", type, "type must be 'Exempt' if and only if name is 'exempt'"))
    match type:
        case "Exempt":
            if limited is not None:
                errors.append(forbidden("spec.limited", "must be nil if the type is not Limited"))
            if exempt is not None:
                errors += _shares(exempt, "spec.exempt") + _percent(exempt, "spec.exempt")
        case "Limited":
            if exempt is not None:
                errors.append(forbidden("spec.exempt", "must be nil if the type is Limited"))
            if limited is None:
                errors.append(required("spec.limited", "must not be empty when type is Limited"))
            else:
                errors += _limited(limited)
        case _:
            errors.append(not_supported("spec.type", type, TYPES))
    return errors + flow_conditions.validate(obj)


def validate_status_update(new: Obj, old: Obj) -> list[FieldError]:
    return flow_conditions.validate(new)


def _shares(part: Obj, at: str) -> list[FieldError]:
    shares = part.get("nominalConcurrencyShares") or 0
    return [invalid(f"{at}.nominalConcurrencyShares", shares, "must be a non-negative integer")] if shares < 0 else []


def _percent(part: Obj, at: str) -> list[FieldError]:
    percent = part.get("lendablePercent")
    if percent is None or 0 <= percent <= 100:
        return []
    return [invalid(f"{at}.lendablePercent", percent, "must be between 0 and 100, inclusive")]


def _limited(limited: Obj) -> list[FieldError]:
    errors = _shares(limited, "spec.limited") + _response(limited.get("limitResponse") or {})
    errors += _percent(limited, "spec.limited")
    borrowing = limited.get("borrowingLimitPercent")
    if borrowing is not None and borrowing < 0:
        detail = "if specified, must be a non-negative integer"
        errors.append(invalid("spec.limited.borrowingLimitPercent", borrowing, detail))
    return errors


def _response(response: Obj) -> list[FieldError]:
    at, queuing = "spec.limited.limitResponse", response.get("queuing")
    match response.get("type") or "":
        case "Reject":
            detail = "must be nil if limited.limitResponse.type is not Limited"
            return [] if queuing is None else [forbidden(f"{at}.queuing", detail)]
        case "Queue":
            if queuing is None:
                return [required(f"{at}.queuing", "must not be empty if limited.limitResponse.type is Limited")]
            return _queuing(queuing, f"{at}.queuing")
        case other:
            return [not_supported(f"{at}.type", other, RESPONSES)]


def _queuing(queuing: Obj, at: str) -> list[FieldError]:
    length, queues, hand = (queuing.get(f) or 0 for f in ("queueLengthLimit", "queues", "handSize"))
    errors = [] if length > 0 else [invalid(f"{at}.queueLengthLimit", length, "must be positive")]
    if queues <= 0:
        errors.append(invalid(f"{at}.queues", queues, "must be positive"))
    elif queues > MAX_QUEUES:
        errors.append(invalid(f"{at}.queues", queues, f"must not be greater than {MAX_QUEUES}"))
    if hand <= 0:
        errors.append(invalid(f"{at}.handSize", hand, "must be positive"))
    elif hand > queues:
        errors.append(invalid(f"{at}.handSize", hand, f"should not be greater than queues ({queues})"))
    elif _entropy_bits(queues, hand) > MAX_ENTROPY_BITS:
        detail = f"required entropy bits of deckSize {queues} and handSize {hand} should not be greater than {MAX_ENTROPY_BITS}"
        errors.append(invalid(f"{at}.handSize", hand, detail))
    return errors


def _entropy_bits(queues: int, hand: int) -> int:
    """Return the hash bits needed to choose `hand` of `queues` (apiserver/pkg/util/shufflesharding)."""
    return math.ceil(math.log2(queues) * hand)
