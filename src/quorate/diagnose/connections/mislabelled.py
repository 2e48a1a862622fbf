"""Selectors of NetworkPolicies that select nothing: a slip there keeps out those for whom the policy was written."""

from collections.abc import Iterator, Mapping
from copy import deepcopy
from dataclasses import dataclass
from difflib import SequenceMatcher
from typing import Any

from quorate.diagnose.connections.policies import namespace_labels
from quorate.diagnose.pods_with_labels import labels_of_pods, with_labels
from quorate.kube import Obj
from quorate.kube.network_policies import NAMESPACE_LABEL, POLICIES, NetworkPolicies
from quorate.kube.owners import WORKLOADS
from quorate.kube.selectors import selector
from quorate.model.evidence import Evidence

Labels = Mapping[str, str]

ALIKE = 0.6


@dataclass(frozen=True, slots=True)
class Mislabelled:
    """A selector that selects nothing. With the labels `corrected` the policy would admit a connection that is refused.

    path  the JSON pointer of its matchLabels
    """

    policy: Obj
    path: str
    text: str
    corrected: Labels


def mislabelled(evidence: Evidence, source: Obj, target: Obj, port: int | None, protocol: str) -> Mislabelled | None:
    """Return the selector that was meant to admit a refused connection between two pods; None if none has such a slip."""
    namespaces = dict.fromkeys(p["metadata"].get("namespace", "") for p in (target, source))
    policies = [p for namespace in namespaces for p in evidence.list(POLICIES, namespace)]
    for namespace in namespaces:
        for policy, path, wanted in _idle_selectors(evidence, namespace):
            of_namespaces = path[-1] == "namespaceSelector"
            for pod in (source, target):
                name = pod["metadata"].get("namespace", "")
                space = {NAMESPACE_LABEL: name, **(namespace_labels(evidence, name) or {})}
                labels = space if of_namespaces else pod["metadata"].get("labels") or {}
                corrected = _corrected(wanted, labels)
                if corrected and _admits(evidence, policies, policy, path, corrected, (source, target, port, protocol)):
                    gone = ", ".join(f"{k}={v}" for k, v in wanted.items() if labels.get(k) != v)
                    right = ", ".join(f"{k}={v}" for k, v in corrected.items() if wanted.get(k) != v)
                    what = "namespace" if of_namespaces else "pod"
                    text = f"it selects the label {gone}, which no {what} has; the right one is {right}"
                    return Mislabelled(policy, "/".join(("/spec", *path, "matchLabels")), text, corrected)
    return None


def _idle_selectors(evidence: Evidence, namespace: str) -> list[tuple[Obj, tuple[str, ...], Labels]]:
    """Return the selectors that select nothing in the policies of a namespace: policy, path and matchLabels."""
    key = f"idle selectors of policies in {namespace}"
    if key not in evidence.cache:
        evidence.cache[key] = [
            (policy, path, selects["matchLabels"])
            for policy in evidence.list(POLICIES, namespace)
            for path, selects in _selectors(policy["spec"])
            if selects.get("matchLabels")
            and not selects.get("matchExpressions")
            and not _selects(evidence, policy, selects, path[-1] == "namespaceSelector")
        ]
    found: list[tuple[Obj, tuple[str, ...], Labels]] = evidence.cache[key]
    return found


def _selectors(spec: Obj) -> Iterator[tuple[tuple[str, ...], Obj]]:
    """Yield the selectors of a policy with their paths in its spec."""
    yield ("podSelector",), spec.get("podSelector") or {}
    for direction, side in (("ingress", "from"), ("egress", "to")):
        for i, rule in enumerate(spec.get(direction) or ()):
            for j, peer in enumerate(rule.get(side) or ()):
                for field in ("podSelector", "namespaceSelector"):
                    if peer.get(field):
                        yield (direction, str(i), side, str(j), field), peer[field]


def _selects(evidence: Evidence, policy: Obj, selects: Obj, of_namespaces: bool) -> bool:
    """Whether a selector selects a namespace, or a pod of any namespace or workload that would create one."""
    wanted = selector(selects)
    if of_namespaces:
        spaces = evidence.list("namespaces")
        return not spaces or any(
            wanted.matches({NAMESPACE_LABEL: s["metadata"]["name"], **(s["metadata"].get("labels") or {})})
            for s in spaces
        )
    namespace = policy["metadata"].get("namespace", "")
    if any(with_labels(evidence, r, namespace, wanted) for r in ("pods", *WORKLOADS.values())):
        return True
    jobs = (j["spec"].get("jobTemplate") or {} for j in evidence.list("cronjobs.batch", namespace))
    return any(wanted.matches(labels_of_pods({"kind": "Job", "spec": j.get("spec") or {}})) for j in jobs)


def _corrected(wanted: Labels, labels: Labels) -> Labels:
    """Return the labels that fit, where each wanted one has a similar value, or the same under another key; else nothing."""
    found: dict[str, str] = {}
    for key, value in wanted.items():
        if SequenceMatcher(None, value, labels.get(key, "")).ratio() >= ALIKE:
            found[key] = labels[key]
        elif same := next((k for k, v in labels.items() if v == value), ""):
            found[same] = value
        else:
            return {}
    return found if found != wanted else {}


def _admits(
    evidence: Evidence,
    policies: list[Obj],
    policy: Obj,
    path: tuple[str, ...],
    labels: Labels,
    connection: tuple[Any, ...],
) -> bool:
    """Whether the connection would be admitted with these labels in the policy."""
    changed = deepcopy(policy)
    place: Any = changed["spec"]
    for step in path:
        place = place[int(step)] if isinstance(place, list) else place[step]
    place["matchLabels"] = dict(labels)
    others = [changed if p is policy else p for p in policies]
    return not NetworkPolicies(others, lambda name: namespace_labels(evidence, name)).denying(*connection)
