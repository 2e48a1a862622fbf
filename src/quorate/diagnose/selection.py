"""Pods and workloads by their labels, and Services by those that they select: by index, as large namespaces have thousands."""

from collections.abc import Iterable, Mapping, Sequence

from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, labels_of, uid_of
from quorate.kube.selectors import Selector, SelectorIndex, of_labels
from quorate.model.evidence import Evidence, remembered

Index = dict[tuple[str, str], list[Obj]]


def labels_of_pods(obj: Obj) -> Mapping[str, str]:
    """Return the labels of a pod, or those that a workload gives its pods."""
    holder = obj if obj["kind"] == "Pod" else obj["spec"].get("template") or {}
    return labels_of(holder)


def with_labels(evidence: Evidence, resource: str, namespace: str, wanted: Selector) -> Sequence[Obj]:
    """Return the pods or workloads of a namespace whose pods a selector matches."""
    if wanted.nothing:
        return ()
    pairs = [(r.key, r.values[0]) for r in wanted.requirements if r.operator in ("=", "in") and len(r.values) == 1]
    candidates = evidence.list(resource, namespace)
    if pairs:
        index = _index(evidence, resource, namespace)
        candidates = min((index.get(pair, []) for pair in pairs), key=len)
    return [o for o in candidates if wanted.matches(labels_of_pods(o))]


def services_selecting(evidence: Evidence, namespace: str, labels: Mapping[str, str]) -> list[Obj]:
    """Return the Services that select pods with these labels, by name."""
    return _services_by_selector(evidence, namespace).matching(labels)


@remembered
def _services_by_selector(evidence: Evidence, namespace: str) -> SelectorIndex:
    return SelectorIndex((of_labels(s["spec"].get("selector")), s) for s in evidence.list("services", namespace))


@remembered
def _index(evidence: Evidence, resource: str, namespace: str) -> Index:
    index: Index = {}
    for obj in evidence.list(resource, namespace):
        for pair in labels_of_pods(obj).items():
            index.setdefault(pair, []).append(obj)
    return index


@remembered
def selected_workloads(evidence: Evidence, namespace: str, labels: Selector) -> list[Obj]:
    """Return the workloads whose pods, or whose templates, have these labels."""
    found = [workload_of(evidence, p) for p in with_labels(evidence, "pods", namespace, labels)]
    for kind, resource in WORKLOADS.items():
        for workload in with_labels(evidence, resource, namespace, labels):
            if labels_of_pods(workload) and (kind != "ReplicaSet" or workload_of(evidence, workload) is workload):
                found.append(workload)
    return unique(found)


def unique(found: Iterable[Obj]) -> list[Obj]:
    return list({uid_of(o): o for o in found}.values())
