"""The graph of the evidence: what an object owns, selects, mounts, refers to, runs on and calls.

The edges of an object are found when they are first asked for, so that one workload of a large cluster stays cheap.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Literal

from quorate.diagnose.network.calls import calls_of
from quorate.diagnose.network.settings import pod_spec
from quorate.diagnose.selection import labels_of_pods, selected_workloads, services_selecting, unique
from quorate.diagnose.workload import claim_owner, pods_of, pods_on, workload_of
from quorate.kube import Obj
from quorate.kube.claims import storage_class_name
from quorate.kube.objects import WORKLOADS, created_at, name_of, namespace_of, spec_of, uid_of
from quorate.kube.pod import claim_names, config_references
from quorate.kube.selectors import of_labels, selector
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import ObjectRef

EdgeKind = Literal["owns", "selects", "mounts", "refers to", "runs on", "calls"]
MAX_EDGES = 200


@dataclass(frozen=True, slots=True)
class Edge:
    """`found` is the target; None if it does not exist, or was not read. `where` is the field or setting that makes the edge."""

    kind: EdgeKind
    source: ObjectRef
    target: ObjectRef
    found: Obj | None = field(compare=False, repr=False)
    where: str


Link = tuple[EdgeKind, ObjectRef | Obj, str]
"""An edge without its source."""


@remembered
def edges_from(evidence: Evidence, obj: Obj) -> list[Edge]:
    """Return the edges that leave an object. A workload owns its pods directly, whatever lies between them."""
    source, edges = ObjectRef.of(obj), []
    for kind, target, where in _links(evidence, obj):
        if isinstance(target, dict):
            edges.append(Edge(kind, source, ObjectRef.of(target), target, where))
        elif target.name:
            found = evidence.get(target.resource, target.namespace, target.name)
            edges.append(Edge(kind, source, target, found, where))
    return list(dict.fromkeys(edges))


def targets(evidence: Evidence, obj: Obj, *kinds: EdgeKind) -> list[Obj]:
    """Return the objects that edges of these kinds lead to."""
    return unique(e.found for e in edges_from(evidence, obj) if e.kind in kinds and e.found is not None)


def reachable(evidence: Evidence, obj: Obj) -> list[Edge]:
    """Return the edges that can be reached from an object and from the Services that select it, nearest first, at most MAX_EDGES."""
    labels = labels_of_pods(obj)
    queue = [obj, *(services_selecting(evidence, namespace_of(obj), labels) if labels else ())]
    seen, edges = {uid_of(o) for o in queue}, list[Edge]()
    while queue and len(edges) < MAX_EDGES:
        for edge in edges_from(evidence, queue.pop(0)):
            edges.append(edge)
            if edge.found is not None and uid_of(edge.found) not in seen:
                seen.add(uid_of(edge.found))
                queue.append(edge.found)
    return edges[:MAX_EDGES]


def _links(evidence: Evidence, obj: Obj) -> Iterator[Link]:
    kind, spec, namespace = obj["kind"], spec_of(obj), namespace_of(obj)
    if kind == "Pod" or kind in WORKLOADS:
        yield from _links_of_pods(evidence, obj)
    elif kind in ("Service", "PodDisruptionBudget", "NetworkPolicy"):
        key = "podSelector" if kind == "NetworkPolicy" else "selector"
        wanted = of_labels(spec.get(key)) if kind == "Service" else selector(spec.get(key))
        yield from (("selects", w, f"spec.{key}") for w in selected_workloads(evidence, namespace, wanted))
    else:
        yield from (("owns", o, "ownerReferences") for o in evidence.objects.indexed("*", "owners", uid_of(obj)))
        yield from _references(obj)


def _links_of_pods(evidence: Evidence, obj: Obj) -> Iterator[Link]:
    spec, namespace = pod_spec(obj), namespace_of(obj)
    if obj["kind"] == "Pod":
        yield "runs on", _ref("Node", "", spec.get("nodeName")), "spec.nodeName"
        yield from (("mounts", _ref("PersistentVolumeClaim", namespace, n), "spec.volumes") for n in claim_names(obj))
        if workload_of(evidence, obj) is not obj:
            return  # The rest is said once, of its workload.
    else:
        yield from (("owns", pod, "ownerReferences") for pod in pods_of(evidence, obj))
    yield "refers to", _ref("Service", namespace, spec_of(obj).get("serviceName")), "spec.serviceName"
    yield "refers to", _ref("ServiceAccount", namespace, spec.get("serviceAccountName")), "serviceAccountName"
    for kind, name, keys, _ in config_references(spec):
        yield "refers to", _ref(kind, namespace, name), f"key {', '.join(keys)}" if keys else "all keys"
    for call in calls_of(evidence, obj):
        if call.service is not None or call.address.sure:
            yield "calls", call.service or _ref("Service", call.namespace, call.name), call.where


def _references(obj: Obj) -> Iterator[Link]:
    spec, namespace = spec_of(obj), namespace_of(obj)
    match obj["kind"]:
        case "HorizontalPodAutoscaler":
            ref = spec.get("scaleTargetRef") or {}
            yield "refers to", _ref(ref.get("kind"), namespace, ref.get("name")), "spec.scaleTargetRef"
        case "PersistentVolumeClaim":
            yield "refers to", _ref("PersistentVolume", "", spec.get("volumeName")), "spec.volumeName"
            yield "refers to", _ref("StorageClass", "", storage_class_name(obj)), "spec.storageClassName"
        case "Ingress":
            yield from (("calls", _ref("Service", namespace, name), "spec.rules") for name in backend_names(spec))
        case "APIService" | "ValidatingWebhookConfiguration" | "MutatingWebhookConfiguration":
            for client in (spec, *(w.get("clientConfig") or {} for w in obj.get("webhooks") or ())):
                ref = client.get("service") or {}
                yield "calls", _ref("Service", ref.get("namespace"), ref.get("name")), "service"


def _ref(kind: str | None, namespace: str | None, name: str | None) -> ObjectRef:
    return ObjectRef(kind or "", namespace or "", name or "")


def backends(spec: Obj) -> Iterator[tuple[str, str, int | str | None]]:
    """Yield the Services to which an Ingress sends: the path of the field, the name, and the port."""
    found = [("/spec/defaultBackend", spec.get("defaultBackend"))]
    for i, rule in enumerate(spec.get("rules") or ()):
        paths = enumerate((rule.get("http") or {}).get("paths") or ())
        found += [(f"/spec/rules/{i}/http/paths/{j}/backend", path.get("backend")) for j, path in paths]
    for place, backend in found:
        if service := (backend or {}).get("service"):
            port = service.get("port") or {}
            yield place, str(service.get("name")), port.get("name") or port.get("number")


def backend_names(ingress: Obj) -> list[str]:
    return [name for _, name, _ in backends(ingress)]


def concerned_objects(evidence: Evidence, obj: Obj) -> list[Obj]:
    """Return the objects to diagnose with `obj`, without `obj` itself: workloads, and the Services or owners between."""
    found: dict[str, Obj] = {}
    following = [obj]
    while following:
        for other in _concerned(evidence, following.pop(0)):
            if uid_of(other) not in found and other is not obj:
                found[uid_of(other)] = other
                following.append(other)
    return list(found.values())


def _concerned(evidence: Evidence, obj: Obj) -> Iterable[Obj]:
    match obj["kind"]:
        case "CronJob":
            return sorted(evidence.owned("jobs.batch", obj), key=created_at)[-1:]
        case "Node":
            return unique(workload_of(evidence, p) for p in pods_on(evidence, name_of(obj)))
        case "PersistentVolume":
            ref = spec_of(obj).get("claimRef") or {}
            claim = evidence.get("persistentvolumeclaims", ref.get("namespace") or "", ref.get("name") or "")
            return [claim_owner(evidence, claim)] if claim is not None else []
        case kind if kind in (*WORKLOADS, "Pod", "Namespace", "NetworkPolicy", "PersistentVolumeClaim"):
            return ()
    # Of the objects of an operator: its workloads, and further custom resources.
    owned = [
        o
        for o in targets(evidence, obj, "owns")
        if o["kind"] in (*WORKLOADS, "Pod") or "." in o.get("apiVersion", "").partition("/")[0]
    ]
    return [*targets(evidence, obj, "selects", "calls", "refers to"), *owned]
