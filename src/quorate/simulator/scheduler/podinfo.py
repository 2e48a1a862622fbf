"""A pod as the scheduler sees it, parsed once and again only if its spec or labels change."""

from functools import lru_cache
from typing import NamedTuple

import orjson

from quorate.kube import Obj
from quorate.kube.pod import (
    claim_names,
    condition,
    host_ports,
    is_finished,
    is_terminating,
    pod_requests,
    scoring_requests,
)
from quorate.simulator.runtime.plan import Key
from quorate.simulator.scheduler.terms import Term, affinity_term

# What a pod takes of its node. Pods that take the same share one `Requests`.

Port = tuple[str, str, int]
"""(address, protocol, port)"""


class Requests(NamedTuple):
    """In millicores, bytes and counts. `score_cpu` and `score_memory` have defaults for containers without a request."""

    cpu: int
    memory: int
    storage: int
    scalars: tuple[tuple[str, int], ...]
    score_cpu: int
    score_memory: int
    ports: tuple[Port, ...]


def requests_of(spec: Obj) -> Requests:
    """Return the requests of a pod's spec. Pods of one template have different specs, but not in the parts that count."""
    init = spec.get("initContainers")
    parts = (
        [(c.get("resources"), c.get("ports")) for c in spec.get("containers") or ()],
        [(c.get("resources"), c.get("ports"), c.get("restartPolicy")) for c in init] if init else (),
        spec.get("resources"),
        spec.get("overhead"),
    )
    return _requests(orjson.dumps(parts))


@lru_cache(maxsize=1024)
def _requests(parts: bytes) -> Requests:
    containers, init, resources, overhead = orjson.loads(parts)
    spec = {
        "containers": [{"resources": own, "ports": ports} for own, ports in containers],
        "initContainers": [{"resources": own, "ports": ports, "restartPolicy": policy} for own, ports, policy in init],
        "resources": resources,
        "overhead": overhead,
    }
    requested = dict(pod_requests(spec))
    cpu, memory, storage = requested.pop("cpu", 0), requested.pop("memory", 0), requested.pop("ephemeral-storage", 0)
    scalars = tuple((name, amount) for name, amount in requested.items() if amount and name not in ("pods", "storage"))
    return Requests(cpu, memory, storage, scalars, *scoring_requests(spec), tuple(host_ports(spec)))


SCHEDULER = "default-scheduler"


