"""A running pod was to get other resources in place, and its node cannot give them now, or never."""

from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import condition
from quorate.model.command import describe
from quorate.model.events import instant
from quorate.model.fix import Fix, Patch, Step
from quorate.model.pod_state import PodState
from quorate.model.unseen import is_from_text

Obj = dict[str, Any]

ID = "resize-pending"
TITLE = "A pod cannot be resized in place"
NEEDS = ("pods", "nodes", "events")

_ROOM = lazy_regex(r"enough (?:resource|capacity): (\w+), requested: (\d+)(?:, used: (\d+))?, capacity: (\d+)")


def detect(case: Case) -> Hypothesis | None:
    for pod in case.pods:
        found = _pending(pod.pod)
        if found is not None and pod.stage != "terminating":
            return _finding(case, pod, *found)
    return None


def _pending(pod: Obj) -> tuple[str, str, Instant | None, str] | None:
    """Return (reason, message, since, field) of a resize that is not done: a condition since 1.33, `status.resize` before."""
    pending, running = condition(pod, "PodResizePending"), condition(pod, "PodResizeInProgress")
    for found, reasons in ((pending, ("Deferred", "Infeasible")), (running, ("Error",))):
        if found is not None and found.get("status") == "True" and found.get("reason") in reasons:
            since = instant(found.get("lastTransitionTime"))
            return str(found["reason"]), str(found.get("message") or ""), since, f"condition {found['type']}"
    if pending is not None and pending.get("status") == "True" and is_from_text(pod):
        return "Pending", "", None, "condition PodResizePending"  # A description does not print the reason.
    word = str((pod.get("status") or {}).get("resize") or "")
    return (word, "", None, "status.resize") if word in ("Deferred", "Infeasible") else None


def _finding(
    case: Case, pod: PodState, reason: str, message: str, since: Instant | None, field: str
) -> Hypothesis | None:
    changes = _changes(pod.pod)
    wanted = "; ".join(f"{n}: {_amounts(c['spec'])}" for n, c in changes.items()) or "other resources"
    present = "; ".join(f"{n}: {_amounts(c['actual'])}" for n, c in changes.items())
    room = _ROOM.search(message)
    if reason == "Deferred":
        problem = f"its node {pod.node} has not that much left now, so the resize is deferred"
        remedy = f"Ask for less, free some of what {pod.node} has, or run the pod on an emptier node"
    elif reason == "Infeasible":
        problem = f"its node {pod.node} can never give it that, so the resize is infeasible"
        remedy = f"Ask for no more than {pod.node} has, or run the pod on a larger node"
    elif reason == "Pending":
        problem, remedy = (
            f"its node {pod.node} has no room for it",
            "Ask for less, or run the pod on a node with more room",
        )
    else:
        problem, remedy = "its node fails to do it", "See what the kubelet says, and ask for what the pod had"
    if room is not None and room[1] == "cpu" and room[3]:
        remedy += f"; {int(room[4]) - int(room[3])}m CPU are left there"
    assessment = Assessment().supports(
        0.9, f"{reason}{f': {message}' if message else ''}", f"{pod.label} {field}", since
    )
    if present:
        assessment.supports(0.3, f"it asks for {wanted}, and has {present}", f"{pod.label} status.containerStatuses")
    for event in case.events_of(pod.pod, "ResizeDeferred", "ResizeInfeasible", "ResizeError")[-1:]:
        assessment.supports(0.3, event.message.partition(": {")[0], f"event on {pod.label}", event.first)
    back = {"spec": {"containers": [{"name": n, "resources": c["actual"]} for n, c in changes.items()]}}
    commands: list[Step] = [describe("node", pod.node)]
    if changes:
        commands.append(Patch(case.ref_to("Pod", pod.name), back, "strategic", "resize"))
    advice = Fix(
        f"{remedy}. The pod runs on as it was: nothing is urgent",
        tuple(commands),
        "the patch takes the resize back; to delete the pod interrupts what it serves" if changes else "",
    )
    is_new = reason == "Deferred" and since is not None and case.now - since < MINUTE
    sentence = f"{pod.name} was to get {wanted} in place, and {problem}"
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[pod.label, case.label],
        since=since,
        severity="notice" if is_new else "problem",
        advice=advice,
    )


def _changes(pod: Obj) -> dict[str, dict[str, Obj]]:
    """Return by container the resources of the spec, and those that it has, as far as they differ."""
    out = {}
    statuses = {s["name"]: s for s in pod["status"].get("containerStatuses") or ()}
    for container in pod["spec"]["containers"]:
        spec, status = container.get("resources") or {}, statuses.get(container["name"]) or {}
        actual = status.get("resources") or {"requests": status.get("allocatedResources") or {}}
        fields = [f for f in ("requests", "limits") if actual.get(f) and spec.get(f) and actual[f] != spec[f]]
        if fields:
            out[container["name"]] = {"spec": {f: spec[f] for f in fields}, "actual": {f: actual[f] for f in fields}}
    return out


def _amounts(resources: Obj) -> str:
    found = resources.get("requests") or resources.get("limits") or {}
    return ", ".join(f"{amount} {name}" for name, amount in sorted(found.items()))
