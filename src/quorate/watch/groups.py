"""Which pods form a stateful workload: those of a StatefulSet, and those with claims of a Deployment or an operator."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from itertools import takewhile

from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.indexer import Indexer
from quorate.kube.pod import condition, is_finished, is_ready, is_terminating, phase
from quorate.kube.stateful_sets import ordinals
from quorate.model.events import instant
from quorate.model.pod_owner import ordinal_of, owner_of
from quorate.model.workload import RESOURCES, claims_of
from quorate.watch.workload import workload_id

SETS, DEPLOYMENTS, CLAIMS = "statefulsets.apps", "deployments.apps", "persistentvolumeclaims"
INDEX = "workload"
REMEMBERED = 15 * MINUTE
"""How long a pod of an operator counts as missing. Only the operator knows whether it is to come back."""

Gone = Mapping[str, tuple[Obj, Instant]]
"""Deleted pods of an operator by name: the pod, and when it went."""


@dataclass(frozen=True, slots=True)
class Group:
    """The objects of a workload. `owner` is None for an operator's pods; `missing` are names of pods that should be there.

    surplus   the number of ready pods outside the set's ordinals: they serve, but stand in for no member
    leaving   the number of the last members that an operator may be removing for good
    """

    kind: str
    namespace: str
    name: str
    owner: Obj | None
    wanted: int
    pods: tuple[Obj, ...]
    missing: tuple[str, ...] = ()
    surplus: int = 0
    leaving: int = 0

    @property
    def ready(self) -> int:
        """As in the status of a StatefulSet: a pod that terminates counts until its probe fails."""
        return sum(map(is_ready, self.pods))

    @property
    def idle(self) -> int:
        """The number of pods that run and are not ready. Only such a one can stand by."""
        return sum(_runs(pod) and not is_ready(pod) for pod in self.pods)

    @property
    def template(self) -> Obj:
        if self.owner is not None:
            return self.owner["spec"].get("template") or {}
        return {"metadata": self.pods[0]["metadata"], "spec": self.pods[0]["spec"]} if self.pods else {}


def _runs(pod: Obj) -> bool:
    containers = (pod.get("status") or {}).get("containerStatuses") or ()
    is_running = phase(pod) == "Running" and all("running" in (c.get("state") or {}) for c in containers)
    return is_running and not is_terminating(pod)


def parts_of(id: str) -> tuple[str, str, str]:
    """Return (kind, namespace, name)."""
    namespace, *kind, name = id.split("/")
    return kind[0] if kind else "StatefulSet", namespace, name


def workloads_of_pod(pod: Obj) -> Iterable[str]:
    """Return the id of its workload, if it has one. It is the function of the index `INDEX`."""
    meta, owner = pod["metadata"], owner_of(pod)
    has_claims = bool(claims_of(pod))
    if owner.is_custom:
        is_member = has_claims and ordinal_of(meta["name"]) is not None
    else:
        is_member = owner.kind == "StatefulSet" or (owner.kind == "Deployment" and has_claims)
    return (workload_id(owner.kind, meta["namespace"], owner.name),) if is_member else ()


def group_of(objects: Indexer, id: str, owner: Obj | None, gone: Gone, now: Instant) -> Group | None:
    """Return None if there is no such workload. `owner` is its StatefulSet or Deployment."""
    kind, namespace, name = parts_of(id)
    pods = tuple(objects.indexed("pods", INDEX, id))
    # A namespace that is deleted loses its pods before their owners.
    ends = is_terminating(objects.get("namespaces", "", namespace) or {"metadata": {}})
    if kind not in RESOURCES:
        found = Group(kind, namespace, name, None, 0, pods)
        return (found if pods else None) if ends else _of_operator(objects, found, gone, now)
    if owner is None:
        return None
    spec = owner["spec"]
    takes_pods = "foregroundDeletion" in (owner["metadata"].get("finalizers") or ())
    wanted = 0 if ends or (is_terminating(owner) and (takes_pods or not pods)) else spec.get("replicas", 1)
    if kind == "Deployment":
        if not claims_of(spec.get("template") or {}):
            return None
        return Group(kind, namespace, name, owner, wanted, tuple(pod for pod in pods if not is_finished(pod)))
    start, present = ordinals(owner).start, {pod["metadata"]["name"] for pod in pods}
    # Somebody may ask for a million replicas by mistake.
    names = (f"{name}-{ordinal}" for ordinal in range(start, start + min(wanted, len(pods) + 100)))
    surplus = sum(is_ready(pod) and not start <= _ordinal(pod) < start + wanted for pod in pods)
    return Group(kind, namespace, name, owner, wanted, pods, tuple(n for n in names if n not in present), surplus)


def _ordinal(pod: Obj) -> int:
    return ordinal_of(pod["metadata"]["name"]) or 0


def _of_operator(objects: Indexer, found: Group, gone: Gone, now: Instant) -> Group | None:
    present = {pod["metadata"]["name"] for pod in found.pods}
    missing = tuple(
        name
        for name, (pod, at) in sorted(gone.items())
        if name not in present and now - at < REMEMBERED and _has_claims(objects, pod)
    )
    if not present and not missing:
        return None
    last_first = sorted((*found.pods, *(gone[name][0] for name in missing)), key=_ordinal, reverse=True)
    leaving = len([*takewhile(lambda pod: _may_be_removed(pod, pod["metadata"]["name"] in present, now), last_first)])
    if not present and leaving == len(missing):  # It may have been deleted or put to sleep; that must not wake anybody.
        return found
    return Group(found.kind, found.namespace, found.name, None, len(last_first), found.pods, missing, leaving=leaving)


def _may_be_removed(pod: Obj, is_present: bool, now: Instant) -> bool:
    """Whether it was deleted as an operator does that: not evicted, and not stuck."""
    if (condition(pod, "DisruptionTarget") or {}).get("status") == "True":
        return False
    deadline = instant(pod["metadata"].get("deletionTimestamp"))
    return not is_present or (deadline is not None and now < deadline + MINUTE)


def _has_claims(objects: Indexer, pod: Obj) -> bool:
    claims = (objects.get(CLAIMS, pod["metadata"]["namespace"], name) for name in claims_of(pod))
    return any(claim is not None and not claim["metadata"].get("deletionTimestamp") for claim in claims)
