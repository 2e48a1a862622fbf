"""The mistakes that more than one command knows: whether an object has one, and what ends it.

A check of the audit, a cause of the diagnosis and a fix of a rehearsal differ in their proof: a simulation, a symptom, a drill.
What they have in common is here. It works on single objects, also on the incomplete ones of pasted text, and loads no simulator.
The constants are JSON merge patches.
"""

from collections.abc import Iterable, Mapping, Sequence

from quorate.kube import Obj
from quorate.kube.claims import DEFAULT_CLASS, PROVISIONED_BY, annotation
from quorate.kube.objects import spec_of
from quorate.kube.pod import is_ready
from quorate.model.fix import Create, ObjectRef, Patch, create_service, set_annotations
from quorate.model.leaders import has_leading_label

# -- PodDisruptionBudgets: budget-blocks, budget-keeps-broken-pods, budgets-overlap

ONE_UNAVAILABLE = {"spec": {"minAvailable": None, "maxUnavailable": 1}}
ALWAYS_ALLOW = {"spec": {"unhealthyPodEvictionPolicy": "AlwaysAllow"}}


def leave_out(budget: Obj, key: str, values: Iterable[str]) -> Obj:
    """Return the patch with which a budget no longer selects the pods that have one of these values of a label."""
    present = (budget["spec"].get("selector") or {}).get("matchExpressions") or ()
    expressions = [*present, {"key": key, "operator": "NotIn", "values": sorted(values)}]
    return {"spec": {"selector": {"matchExpressions": expressions}}}


# -- Services: bootstrap-deadlock, headless-service-missing, service-not-headless

PUBLISH = {"spec": {"publishNotReadyAddresses": True}}
PARALLEL = {"spec": {"podManagementPolicy": "Parallel"}}
HEADLESS = {"spec": {"clusterIP": "None", "clusterIPs": None}}


def is_headless(service: Obj) -> bool:
    return spec_of(service).get("clusterIP") == "None"


def hides_members(service: Obj) -> bool:
    """Whether a governing Service leads to one virtual address. Without a selector, something else writes its endpoints."""
    return (
        not is_headless(service)
        and bool(service["spec"].get("selector"))
        and service["spec"].get("type") != "ExternalName"
    )


def why_not_headless(service: Obj, pod_spec: Obj) -> str:
    """Return why a Service for these pods must not be created again without its address; "" if it may."""
    if (kind := service["spec"].get("type") or "ClusterIP") != "ClusterIP":
        return f"a Service of type {kind} cannot be headless"
    numbers = {port.get("name"): port.get("containerPort") for port in _ports(pod_spec)}
    targets = ((port["port"], port.get("targetPort") or port["port"]) for port in service["spec"].get("ports") or ())
    return "a headless Service maps no ports" if any(port != numbers.get(to, to) for port, to in targets) else ""


def headless_service(namespace: str, name: str, selector: Mapping[str, str], pod_spec: Obj) -> Create:
    """Return a new Service for the members. They have names before they are ready, as they may need each other for that."""
    ports: dict[str, Obj] = {}
    for port in {(p["containerPort"], p.get("protocol") or "TCP"): p for p in _ports(pod_spec)}.values():
        own = port.get("name") or f"{(port.get('protocol') or 'TCP').lower()}-{port['containerPort']}"
        ports[own] = {"name": own, "port": port["containerPort"], **{k: v for k, v in port.items() if k == "protocol"}}
    spec = {"clusterIP": "None", **PUBLISH["spec"], "selector": dict(selector)}
    return create_service(namespace, name, **spec, **({"ports": [*ports.values()]} if ports else {}))


def _ports(pod_spec: Obj) -> list[Obj]:
    return [p for c in pod_spec.get("containers") or () for p in c.get("ports") or () if "containerPort" in p]


# -- updates: on-delete-drift, partition-forgotten, set-as-deployment

NO_PARTITION = {"spec": {"updateStrategy": {"rollingUpdate": {"partition": 0}}}}
RECREATE = {"spec": {"strategy": {"type": "Recreate", "rollingUpdate": None}}}


def next_to_replace(outdated: Sequence[Obj]) -> Obj:
    """Return the pod to delete first under OnDelete: one that serves nobody, else the highest ordinal, and the leader last."""
    return min(reversed(outdated), key=lambda pod: (is_ready(pod), has_leading_label(pod)))


# -- storage: class-cannot-grow, reclaim-deletes, storage-class-missing, storage-class-unset, volume-full

EXPANDABLE = {"allowVolumeExpansion": True}


def is_made_by_hand(volume: Obj) -> bool:
    """Whether a person has created a PersistentVolume. Its class needs no object: the name only pairs it with PVCs."""
    return not annotation(volume, PROVISIONED_BY)


def mark_as_default(storage_class: str) -> Patch:
    return set_annotations(ObjectRef("StorageClass", "", storage_class), {DEFAULT_CLASS: "true"})


def expand(claim: Obj, size: str) -> Patch:
    return Patch(ObjectRef.of(claim), {"spec": {"resources": {"requests": {"storage": size}}}}, "strategic")


def retain_volume(volume: Obj) -> Patch:
    return Patch(ObjectRef.of(volume), {"spec": {"persistentVolumeReclaimPolicy": "Retain"}}, "strategic")
