"""Chaos Toolkit: the actions of chaostoolkit-kubernetes in an experiment's method and rollbacks."""

from typing import Any

from quorate.kube import Obj, selectors
from quorate.kube.clock import SECOND
from quorate.rehearse.experiments.faults import ANY_POD, Experiment, Fault, PodSelector, seconds

EVERY_NODE = (
    "drain_nodes would drain every node of the cluster: "
    "it needs name, label_selector, count, or pod_label_selector together with pod_namespace"
)
EMPTY_DIR_STAYS = (
    "drain_nodes leaves pods with an emptyDir volume on their node unless delete_pods_with_local_storage is true"
)


def reads(document: Any) -> bool:
    return isinstance(document, dict) and isinstance(document.get("method"), list) and "apiVersion" not in document


def convert(document: Obj, source: str, name: str) -> Experiment:
    out = Experiment(name, source)
    for activity in (*document["method"], *(document.get("rollbacks") or ())):
        pauses = activity.get("pauses") or {}
        out = out.then(Experiment(name, source, length=seconds(pauses.get("before"), 0)))
        if activity.get("type") == "action":
            found = _action(activity.get("provider") or {})
            if isinstance(found, str):
                out = out.then(Experiment(name, source, missing=(f"{activity.get('name') or 'an action'}: {found}",)))
            else:
                out = out.then(Experiment(name, source, (found,)))
        out = out.then(Experiment(name, source, length=seconds(pauses.get("after"), 0)))
    return out


def _action(provider: Obj) -> Fault | str:
    """Return the action as a fault, or why it has none."""
    function, arguments = str(provider.get("func")), provider.get("arguments") or {}
    if not str(provider.get("module")).startswith("chaosk8s"):
        return f"{provider.get('module') or provider.get('path') or provider.get('type')} is not supported"
    match function:
        case "terminate_pods" | "delete_pods":
            return Fault(({"delete-pod": _members(arguments)},), pods=_pods(arguments, "label_selector", "ns"))
        case "drain_nodes":
            return _drain(arguments)
        case "uncordon_node":
            return Fault((), ("uncordon",))
        case "delete_nodes":
            step = {"reclaim": {"nodes": _members({**arguments, "qty": arguments.get("count")}), "notice": "0s"}}
            return Fault((step,), pods=_pods(arguments, "pod_label_selector", "pod_namespace"))
    return f"{function} is not supported"


def _drain(arguments: Obj) -> Fault | str:
    """Return the drain. Without a number it takes all nodes that the arguments choose."""
    by_pod, by_node = _chosen_by_pod(arguments), arguments.get("name") or arguments.get("label_selector")
    count = arguments.get("count")
    if not by_pod and not by_node and count is None:
        return EVERY_NODE
    number = {"qty": 1} if arguments.get("name") else {"qty": count, "all": count is None}
    step = {"drain": {"nodes": _members(number), "within": f"{seconds(arguments.get('timeout'), 120) // SECOND}s"}}
    stays = "" if arguments.get("delete_pods_with_local_storage") else EMPTY_DIR_STAYS
    pods = _pods(arguments, "pod_label_selector", "pod_namespace") if by_pod else ANY_POD
    return Fault((step,), pods=pods, spares_empty_dir=stays)


def _chosen_by_pod(arguments: Obj) -> bool:
    """Whether nodes are chosen by their pods: chaostoolkit-kubernetes ignores the selector if the namespace is missing."""
    return bool(arguments.get("pod_label_selector") and arguments.get("pod_namespace"))


def _members(arguments: Obj) -> Any:
    """Return the members that it hits. Of the pods that it could take, the drill takes the leader first."""
    number = arguments.get("qty")
    if arguments.get("all"):
        return "all"
    if not isinstance(number, int) or number < 1:
        return "leader"
    return f"{min(number, 100)}%" if arguments.get("mode") == "percentage" else number


def _pods(arguments: Obj, labels: str, namespace: str) -> PodSelector:
    if not arguments.get(labels) and not arguments.get("name_pattern"):
        return ANY_POD
    try:
        selector = selectors.parse(arguments.get(labels) or "")
    except ValueError:
        selector = selectors.NOTHING
    return PodSelector((arguments.get(namespace) or "default",), selector, str(arguments.get("name_pattern") or ""))
