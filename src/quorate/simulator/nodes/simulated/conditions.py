"""The pod conditions that the kubelet sets (Kubernetes: pkg/kubelet/status/generate.go)."""

from collections.abc import Sequence
from functools import lru_cache

from quorate.kube import Obj
from quorate.kube.times import time_text
from quorate.simulator.nodes.simulated.lifecycle import Container, PodLifecycle
from quorate.simulator.nodes.simulated.sync import SyncContext

KUBELET_CONDITIONS = ("PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled")

State = tuple[str, str, str]
"""(status, reason, message) of a condition."""
TRUE: State = ("True", "", "")
FALSE: State = ("False", "", "")


def conditions(sync: SyncContext, lifecycle: PodLifecycle, phase: str, generation: int | None) -> list[Obj]:
    """Return other writers' conditions unchanged, then the kubelet's. A transition time changes only with its status."""
    spec, old = sync.pod["spec"], (sync.pod.get("status") or {}).get("conditions") or ()
    others, before = {}, []
    for condition in old:
        kind = condition["type"]
        if kind in KUBELET_CONDITIONS:
            before.append((kind, condition["status"], condition.get("lastTransitionTime")))
        else:
            others[kind] = condition
    containers = _containers_ready(spec, lifecycle, phase)
    states = (
        TRUE if lifecycle.address and not lifecycle.phase else FALSE,
        _initialized(spec, lifecycle, phase),
        _gates(spec["readinessGates"], old) if containers is TRUE and spec.get("readinessGates") else containers,
        containers,
        TRUE,
    )
    own = _own_conditions(states, tuple(before), time_text(sync.now), generation)
    return [*others.values(), *own] if others else own


@lru_cache(maxsize=256)
def _own_conditions(
    states: tuple[State, ...], before: tuple[tuple[str, str, str | None], ...], stamp: str, generation: int | None
) -> list[Obj]:
    """`before`: (type, status, transition time) of the old ones. Pods with the same history share the list."""
    old = {kind: (status, since) for kind, status, since in before}
    out = []
    for kind, state in zip(KUBELET_CONDITIONS, states, strict=True):
        status, since = old.get(kind, (None, None))
        out.append(_condition(kind, state, since if since and status == state[0] else stamp, generation))
    return out


@lru_cache(maxsize=2048)
def _condition(kind: str, state: State, since: str, generation: int | None) -> Obj:
    status, reason, message = state
    out: Obj = {"type": kind, "status": status, "lastProbeTime": None, "lastTransitionTime": since}
    if generation:
        out["observedGeneration"] = generation
    if reason:
        out["reason"] = reason
    if message:
        out["message"] = message
    return out


def _containers_ready(spec: Obj, lifecycle: PodLifecycle, phase: str) -> State:
    if phase == "Failed":
        return "False", "PodFailed", ""
    if phase == "Succeeded":
        return "False", "PodCompleted", ""
    containers = (
        (*_sidecars(spec, lifecycle), *lifecycle.containers) if lifecycle.init_containers else lifecycle.containers
    )
    unready = [c.name for c in containers if not c.ready]
    if not unready:
        return TRUE
    return "False", "ContainersNotReady", f"containers with unready status: [{' '.join(unready)}]"


def _sidecars(spec: Obj, lifecycle: PodLifecycle) -> list[Container]:
    init_containers = spec.get("initContainers") or ()
    return [
        c
        for c, s in zip(lifecycle.init_containers, init_containers, strict=False)
        if s.get("restartPolicy") == "Always"
    ]


def _gates(gates: list[Obj], old: Sequence[Obj]) -> State:
    """Return the state of Ready for a pod whose containers are ready."""
    old_conditions = {c["type"]: c for c in old}
    messages = []
    for gate in gates:
        kind = gate["conditionType"]
        found = old_conditions.get(kind)
        if found is None:
            messages.append(f'corresponding condition of pod readiness gate "{kind}" does not exist.')
        elif found["status"] != "True":
            messages.append(f'the status of pod readiness gate "{kind}" is not "True", but {found["status"]}')
    return ("False", "ReadinessGatesNotReady", ", ".join(messages)) if messages else TRUE


def _initialized(spec: Obj, lifecycle: PodLifecycle, phase: str) -> State:
    if phase == "Succeeded":
        return "True", "PodCompleted", ""
    if not lifecycle.init_containers or any(c.has_run for c in lifecycle.containers):
        return TRUE
    init_containers = spec.get("initContainers") or ()
    incomplete = [
        c.name
        for c, s in zip(lifecycle.init_containers, init_containers, strict=False)
        if (c.startup_passed_at is None if s.get("restartPolicy") == "Always" else not c.ready)
    ]
    if not incomplete:
        return TRUE
    return "False", "ContainersNotInitialized", f"containers with incomplete status: [{' '.join(incomplete)}]"
