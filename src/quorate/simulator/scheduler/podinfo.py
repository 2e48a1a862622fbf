"""A pod as the scheduler sees it: requests, affinity terms and topology spread constraints."""

from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Any, Generic, NamedTuple, TypeVar

import orjson

from quorate.kube import Obj
from quorate.kube.caches import trimmed
from quorate.kube.names import HOSTNAME, ZONE
from quorate.kube.objects import condition_of, controller_of, field_at, is_terminating, namespace_of, status_of
from quorate.kube.pod import claim_names, host_ports, is_active, node_of, pod_requests, scoring_requests
from quorate.kube.ports import Reader
from quorate.kube.selectors import EVERYTHING, PREFERRED, REQUIRED, Requirement, Selector, selector
from quorate.kube.taints import untolerated
from quorate.simulator.runtime.controller import Key

# Affinity terms: which pods a term matches, by namespace and label (Kubernetes: scheduler/framework, AffinityTerm).

Labels = Mapping[str, str]
NamespaceLabels = Callable[[str], Labels]
"""Returns the labels of a namespace."""
T = TypeVar("T")


class Term:
    """Matches pods of some namespaces by label; they are counted per value of the node label `topology_key`.

    `namespace_selector` adds further namespaces by their labels; None for none. Terms with the same content are equal; those
    that differ only in the topology key have the same `selection`. `required_labels` are those of the selector.
    """

    def __init__(
        self, namespaces: frozenset[str], namespace_selector: Selector | None, selector: Selector, topology_key: str
    ) -> None:
        self.namespaces, self.namespace_selector = namespaces, namespace_selector
        self.selector, self.topology_key = selector, topology_key
        over = "-" if namespace_selector is None else _text(namespace_selector)
        self.selection = f"{','.join(sorted(namespaces))}|{over}|{_text(selector)}"
        self.required_labels = _required_labels(selector)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Term) and self.selection == other.selection and self.topology_key == other.topology_key

    def __hash__(self) -> int:
        return hash((self.selection, self.topology_key))

    def matches(self, namespace: str, labels: Labels, namespace_labels: NamespaceLabels) -> bool:
        if namespace not in self.namespaces and (
            self.namespace_selector is None or not self.namespace_selector.matches(namespace_labels(namespace))
        ):
            return False
        return self.selector.matches(labels)


def _text(label_selector: Selector) -> str:
    return "" if label_selector.nothing else repr([(r.key, r.operator, r.values) for r in label_selector.requirements])


def affinity_term(raw: Obj, namespace: str, labels: Labels) -> Term:
    """Parse a PodAffinityTerm of a pod of this namespace with these labels."""
    keys = raw.get("matchLabelKeys"), raw.get("mismatchLabelKeys")
    own = tuple((k, labels[k]) for ks in keys for k in ks or () if k in labels) if any(keys) else ()
    return _term(orjson.dumps(raw), namespace, own)


@lru_cache(maxsize=4096)
def _term(raw_text: bytes, namespace: str, own: tuple[tuple[str, str], ...]) -> Term:
    raw = orjson.loads(raw_text)
    label_selector = selector(raw.get("labelSelector"))
    own_labels = dict(own)
    requirements = [Requirement(k, "in", (own_labels[k],)) for k in raw.get("matchLabelKeys") or () if k in own_labels]
    requirements += [
        Requirement(k, "notin", (own_labels[k],)) for k in raw.get("mismatchLabelKeys") or () if k in own_labels
    ]
    names, over = raw.get("namespaces"), raw.get("namespaceSelector")
    if not names and over is None:
        names = [namespace]
    return Term(
        frozenset(names or ()),
        None if over is None else selector(over),
        narrowed(label_selector, requirements),
        raw["topologyKey"],
    )


def narrowed(label_selector: Selector, requirements: list[Requirement]) -> Selector:
    """Add requirements to a selector. One that matches nothing stays as it is."""
    if label_selector.nothing or not requirements:
        return label_selector
    return Selector(
        tuple(sorted({*label_selector.requirements, *requirements}, key=lambda r: (r.key, r.operator, r.values)))
    )


class SelectorIndex(Generic[T]):
    """Finds items by the labels that their term could match, without going through all of them."""

    def __init__(self) -> None:
        self._pairs: dict[tuple[str, str] | None, dict[Any, T]] = {}
        """By a label that the term requires; under None those that require none."""

    def put(self, key: Any, term: Term, item: T) -> None:
        for pair in (None,) if term.required_labels is None else term.required_labels:
            self._pairs.setdefault(pair, {})[key] = item

    def drop(self, key: Any, term: Term) -> None:
        for pair in (None,) if term.required_labels is None else term.required_labels:
            found = self._pairs.get(pair, {})
            found.pop(key, None)
            if not found:
                self._pairs.pop(pair, None)

    def candidates(self, labels: Labels) -> list[T]:
        """Return the items whose term may match these labels, each once."""
        return [item for pair in (*labels.items(), None) if pair in self._pairs for item in self._pairs[pair].values()]


def _required_labels(label_selector: Selector) -> tuple[tuple[str, str], ...] | None:
    """Return the (key, value) pairs of which an object must have one to match; None if any labels might match."""
    if label_selector.nothing:
        return ()
    for requirement in label_selector.requirements:
        if requirement.operator in ("=", "in"):
            return tuple((requirement.key, value) for value in requirement.values)
    return None


# A pod as the scheduler sees it, parsed once and again only if its spec or labels change.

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
        self.claims = tuple(f"{self.namespace}/{name}" for name in claim_names(pod))
        self.affinity: tuple[Term, ...] = ()
        self.anti_affinity: tuple[Term, ...] = ()
        self.preferred_terms: tuple[tuple[Term, int], ...] = ()
        self.node_name, self.nominated = "", ""
        self._signature = b""
        affinity = spec.get("affinity")
        if affinity:
            self._read_affinity(affinity)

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


def required_node_selector(spec: Obj) -> Obj | None:
    """Return the required part of spec.affinity.nodeAffinity: a NodeSelector."""
    return field_at(spec, "affinity", "nodeAffinity").get(REQUIRED)


def selects_nodes(spec: Obj) -> bool:
    """Whether a pod has a nodeSelector or a required node affinity."""
    return bool(spec.get("nodeSelector")) or required_node_selector(spec) is not None


def same_for_scheduling(old: Obj, new: Obj) -> bool:
    """Whether two versions of a pod differ at most in fields that do not affect scheduling (status, annotations)."""
    before, after = old["metadata"], new["metadata"]
    return (
        all(before.get(field) == after.get(field) for field in ("deletionTimestamp", "labels"))
        and old["spec"] == new["spec"]
    )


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
    return not node_of(pod) and is_ours(pod) and is_active(pod)


def is_gated(pod: Obj) -> bool:
    return bool(pod["spec"].get("schedulingGates"))


def nominated_node(pod: Obj) -> str:
    return status_of(pod).get("nominatedNodeName") or ""


def was_unschedulable(pod: Obj) -> bool:
    found = condition_of(pod, "PodScheduled")
    return found is not None and found["status"] == "False" and found.get("reason") == "Unschedulable"


# Topology spread constraints, parsed from a pod, with selector and node policies.

OWNERS = {
    "ReplicaSet": "replicasets.apps",
    "StatefulSet": "statefulsets.apps",
    "ReplicationController": "replicationcontrollers",
}


class Constraint(NamedTuple):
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
    return (f"{namespace_of(service)}/{key}={value}",)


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
