"""Validation of updates of a Pod's status (core/validation, ValidatePodStatusUpdate)."""

from collections.abc import Sequence
from ipaddress import ip_address

from quorate.kube import Obj
from quorate.kube.names import dns1123_subdomain_errors, qualified_name_errors
from quorate.simulator.apiserver.validation.errors import (
    FieldError,
    duplicate,
    each_invalid,
    forbidden,
    immutable,
    invalid,
)
from quorate.simulator.apiserver.validation.texts import ip_errors

_STATUSES = ("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses")
_CONDITIONS = frozenset({"PodScheduled", "PodReadyToStartContainers", "Initialized", "ContainersReady", "Ready"})
"""The conditions of every pod, whose names are valid."""


def status_changes(new: Obj, old: Obj) -> list[FieldError]:
    status, old_status = new.get("status") or {}, old.get("status") or {}
    errors: list[FieldError] = []
    for i, condition in enumerate(status.get("conditions") or ()):
        kind = condition.get("type", "")
        if kind not in _CONDITIONS:
            errors += each_invalid(f"metadata.conditions[{i}].Type", kind, qualified_name_errors(kind))
    if new["spec"] is not old["spec"] and (new["spec"].get("nodeName") or "") != (old["spec"].get("nodeName") or ""):
        errors.append(forbidden("status.nodeName", "may not be changed directly"))
    nominated = status.get("nominatedNodeName")
    if nominated and nominated != old_status.get("nominatedNodeName"):
        errors += each_invalid("status.nominatedNodeName", nominated, dns1123_subdomain_errors(nominated))
    qos = status.get("qosClass")
    if qos and qos != old_status.get("qosClass"):
        errors.append(immutable("status.qosClass", qos))
    for field in _STATUSES:
        if old_status.get(field):
            errors += _transitions(field, status.get(field) or (), old_status[field], old["spec"])
    if status.get("podIPs"):
        errors += _ips("status.podIPs", status["podIPs"])
    if status.get("hostIPs"):
        first = status["hostIPs"][0].get("ip", "")
        if status.get("hostIP", "") != first:
            errors.append(invalid("status.hostIPs[0].ip", first, "must be equal to `hostIP`"))
        errors += _ips("status.hostIPs", status["hostIPs"])
    return errors


def _transitions(field: str, new: Sequence[Obj], old: Sequence[Obj], spec: Obj) -> list[FieldError]:
    """Validate that a terminated container that does not restart stays terminated."""
    policy = "Never" if field == "ephemeralContainerStatuses" else spec.get("restartPolicy")
    if policy == "Always":
        return []
    restart_policies: dict[str | None, str | None] = {}
    for containers in ("containers", "initContainers"):
        restart_policies |= {c.get("name"): c.get("restartPolicy") for c in spec.get(containers) or ()}
    errors: list[FieldError] = []
    for i, status in enumerate(old):
        terminated = (status.get("state") or {}).get("terminated")
        if (
            not terminated
            or (terminated.get("exitCode") and policy == "OnFailure")
            or restart_policies.get(status.get("name")) is not None
        ):
            continue
        for new_status in new:
            if new_status.get("name") == status.get("name") and not (new_status.get("state") or {}).get("terminated"):
                errors.append(
                    forbidden(f"status.{field}[{i}].state", "may not be transitioned to non-terminated state")
                )
    return errors


def _ips(field: str, pod_ips: Sequence[Obj]) -> list[FieldError]:
    if len(pod_ips) == 1 and not ip_errors(pod_ips[0].get("ip", "")):
        return []
    errors: list[FieldError] = []
    texts = [entry.get("ip", "") for entry in pod_ips]
    for i, text in enumerate(texts):
        messages = ip_errors(text)
        if messages:
            errors += each_invalid(f"{field}[{i}]", text, messages)
    if len(texts) > 1 and not errors:
        families = {ip_address(text).version for text in texts}
        if len(families) < len(texts):
            shown = [{"IP": text} for text in texts]
            errors.append(invalid(field, shown, "may specify no more than one IP for each IP family"))
        errors += [duplicate(f"{field}[{i}]", {"IP": t}) for i, t in enumerate(texts) if t in texts[:i]]
    return errors
