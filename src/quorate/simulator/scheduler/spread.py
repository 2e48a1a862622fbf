"""Topology spread constraints, parsed from a pod, with selector and node policies."""

from dataclasses import dataclass
from functools import lru_cache

import orjson

from quorate.kube import Obj
from quorate.kube.caches import trimmed
from quorate.kube.names import HOSTNAME, ZONE
from quorate.kube.owners import controller_of
from quorate.kube.ports import Reader
from quorate.kube.selectors import EVERYTHING, Requirement, selector
from quorate.kube.taints import untolerated
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.terms import Term, narrowed

OWNERS = {
    "ReplicaSet": "replicasets.apps",
    "StatefulSet": "statefulsets.apps",
    "ReplicationController": "replicationcontrollers",
}


@dataclass(frozen=True, slots=True)
class Constraint:
    """`term` matches the pods that count (namespace, selector, topology key)."""

    term: Term
    max_skew: int
    min_domains: int = 1
    honor_affinity: bool = True
    honor_taints: bool = False

    @property
    def key(self) -> str:
        return self.term.topology_key


def constraints(pod: PodInfo, action: str) -> tuple[Constraint, ...]:
    """Return the pod's constraints whose whenUnsatisfiable is `action`: "DoNotSchedule" or "ScheduleAnyway"."""
    raw = pod.pod["spec"].get("topologySpreadConstraints")
    found = [c for c in raw if c.get("whenUnsatisfiable") == action] if raw else None
    if not found:
        return ()
    own = tuple((k, pod.labels[k]) for c in found for k in c.get("matchLabelKeys") or () if k in pod.labels)
    return _constraints(orjson.dumps(found), pod.namespace, own)


@lru_cache(maxsize=4096)
def _constraints(text: bytes, namespace: str, own: tuple[tuple[str, str], ...]) -> tuple[Constraint, ...]:
    own_labels = dict(own)
    out = []
    for raw in orjson.loads(text):
        requirements = [
            Requirement(k, "in", (own_labels[k],)) for k in raw.get("matchLabelKeys") or () if k in own_labels
        ]
        label_selector = narrowed(selector(raw.get("labelSelector")), requirements)
        term = Term(frozenset((namespace,)), None, label_selector, raw["topologyKey"])
        out.append(
            Constraint(
                term,
                raw["maxSkew"],
                raw.get("minDomains") or 1,
                raw.get("nodeAffinityPolicy", "Honor") == "Honor",
                raw.get("nodeTaintsPolicy", "Ignore") == "Honor",
            )
        )
    return tuple(out)


def default_constraints(pod: PodInfo, reader: Reader) -> tuple[Constraint, ...]:
    """Return the constraints of the default profile for a pod without its own: spread its siblings over hosts and zones.

    Siblings are the pods that its Services and its owner select; without these there are no constraints.
    """
    labels: dict[str, str] = {}
    for service in services_of(pod, reader):
        labels.update(service["spec"]["selector"])
    owner = controller_of(pod.pod)
    owned: bytes | None = None
    if owner is not None and owner["kind"] in OWNERS:
        found = reader.get(OWNERS[owner["kind"]], pod.namespace, owner["name"])
        if found is not None and found["metadata"].get("uid") == owner["uid"]:
            wanted = found["spec"].get("selector")
            wanted = {"matchLabels": wanted} if owner["kind"] == "ReplicationController" else wanted
            owned = trimmed(orjson.dumps(wanted))
    if not labels and owned is None:
        return ()
    return _defaults(tuple(labels.items()), owned, pod.namespace)


@lru_cache(maxsize=4096)
def _defaults(labels: tuple[tuple[str, str], ...], owned: bytes | None, namespace: str) -> tuple[Constraint, ...]:
    label_selector = selector(orjson.loads(owned)) if owned is not None else EVERYTHING
    label_selector = narrowed(label_selector, [Requirement(key, "in", (value,)) for key, value in labels])
    if label_selector.empty:
        return ()
    space = frozenset((namespace,))
    return Constraint(Term(space, None, label_selector, HOSTNAME), 3), Constraint(
        Term(space, None, label_selector, ZONE), 5
    )


def service_labels(service: Obj) -> tuple[str, ...]:
    """Index: one label that a selected pod must have, as "namespace/key=value"; none for a Service without selector."""
    wanted = service["spec"].get("selector")
    if not wanted:
        return ()
    key, value = next(iter(wanted.items()))
    return (f"{service['metadata']['namespace']}/{key}={value}",)


def services_of(pod: PodInfo, reader: Reader) -> list[Obj]:
    """Return the Services that select the pod."""
    out = []
    for key, value in pod.labels.items():
        for service in reader.indexed("services", "label", f"{pod.namespace}/{key}={value}"):
            if service["spec"]["selector"].items() <= pod.labels.items():
                out.append(service)
    return out


def counts(constraint: Constraint, pod: PodInfo, fits_selector: bool, taints: tuple[Obj, ...]) -> bool:
    """Whether a node's pods count under the node policies. `fits_selector`: the pod's node selector and affinity match it."""
    if constraint.honor_affinity and not fits_selector:
        return False
    return not constraint.honor_taints or not untolerated(taints, pod.pod["spec"].get("tolerations"))
