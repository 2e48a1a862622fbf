"""The snapshot of one autoscaler, its target and the target's pods."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from quorate.kube import Obj, selectors
from quorate.kube.clock import Instant
from quorate.kube.ports import Reader
from quorate.kube.selectors import Selector
from quorate.simulator.controllers.horizontalpodautoscaler.limits import ScalingHistory
from quorate.simulator.controllers.resources import Resource, resource_of
from quorate.simulator.controllers.selecting import selected_pods
from quorate.simulator.runtime.plan import Key

AUTOSCALERS = "horizontalpodautoscalers.autoscaling"


class Memory(NamedTuple):
    """`next_sync`: earlier syncs do nothing. `last_scaling`: (old, new) replicas, if the last sync scaled."""

    uid: str
    next_sync: Instant
    history: ScalingHistory = ScalingHistory()
    last_scaling: tuple[int, int] | None = None


@dataclass(frozen=True, slots=True)
class Snapshot:
    """target                   the object to scale; None if missing
    resource                 its resource; None if the kind is not served
    selector                 the target's pod selector; None if empty
    conflicting_autoscalers  names of all autoscalers that select a common pod, including this one; () for no conflict
    """

    hpa: Obj
    target: Obj | None = None
    resource: Resource | None = None
    selector: Selector | None = None
    pods: Sequence[Obj] = ()
    conflicting_autoscalers: Sequence[str] = ()
    memory: Memory | None = None


def take_snapshot(reader: Reader, key: Key, memory: Memory | None) -> Snapshot | None:
    hpa = reader.get(AUTOSCALERS, *key)
    if hpa is None:
        return None
    if memory is None or memory.uid != hpa["metadata"]["uid"]:
        return Snapshot(hpa)
    resource, target = target_of(reader, hpa)
    if target is None or resource is None:
        return Snapshot(hpa, None, resource, memory=memory)
    selector = selector_of(target, resource)
    if selector is None:
        return Snapshot(hpa, target, resource, memory=memory)
    pods = selected_pods(reader, key[0], selector)
    return Snapshot(hpa, target, resource, selector, pods, _autoscalers_of_same_pods(reader, hpa, pods), memory)


def target_of(reader: Reader, hpa: Obj) -> tuple[Resource | None, Obj | None]:
    ref = hpa["spec"]["scaleTargetRef"]
    resource = resource_of(reader, ref.get("apiVersion", ""), ref["kind"])
    if resource is None or not resource.replicas:
        return resource, None
    namespace = hpa["metadata"]["namespace"] if resource.namespaced else ""
    return resource, reader.get(resource.name, namespace, ref["name"])


def selector_of(target: Obj, resource: Resource) -> Selector | None:
    """Return the selector of the target's Scale; None if empty."""
    spec = target["spec"].get("selector")
    selector = selectors.of_labels(spec) if resource.name == "replicationcontrollers" else selectors.selector(spec)
    return selector if selector.text() else None


def _autoscalers_of_same_pods(reader: Reader, hpa: Obj, pods: Sequence[Obj]) -> list[str]:
    own = hpa["metadata"]["name"]
    others = [o for o in reader.list(AUTOSCALERS, hpa["metadata"]["namespace"]) if o["metadata"]["name"] != own]
    names = [own] if others and pods else []
    for other in others if pods else ():
        resource, target = target_of(reader, other)
        # Kubernetes learns the selector of an autoscaler with its first sync, which also sets conditions.
        if target is None or resource is None or not (other.get("status") or {}).get("conditions"):
            continue
        selector = selector_of(target, resource)
        if selector is not None and any(selector.matches(p["metadata"].get("labels")) for p in pods):
            names.append(other["metadata"]["name"])
    return sorted(names) if len(names) > 1 else []
