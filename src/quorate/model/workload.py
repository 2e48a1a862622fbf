"""The StatefulSets and Deployments that are rehearsed: their quorum, readiness probes, claims and update strategy."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from quorate.drills.pod_data import is_folder_of_node, keeps_data
from quorate.kube.clock import SECOND, Duration
from quorate.kube.selectors import matches
from quorate.kube.strings import strings_in
from quorate.kube.times import parse_duration
from quorate.simulator.runtime.plan import Obj
from quorate.software.entry import Tells

QUORUM = "quorate.dev/quorum"
"""Annotation on a StatefulSet: how many members must serve. The default is a majority of the replicas."""

FAILOVER = "quorate.dev/failover"
"""Annotation on a StatefulSet: how long its members wait for a leader whose node has lost power, e.g. "30s"."""


REHEARSED = "rehearsal.quorate.dev/rehearsed"
"""Annotation on a Deployment that is rehearsed, see quorate.drills.deployments."""
RESOURCES = {"StatefulSet": "statefulsets.apps", "Deployment": "deployments.apps"}


class AnnotationError(ValueError):
    """An annotation of a StatefulSet has an invalid value."""


@dataclass(frozen=True, slots=True)
class Workload:
    """A StatefulSet or Deployment that is rehearsed.

    replicas              how many members it has
    shared_claim          the claim on which all its pods keep their data; "" if each has its own, or none
    has_readiness_probe   whether any of its containers has one
    has_volumes           whether its pods have volumes that outlive them
    stays_on_nodes        whether these are folders of the nodes, which a pod loses when it moves
    claim_templates       names of its volumeClaimTemplates; a member's data is on all of them
    first_ordinal         spec.ordinals.start
    service               its governing Service if the members find each other through it, else ""
    ordered               podManagementPolicy OrderedReady: each pod is created when the one before is ready
    on_delete             updateStrategy OnDelete: pods get a new revision only after they are deleted manually
    partition             how many of the lowest members an update leaves at the old revision
    failover              how long members wait for a leader whose node has lost power, in microseconds
    missing_service       its governing Service if members are named by it, but the manifests do not contain it; else ""
    probe_tolerance       how long its readiness probe may fail before the pod is unready, in microseconds
    has_quorum            whether the user has said how many members must serve
    starts_alone          whether a member becomes ready without the others
    probe_tells           what its readiness probe tells, see quorate.software.entry; None without a probe
    """

    namespace: str
    name: str
    replicas: int
    quorum: int
    has_readiness_probe: bool
    claim_templates: tuple[str, ...]
    first_ordinal: int = 0
    service: str = ""
    ordered: bool = False
    on_delete: bool = False
    partition: int = 0
    failover: Duration = 0
    missing_service: str = ""
    probe_tolerance: Duration = 30 * SECOND
    has_quorum: bool = False
    has_volumes: bool = False
    stays_on_nodes: bool = False
    probe_tells: Tells | None = None
    starts_alone: bool = False
    kind: str = "StatefulSet"
    shared_claim: str = ""

    @property
    def resource(self) -> str:
        return RESOURCES[self.kind]

    @property
    def title(self) -> str:
        return title(self.namespace, self.name)

    @property
    def needs_peers(self) -> bool:
        """Whether its readiness probe passes only with the help of other members."""
        return self.probe_tells in ("joined", "member", "group") and not self.starts_alone

    def pod_name(self, ordinal: int) -> str:
        """The name of a member. The pods of a Deployment have other names each time, so theirs are "pg", or "pg pod 1"."""
        if self.kind == "Deployment":
            return self.name if self.replicas == 1 else f"{self.name} pod {ordinal + 1}"
        return f"{self.name}-{ordinal}"

    @property
    def ordinals(self) -> range:
        return range(self.first_ordinal, self.first_ordinal + self.replicas)

    @property
    def updated_ordinals(self) -> tuple[int, ...]:
        """The ordinals that an update replaces."""
        return tuple(self.ordinals[self.partition :])


def is_rehearsed(obj: Obj) -> bool:
    """Whether the object's pods are members of an application."""
    if obj["kind"] == "Deployment":
        return REHEARSED in (obj["metadata"].get("annotations") or {})
    return bool(obj["kind"] == "StatefulSet")


