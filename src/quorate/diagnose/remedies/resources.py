"""Sets the limits and requests of a container. The user has to give the amounts."""

from typing import Any

from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.revisions import come_back_unchanged, delete_blocking_pods, reached_too_late
from quorate.diagnose.fixing.steps import MissingValueError, Plan, PlanStep, RemedyError
from quorate.kube.quantity import compare
from quorate.model.fix import ObjectRef, Patch

Obj = dict[str, Any]

ID = "resources"
TITLE = "Set a container's resources"
PARAMETERS = {
    "container": "which one, if there are several",
    "memory": "its memory limit",
    "cpu": "its CPU limit",
    "requests.memory": "its memory request",
    "requests.cpu": "its CPU request",
}
NEEDS = ()


def plan(context: RemedyContext) -> Plan:
    case = context.case
    obj = context.workload("StatefulSet", "Deployment", "DaemonSet")
    index, container = _container(context)
    present: Obj = container.get("resources") or {}
    amounts = {
        k: v for k in ("memory", "cpu", "requests.memory", "requests.cpu") if (v := context.quantity(k)) is not None
    }
    if not amounts:
        raise MissingValueError(
            f"say how much {container['name']} should get, e.g. --set {context.parameters.get('resource') or 'memory'}=AMOUNT "
            f"(limits now: {_amounts_text(present.get('limits'))}; requests: {_amounts_text(present.get('requests'))})"
        )
    limits, requests = dict(present.get("limits") or {}), dict(present.get("requests") or {})
    for key, amount in amounts.items():
        kind, _, name = key.rpartition(".")
        (requests if kind else limits)[name] = amount
    for name, amount in limits.items():
        if name in requests and compare(requests[name], amount) > 0:
            raise RemedyError(
                f"{container['name']} would request {requests[name]} of {name}, more than its limit of {amount}"
            )
    new = {**present, **({"limits": limits} if limits else {}), **({"requests": requests} if requests else {})}
    if new == present:
        raise RemedyError(f"{container['name']} has these values already")
    if come_back_unchanged(case) or reached_too_late(case):
        raise RemedyError(
            f"an update of {case.label} would not reach its broken pods first: use the commands of the diagnosis"
        )
    path = f"/spec/template/spec/containers/{index}/resources"
    body = [{"op": "replace" if "resources" in container else "add", "path": path, "value": new}]
    summary = f"give container {container['name']} of {case.label} " + ", ".join(f"{k}={v}" for k, v in amounts.items())
    step = PlanStep(summary, Patch(ObjectRef.of(obj), body, "json"), obj)
    return Plan(ID, summary, (step, *delete_blocking_pods(case)), ("all its pods are replaced, one after the other",))


def _container(context: RemedyContext) -> tuple[int, Obj]:
    containers: list[Obj] = list((context.case.template.get("spec") or {}).get("containers") or ())
    name = str(context.parameters.get("container") or "")
    for index, container in enumerate(containers):
        if container.get("name") == name or (not name and len(containers) == 1):
            return index, container
    known = ", ".join(str(c.get("name")) for c in containers)
    raise RemedyError(
        f"{context.case.label} has no container {name} ({known})"
        if name
        else f"say which: --set container=NAME ({known})"
    )


def _amounts_text(amounts: Obj | None) -> str:
    return ", ".join(f"{k} {v}" for k, v in sorted((amounts or {}).items())) or "none"