class PodInfo:
    """A pod with its requests and affinity terms.

    node_name         the node that it is counted on; "" while it is pending
    nominated         the node that it is nominated for, without being counted there; "" for none
    affinity          required affinity terms; `anti_affinity` the required anti-affinity terms
    preferred_terms   preferred terms with their weight, which is negative for anti-affinity
    """

    __slots__ = (
        "_signature",
        "affinity",
        "anti_affinity",
        "claims",
        "key",
        "labels",
        "namespace",
        "node_name",
        "nominated",
        "pod",
        "preferred_terms",
        "priority",
        "requests",
        "terminating",
        "uid",
    )

    def __init__(self, pod: Obj) -> None:
        meta, spec = pod["metadata"], pod["spec"]
        self.pod = pod
        self.namespace: str = meta.get("namespace", "")
        self.key: Key = (self.namespace, meta["name"])
        self.uid: str = meta.get("uid", "")
        self.labels: dict[str, str] = meta.get("labels") or {}
        self.terminating = is_terminating(pod)
        self.priority: int = spec.get("priority") or 0
        self.requests = requests_of(spec)
        names = claim_names(pod)
        self.claims = tuple([f"{self.namespace}/{name}" for name in names]) if names else ()
        self.affinity: tuple[Term, ...] = ()
        self.anti_affinity: tuple[Term, ...] = ()
        self.preferred_terms: tuple[tuple[Term, int], ...] = ()
        self.node_name, self.nominated = "", ""
        self._signature = b""
        affinity = spec.get("affinity")
        if affinity:
            self._read_affinity(affinity)

    def take_binding(self, pod: Obj) -> bool:
        """Take the next version of the pod if it only has a node, or labels that no term reads. Return whether it did."""
        meta, spec = pod["metadata"], pod["spec"]
        if spec.get("affinity") or self.terminating or is_terminating(pod) or meta.get("uid", "") != self.uid:
            return False
        if {**self.pod["spec"], "nodeName": spec.get("nodeName")} != spec:
            return False
        self.pod, self.labels, self._signature = pod, meta.get("labels") or {}, b""
        return True

    def signature(self) -> bytes:
        """Return a text that only pods with the same tolerations and node selectors have."""
        if not self._signature:
            spec = self.pod["spec"]
            parts = spec.get("tolerations"), spec.get("nodeSelector"), required_node_selector(spec)
            self._signature = orjson.dumps(parts)
        return self._signature

    def _read_affinity(self, affinity: Obj) -> None:
        if near := affinity.get("podAffinity"):
            self.affinity = self._required(near)
            self.preferred_terms = self._preferred(near, 1)
        if apart := affinity.get("podAntiAffinity"):
            self.anti_affinity = self._required(apart)
            self.preferred_terms += self._preferred(apart, -1)

    def _required(self, rules: Obj) -> tuple[Term, ...]:
        return tuple([self._term(t) for t in rules.get(REQUIRED) or ()])

    def _preferred(self, rules: Obj, sign: int) -> tuple[tuple[Term, int], ...]:
        return tuple([(self._term(t["podAffinityTerm"]), sign * t["weight"]) for t in rules.get(PREFERRED) or ()])

    def _term(self, raw: Obj) -> Term:
        return affinity_term(raw, self.namespace, self.labels)


REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


def required_node_selector(spec: Obj) -> Obj | None:
    """Return the required part of spec.affinity.nodeAffinity: a NodeSelector."""
    affinity = spec.get("affinity")
    node = affinity.get("nodeAffinity") if affinity else None
    return node.get(REQUIRED) if node else None


def selects_nodes(spec: Obj) -> bool:
    """Whether a pod has a nodeSelector or a required node affinity."""
    return bool(spec.get("nodeSelector")) or required_node_selector(spec) is not None


def same_for_scheduling(old: Obj, new: Obj) -> bool:
    """Whether two versions of a pod differ at most in fields that do not affect scheduling (status, annotations)."""
    before, after = old["metadata"], new["metadata"]
    if before.get("deletionTimestamp") != after.get("deletionTimestamp"):
        return False
    labels = before.get("labels")
    if labels is not after.get("labels") and labels != after.get("labels"):
        return False
    return old["spec"] is new["spec"] or bool(old["spec"] == new["spec"])


def only_deletion_requested(old: Obj, new: Obj) -> bool:
    """Whether the only relevant change is that the pod's deletion was requested."""
    before, after = old["metadata"], new["metadata"]
    return bool(
        not before.get("deletionTimestamp")
        and after.get("deletionTimestamp")
        and before.get("labels") == after.get("labels")
        and old["spec"] == new["spec"]
    )


def is_ours(pod: Obj) -> bool:
    return (pod["spec"].get("schedulerName") or SCHEDULER) == SCHEDULER


def is_pending(pod: Obj) -> bool:
    """Whether a pod waits for this scheduler, if only behind a gate."""
    spec = pod["spec"]
    if spec.get("nodeName") or (spec.get("schedulerName") or SCHEDULER) != SCHEDULER:
        return False
    return not pod["metadata"].get("deletionTimestamp") and not is_finished(pod)


def is_gated(pod: Obj) -> bool:
    return bool(pod["spec"].get("schedulingGates"))


def nominated_node(pod: Obj) -> str:
    return (pod.get("status") or {}).get("nominatedNodeName") or ""


def was_unschedulable(pod: Obj) -> bool:
    found = condition(pod, "PodScheduled")
    return found is not None and found["status"] == "False" and found.get("reason") == "Unschedulable"