def shared_claim(obj: Obj) -> str:
    """Return the claim that the pod template names, so that all pods have the same; "" if there is none.

    If a StatefulSet has volumeClaimTemplates, its data is there.
    """
    return "" if obj["spec"].get("volumeClaimTemplates") else next(named_claims(obj), "")


def named_claims(obj: Obj) -> Iterator[str]:
    """Yield the claims that the pod template names."""
    return claims_of_pod(obj["spec"]["template"])


def claims_of_pod(pod: Obj) -> Iterator[str]:
    """Yield the claims that a pod or a pod template mounts."""
    for volume in pod["spec"].get("volumes") or ():
        if name := (volume.get("persistentVolumeClaim") or {}).get("claimName"):
            yield str(name)


def title(namespace: str, name: str) -> str:
    return name if namespace == "default" else f"{namespace}/{name}"


def title_of(stateful_set: Obj) -> str:
    return title(namespace_of(stateful_set), stateful_set["metadata"]["name"])


def namespace_of(obj: Obj) -> str:
    """Return the namespace in a manifest, by default "default"."""
    return (obj.get("metadata") or {}).get("namespace") or "default"


def workload_of(stateful_set: Obj, quorum: int | None = None, objects: Sequence[Obj] = ()) -> Workload:
    """Return the workload that a StatefulSet or Deployment describes.

    `quorum` overrides the annotation. `objects` are all objects of the manifests. Raises AnnotationError.
    """
    meta, spec = stateful_set["metadata"], stateful_set["spec"]
    replicas = spec.get("replicas")
    replicas = 1 if replicas is None else replicas
    strategy = spec.get("updateStrategy") or {}
    pod_spec = spec["template"]["spec"]
    return Workload(
        namespace=namespace_of(stateful_set),
        name=meta["name"],
        replicas=replicas,
        quorum=_quorum(stateful_set, replicas, quorum),
        has_readiness_probe=any("readinessProbe" in c for c in pod_spec.get("containers") or ()),
        claim_templates=tuple(t["metadata"]["name"] for t in spec.get("volumeClaimTemplates") or ()),
        first_ordinal=(spec.get("ordinals") or {}).get("start") or 0,
        service=peer_service(stateful_set, objects),
        ordered=stateful_set["kind"] == "StatefulSet" and spec.get("podManagementPolicy") != "Parallel",
        on_delete=strategy.get("type") == "OnDelete",
        partition=(strategy.get("rollingUpdate") or {}).get("partition") or 0,
        failover=_failover(meta),
        missing_service=missing_service(stateful_set, objects),
        probe_tolerance=_probe_tolerance(pod_spec),
        stays_on_nodes=any(map(is_folder_of_node, pod_spec.get("volumes") or ())),
        has_volumes=bool(spec.get("volumeClaimTemplates")) or any(map(keeps_data, pod_spec.get("volumes") or ())),
        has_quorum=quorum is not None or QUORUM in (meta.get("annotations") or {}),
        kind=stateful_set["kind"],
        shared_claim=shared_claim(stateful_set),
    )


def _probe_tolerance(pod_spec: Obj) -> Duration:
    probes = [c["readinessProbe"] for c in pod_spec.get("containers") or () if c.get("readinessProbe")]
    return min((p.get("periodSeconds", 10) * p.get("failureThreshold", 3) * SECOND for p in probes), default=0)


def _quorum(stateful_set: Obj, replicas: int, quorum: int | None) -> int:
    name = stateful_set["metadata"]["name"]
    annotation = (stateful_set["metadata"].get("annotations") or {}).get(QUORUM)
    if quorum is None and annotation is not None:
        try:
            quorum = int(annotation)
        except ValueError:
            raise AnnotationError(f'StatefulSet {name}: annotation {QUORUM} is "{annotation}", not a number') from None
    if quorum is None:
        quorum = replicas // 2 + 1
    if replicas and not 1 <= quorum <= replicas:
        count = "1 replica" if replicas == 1 else f"{replicas} replicas"
        raise AnnotationError(f"StatefulSet {name}: a quorum of {quorum} is not possible with {count}")
    return quorum


