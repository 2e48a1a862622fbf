"""Pods, workloads and Services that belong together: by their labels, or because one object concerns the other."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from quorate.diagnose.workload import claim_owner, pods_on, workload_of
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, created_at, labels_of, name_of, namespace_of, spec_of, uid_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import Selector, SelectorIndex, of_labels, selector
from quorate.model.evidence import Evidence, remembered

# Pods and workloads by their labels, and Services by those that they select: found by index, because large namespaces have
# thousands.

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


# The workloads that another object concerns: those behind a Service, of an autoscaler or a custom resource.

_BUDGET = lazy_regex(r"(?i)\bpdb\b[^/]{0,60}?([\w-]+)/([\w.-]+)")
"""How Karpenter names the PDB that keeps it from a node."""


def concerned_objects(evidence: Evidence, obj: Obj) -> list[Obj]:
    """Return the objects to diagnose with `obj`, without `obj` itself: workloads, and the Services or owners between."""
    found: dict[str, Obj] = {}
    following = [obj]
    while following:
        for other in _next(evidence, following.pop(0)):
            if uid_of(other) not in found and other is not obj:
                found[uid_of(other)] = other
                following.append(other)
    return list(found.values())


def _next(evidence: Evidence, obj: Obj) -> Iterable[Obj]:
    spec, namespace = spec_of(obj), namespace_of(obj)
    match obj["kind"]:
        case "Service":
            return selected_workloads(evidence, namespace, of_labels(spec.get("selector")))
        case "PodDisruptionBudget":
            return selected_workloads(evidence, namespace, selector(spec.get("selector")))
        case "HorizontalPodAutoscaler":
            ref = spec.get("scaleTargetRef") or {}
            resource = WORKLOADS.get(ref.get("kind") or "")
            return _present(evidence.get(resource, namespace, str(ref.get("name"))) if resource else None)
        case "CronJob":
            jobs = evidence.owned("jobs.batch", obj)
            return sorted(jobs, key=created_at)[-1:]
        case "Node":
            pods = pods_on(evidence, name_of(obj))
            named = [m for e in evidence.events_of(obj, "DisruptionBlocked") for m in _BUDGET.findall(e.message)]
            budgets = _present(*(evidence.get("poddisruptionbudgets.policy", *place) for place in named))
            return unique((*(workload_of(evidence, p) for p in pods), *budgets))
        case "PersistentVolume":
            ref = spec.get("claimRef") or {}
            claim = evidence.get("persistentvolumeclaims", ref.get("namespace") or "", ref.get("name") or "")
            return _present(claim_owner(evidence, claim) if claim is not None else None)
        case "Ingress":
            return _present(*(evidence.get("services", namespace, name) for name in backend_names(spec)))
        case "APIService":
            return _services(evidence, [spec])
        case "ValidatingWebhookConfiguration" | "MutatingWebhookConfiguration":
            return _services(evidence, [w.get("clientConfig") or {} for w in obj.get("webhooks") or ()])
        case kind if kind in WORKLOADS or kind in ("Pod", "Namespace"):
            return ()
        case _:
            # The objects of an operator: its StatefulSets, pods, and further custom resources.
            owned = evidence.objects.indexed("*", "owners", uid_of(obj))
            return [
                o for o in owned if o["kind"] in (*WORKLOADS, "Pod") or "." in o.get("apiVersion", "").partition("/")[0]
            ]


def _present(*objects: Obj | None) -> list[Obj]:
    return [o for o in objects if o is not None]


def backend_names(ingress: Obj) -> Iterator[str]:
    """Yield the names of the Services that an Ingress sends to."""
    paths = [p for r in ingress.get("rules") or () for p in (r.get("http") or {}).get("paths") or ()]
    for backend in (ingress.get("defaultBackend") or {}, *(p.get("backend") or {} for p in paths)):
        yield str((backend.get("service") or {}).get("name") or "")


def _services(evidence: Evidence, clients: Iterable[Obj]) -> list[Obj]:
    """Return the Services that the API server calls."""
    refs = [c.get("service") or {} for c in clients]
    return unique(_present(*(evidence.get("services", r.get("namespace") or "", r.get("name") or "") for r in refs)))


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
