"""Read the status of a custom resource: conditions, phases and errors, as operators write them."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Literal

from quorate.kube import Obj, api_resources
from quorate.kube.clock import Instant
from quorate.kube.regexes import lazy_regex
from quorate.model.events import instant, transition_at
from quorate.model.redaction import redact

_GOOD = lazy_regex(
    r"(Ready|Available|Healthy|Synced|Succeeded|Accepted|Programmed|ResolvedRefs|Reconciled|Released|Deployed|Established|Initialized|"
    r"Valid|Successful|Applied|Provisioned|Connected|Running|Online)$"
)
"""Suffixes of condition types that should be True."""
_BAD = lazy_regex(
    r"(NotReady|Degraded|Stalled|Failed|Failure|Error|Errored|Unhealthy|Blocked|Invalid|Conflicted|Unavailable|Denied)$"
)
"""Suffixes of condition types that should be False."""
_BUSY = lazy_regex(
    r"^(Progressing|Reconciling|Creating|Pending|InProgress|Provisioning|Installing|Upgrading|Updating|Initializing|Starting|Scaling|"
    r"DoesNotExist|Issuing|Waiting.*|.*InProgress|.*Progressing|.*Pending)$",
    re.I,
)
"""Reasons and phases of work in progress."""
_FAILED = lazy_regex(
    r"^(failed|failure|error|errored|degraded|unhealthy|red|stalled|invalid|crashed|lost|.*[a-z](Failed|Error|Failure)|HEALTH_ERR|"
    r".*(cannot|unable|fail).*)$",
    re.I,
)
_BROKEN = lazy_regex(r"not found|failed|cannot|unable to|denied|forbidden|invalid|refused|exceeded", re.I)
"""Words in messages about blocked work."""
_PHASES = (
    "phase",
    "state",
    "status",
    "health",
    "healthStatus",
    "clusterStatus",
    "PostgresClusterStatus",
    "deploymentStatus",
    "reconcileStatus",
)
_MESSAGES = ("message", "reason", "phaseReason", "error", "errorMessage", "lastError", "statusMessage")


@dataclass(frozen=True, slots=True)
class Complaint:
    """Something that an operator reports. `where` is the field of the status."""

    kind: Literal["failed", "busy"]
    name: str
    message: str
    where: str
    since: Instant | None = None


def is_custom(obj: Obj) -> bool:
    """Whether the object is a custom resource."""
    api_version = str(obj.get("apiVersion") or "")
    return "." in api_version.rpartition("/")[0] and api_resources.by_kind(api_version, str(obj.get("kind"))) is None


def complaints(obj: Obj) -> list[Complaint]:
    """Return what the status reports: failures first, then the most informative."""
    status = obj.get("status")
    found = [*_conditions(status, "status"), *_phases(status, "status")] if isinstance(status, dict) else []
    return sorted(found, key=lambda c: (c.kind == "busy", -len(c.message)))


def _conditions(status: Obj, where: str) -> Iterator[Complaint]:
    """Yield conditions, also of parts: the parents of a Gateway API route, the listeners of a gateway."""
    for condition in status.get("conditions") or ():
        if not isinstance(condition, dict):
            continue
        type_, value, reason = (str(condition.get(f) or "") for f in ("type", "status", "reason"))
        bad = bool(_BAD.search(type_))
        # For an operator-specific type, the reason decides: ContinuousArchiving is False: ContinuousArchivingFailing.
        good = _GOOD.search(type_) or (value == "False" and _FAILED.match(reason))
        # Argo CD lists errors only while they hold, without a status.
        if not (value in ("True", "") if bad else value in ("False", "Unknown") and good):
            continue
        message = redact(str(condition.get("message") or "").strip())
        at = transition_at(condition)
        busy = (_BUSY.match(reason) or (value == "Unknown" and not message)) and not _BROKEN.search(message)
        yield Complaint(
            "busy" if busy else "failed",
            f"{type_} is {value}" if value else type_,
            f"{reason}: {message}".strip(": "),
            f"{where}.conditions[{type_}]",
            at,
        )
    for part in ("parents", "listeners", "ancestors"):
        for item in status.get(part) or ():
            if isinstance(item, dict):
                yield from _conditions(item, f"{where}.{part}")


def _phases(status: Obj, where: str) -> Iterator[Complaint]:
    """Yield phases in words, and errors: "phase: Failed", "health: red", "error: {message: ...}"."""
    message = next((str(status[m]) for m in _MESSAGES if isinstance(status.get(m), str) and status[m]), "")
    for field in _PHASES:
        value = status.get(field)
        if isinstance(value, dict):  # Argo CD: health.status, sync.status
            yield from _phases(value, f"{where}.{field}")
        elif isinstance(value, str) and _FAILED.match(value):
            yield Complaint("failed", f"{field} is {value}", message, f"{where}.{field}")
        elif isinstance(value, str) and _BUSY.match(value):
            # An ACME Challenge is pending while its check keeps failing.
            yield Complaint(
                "failed" if _BROKEN.search(message) else "busy", f"{field} is {value}", message, f"{where}.{field}"
            )
    error = status.get("error")
    if isinstance(error, dict) and error.get("message"):
        yield Complaint(
            "failed", "it reports an error", redact(str(error["message"])), f"{where}.error", instant(error.get("time"))
        )
    operation = status.get("operationState")
    if isinstance(operation, dict):
        yield from _phases(operation, f"{where}.operationState")