def _failover(meta: Obj) -> Duration:
    annotation = (meta.get("annotations") or {}).get(FAILOVER)
    try:
        return parse_duration(annotation) if annotation is not None else 0
    except ValueError as error:
        raise AnnotationError(f"StatefulSet {meta['name']}: annotation {FAILOVER}: {error}") from None


def peer_service(stateful_set: Obj, objects: Sequence[Obj]) -> str:
    """Return the governing Service if the members find each other through it, else "".

    They do if the pod template or a ConfigMap in the same namespace contains a name like "etcd-1.etcd" or "$(POD_NAME).etcd".
    """
    service = stateful_set["spec"].get("serviceName")
    if not service:
        return ""
    set_name = re.escape(stateful_set["metadata"]["name"])
    peer_name = re.compile(rf"(?:{set_name}-\d+|[)}}])\.{re.escape(service)}(?![-\w])")
    namespace = namespace_of(stateful_set)
    sources: list[Any] = [stateful_set["spec"]["template"].get("spec")]
    sources += [o.get("data") for o in objects if o.get("kind") == "ConfigMap" and namespace_of(o) == namespace]
    return service if any(peer_name.search(text) for source in sources for text in strings_in(source)) else ""


def missing_service(stateful_set: Obj, objects: Sequence[Obj], is_group: bool = False) -> str:
    """Return the governing Service if its members need it and the manifests have none; "" if they have, or do not need it.

    `is_group`: the members look for each other. Then it is missing if the manifests have another Service for the same pods.
    """
    name, namespace = stateful_set["spec"].get("serviceName") or "", namespace_of(stateful_set)
    if any((o["kind"], o["metadata"].get("name"), namespace_of(o)) == ("Service", name, namespace) for o in objects):
        return ""
    is_needed = _is_in_names(stateful_set, objects, name) or (is_group and any(services_of(stateful_set, objects)))
    return name if is_needed else ""


def _is_in_names(stateful_set: Obj, objects: Sequence[Obj], service: str) -> bool:
    """Whether something uses names that resolve only with this Service, such as "etcd-1.etcd" or the output of hostname -f."""
    if not service:
        return False
    name = re.compile(rf"[\w)}}]\.{re.escape(service)}(?![-\w])|hostname\s+(?:-[fd]|--fqdn|--domain)\b")
    namespace = namespace_of(stateful_set)
    sources = [stateful_set["spec"]["template"].get("spec")]
    sources += [o.get("data") for o in objects if o.get("kind") == "ConfigMap" and namespace_of(o) == namespace]
    return any(name.search(text) for source in sources for text in strings_in(source))


def services_of(workload: Obj, objects: Sequence[Obj]) -> Iterator[str]:
    """Yield the names of the Services that select its pods."""
    labels = (workload["spec"]["template"].get("metadata") or {}).get("labels") or {}
    for service in (o for o in objects if o["kind"] == "Service" and namespace_of(o) == namespace_of(workload)):
        selector = (service.get("spec") or {}).get("selector")
        if selector and matches({"matchLabels": selector}, labels):
            yield service["metadata"].get("name") or ""


def budgets_for(objects: Sequence[Obj], stateful_set: Obj) -> list[Obj]:
    """Return the PodDisruptionBudgets that select the StatefulSet's pods."""
    template = stateful_set["spec"]["template"].get("metadata") or {}
    metadata = {"labels": template.get("labels") or {}, "namespace": namespace_of(stateful_set)}
    return budgets_of_pod((o for o in objects if o["kind"] == "PodDisruptionBudget"), {"metadata": metadata})


def budgets_of_pod(budgets: Iterable[Obj], pod: Obj) -> list[Obj]:
    """Return the PodDisruptionBudgets that select this pod."""
    labels = pod["metadata"].get("labels") or {}
    return [
        b
        for b in budgets
        if namespace_of(b) == namespace_of(pod) and matches((b.get("spec") or {}).get("selector"), labels)
    ]
