"""Incomplete dumps, as users provide them. Each view keeps some of the objects, as kubectl shows them."""

from collections.abc import Callable, Iterable
from typing import Any

from scenarios.record import plain

Obj = dict[str, Any]
View = Callable[[list[Obj]], list[Obj]]

ALL = frozenset(
    {
        "Pod",
        "ReplicationController",
        "Service",
        "DaemonSet",
        "Deployment",
        "ReplicaSet",
        "StatefulSet",
        "HorizontalPodAutoscaler",
        "Job",
        "CronJob",
    }
)
"""The kinds of `kubectl get all`."""


def _of(kinds: Iterable[str]) -> View:
    kept = frozenset(kinds)
    return lambda objects: [plain(o) for o in objects if o["kind"] in kept]


def _without(*kinds: str) -> View:
    return lambda objects: [plain(o) for o in objects if o["kind"] not in kinds]


def mute_nodes(objects: list[Obj]) -> list[Obj]:
    """Remove what kubelets report in detail: their events, container messages and previous runs."""
    return [_without_details(plain(o)) for o in objects if not _from_kubelet(o)]


def _from_kubelet(obj: Obj) -> bool:
    if obj["kind"] != "Event":
        return False
    return "kubelet" in (obj.get("reportingComponent"), (obj.get("source") or {}).get("component"))


def _without_details(obj: Obj) -> Obj:
    if obj["kind"] != "Pod":
        return obj
    status = dict(obj.get("status") or {})
    for field in ("containerStatuses", "initContainerStatuses"):
        if status.get(field):
            status[field] = [_without_last_run(c) for c in status[field]]
    return {**obj, "status": status}


def _without_last_run(container: Obj) -> Obj:
    state = container.get("state") or {}
    if state.get("waiting"):
        state = {"waiting": {"reason": state["waiting"].get("reason")}}
    count = min(1, int(container.get("restartCount") or 0))
    return {**container, "state": state, "lastState": {}, "restartCount": count}


VIEWS: dict[str, View] = {
    "as kubectl shows it": lambda objects: [plain(o) for o in objects],
    "mute nodes": mute_nodes,
    "no events": _without("Event"),
    "no nodes": _without("Node", "Lease"),
    "no revisions": _without("ControllerRevision", "ReplicaSet"),
    "get all,events": _of(ALL | {"Event"}),
    "get all": _of(ALL),
    "workloads and pods": _of(("StatefulSet", "Deployment", "Job", "Pod")),
    "pods": _of(("Pod",)),
}
"""Views by name, the most complete first."""
