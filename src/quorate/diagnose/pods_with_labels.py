"""Pods and workloads by their labels, and Services by those that they select: found by index, because large namespaces have thousands."""

from collections.abc import Mapping, Sequence

from quorate.kube import Obj
from quorate.kube.selectors import Selector, SelectorIndex, of_labels
from quorate.model.evidence import Evidence

Index = dict[tuple[str, str], list[Obj]]


def labels_of_pods(obj: Obj) -> Mapping[str, str]:
    """Return the labels of a pod, or those that a workload gives its pods."""
    holder = obj if obj["kind"] == "Pod" else obj["spec"].get("template") or {}
    return (holder.get("metadata") or {}).get("labels") or {}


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
    key = f"services in {namespace} by selector"
    if key not in evidence.cache:
        services = evidence.list("services", namespace)
        evidence.cache[key] = SelectorIndex((of_labels(s["spec"].get("selector")), s) for s in services)
    index: SelectorIndex = evidence.cache[key]
    return index.matching(labels)


def _index(evidence: Evidence, resource: str, namespace: str) -> Index:
    key = f"{resource} in {namespace} by label"
    if key not in evidence.cache:
        index: Index = evidence.cache.setdefault(key, {})
        for obj in evidence.list(resource, namespace):
            for pair in labels_of_pods(obj).items():
                index.setdefault(pair, []).append(obj)
    found: Index = evidence.cache[key]
    return found
