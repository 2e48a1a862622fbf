"""Which pods form a stateful workload: those of a StatefulSet, and those with PVCs of a Deployment or an operator."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from itertools import takewhile

from quorate.drills.members import revision_hash
from quorate.kube import Obj
from quorate.kube.claims import CLAIMS
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.indexer import Indexer
from quorate.kube.names import ZONE
from quorate.kube.objects import (
    controller_of,
    finalizers_of,
    has_condition,
    labels_of,
    name_of,
    resources_of,
    spec_of,
    status_of,
)
from quorate.kube.pod import condition, container_statuses, is_finished, is_ready, is_terminating, phase
from quorate.kube.stateful_sets import ordinals, partition_of
from quorate.model.application import Application
from quorate.model.events import deleted_at
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.parts import stand_in
from quorate.model.pod_owner import ordinal_of, owner_of, parts_of, workload_id
from quorate.model.replication import members_needed
from quorate.model.status.missing_workloads import missing_workload
from quorate.model.workload import RESOURCES, claims_of
from quorate.monitoring.slo.objective import Needs
from quorate.watch.state import Member, MemberState, Node, Revisions, Volume

SETS, DEPLOYMENTS = "statefulsets.apps", "deployments.apps"
INDEX = "workload"
REMEMBERED = 15 * MINUTE
"""How long a pod of an operator counts as missing. Only the operator knows whether it will return."""

Gone = Mapping[str, tuple[Obj, Instant]]
"""Deleted pods of an operator by name: the pod, and when it went."""


@dataclass(frozen=True, slots=True)
class Group:
    """The objects of a workload. `owner` is None for an operator's pods; `missing` are names of pods that should be there.

    surplus   the number of ready pods outside the StatefulSet's ordinals: they serve, but replace no member
    leaving   the number of the last members that an operator may be removing in a scale-down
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
        """The number of pods that run and are not ready. Only those can be standbys."""
        return sum(_runs(pod) and not is_ready(pod) for pod in self.pods)

    @property
    def subject(self) -> Obj | None:
        """The object that a name or a label selector must match. An operator's resource gets the labels of its first pod."""
        if self.owner is not None or not self.pods:
            return self.owner
        meta = {"name": self.name, "namespace": self.namespace, "labels": labels_of(self.pods[0])}
        version = (controller_of(self.pods[0]) or {}).get("apiVersion", "")
        return {"apiVersion": version, "kind": self.kind.partition(".")[0], "metadata": meta}

    @property
    def template(self) -> Obj:
        if self.owner is not None:
            return self.owner["spec"].get("template") or {}
        return {"metadata": self.pods[0]["metadata"], "spec": self.pods[0]["spec"]} if self.pods else {}


def _runs(pod: Obj) -> bool:
    containers = container_statuses(pod)
    is_running = phase(pod) == "Running" and all("running" in (c.get("state") or {}) for c in containers)
    return is_running and not is_terminating(pod)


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
    takes_pods = "foregroundDeletion" in finalizers_of(owner)
    wanted = 0 if ends or (is_terminating(owner) and (takes_pods or not pods)) else spec.get("replicas", 1)
    if kind == "Deployment":
        if not claims_of(spec.get("template") or {}):
            return None
        return Group(kind, namespace, name, owner, wanted, tuple(pod for pod in pods if not is_finished(pod)))
    start, present = ordinals(owner).start, {name_of(pod) for pod in pods}
    # spec.replicas may be a million by mistake.
    names = (f"{name}-{ordinal}" for ordinal in range(start, start + min(wanted, len(pods) + 100)))
    surplus = sum(is_ready(pod) and not start <= _ordinal(pod) < start + wanted for pod in pods)
    return Group(kind, namespace, name, owner, wanted, pods, tuple(n for n in names if n not in present), surplus)


def deleted_set(objects: Indexer, id: str) -> Obj:
    """Return a stand-in for a StatefulSet that was deleted, with as many replicas as it has left pods."""
    return stand_in(*parts_of(id), len(objects.indexed("pods", INDEX, id)))


def why_orphaned(objects: Indexer, id: str, now: Instant) -> str:
    """Return that a StatefulSet was deleted and has left pods that hold data; "" if it has not."""
    pods = objects.indexed("pods", INDEX, id)
    missing = missing_workload(Evidence(objects, now), ObjectRef(*parts_of(id)), pods)
    return missing.doubt if missing else ""


def _ordinal(pod: Obj) -> int:
    return ordinal_of(name_of(pod)) or 0


def _of_operator(objects: Indexer, found: Group, gone: Gone, now: Instant) -> Group | None:
    present = {name_of(pod) for pod in found.pods}
    missing = tuple(
        name
        for name, (pod, at) in sorted(gone.items())
        if name not in present and now - at < REMEMBERED and _has_claims(objects, pod)
    )
    if not present and not missing:
        return None
    last_first = sorted((*found.pods, *(gone[name][0] for name in missing)), key=_ordinal, reverse=True)
    leaving = len([*takewhile(lambda pod: _may_be_removed(pod, name_of(pod) in present, now), last_first)])
    if not present and leaving == len(missing):  # It may have been deleted or hibernated, which must not page.
        return found
    return Group(found.kind, found.namespace, found.name, None, len(last_first), found.pods, missing, leaving=leaving)


def _may_be_removed(pod: Obj, is_present: bool, now: Instant) -> bool:
    """Whether it was deleted as an operator does that: not evicted, and not stuck."""
    if has_condition(pod, "DisruptionTarget"):
        return False
    deadline = deleted_at(pod)
    return not is_present or (deadline is not None and now < deadline + MINUTE)


def _has_claims(objects: Indexer, pod: Obj) -> bool:
    claims = (objects.get(CLAIMS, pod["metadata"]["namespace"], name) for name in claims_of(pod))
    return any(claim is not None and not claim["metadata"].get("deletionTimestamp") for claim in claims)


def needs_of(application: Application) -> Needs:
    """Return which of the two SLIs fits it; with fewer than two members, which will after a scale-up."""
    members = application.replicas if application.replicas > 1 else 3
    return "one" if members_needed(application.workloads[0], members) == 1 else "majority"


# The members of a workload as the page shows them.


def node_of(node: Obj) -> Node:
    zone = labels_of(node).get(ZONE, "")
    return Node(name_of(node), zone, is_ready(node), bool(spec_of(node).get("unschedulable")))


def members_of(objects: Indexer, group: Group) -> tuple[Member, ...]:
    """Return the members by ordinal, the missing ones too."""
    present = (_member(objects, group, pod) for pod in group.pods)
    templates = (group.owner or {}).get("spec", {}).get("volumeClaimTemplates") or ()
    missing = (
        Member(
            name,
            ordinal_of(name),
            "missing",
            volumes=tuple(_volume(objects, group, f"{t['metadata'].get('name', '')}-{name}") for t in templates),
        )
        for name in group.missing
    )
    return tuple(sorted((*present, *missing), key=lambda member: (member.ordinal or 0, member.pod)))


def revisions_of(group: Group) -> Revisions:
    if group.kind != "StatefulSet" or group.owner is None:
        return Revisions()
    status = status_of(group.owner)
    return Revisions(status.get("currentRevision", ""), status.get("updateRevision", ""), partition_of(group.owner))


def _member(objects: Indexer, group: Group, pod: Obj) -> Member:
    meta, spec, status = pod["metadata"], pod["spec"], status_of(pod)
    node = objects.get("nodes", "", spec.get("nodeName") or "")
    containers = [*(status.get("initContainerStatuses") or ()), *(status.get("containerStatuses") or ())]
    state = _state(pod)
    return Member(
        meta["name"],
        None if group.kind == "Deployment" else ordinal_of(meta["name"]),
        state,
        "" if state == "ready" else _reason(pod, node, containers),
        spec.get("nodeName") or "",
        node_of(node).zone if node is not None else "",
        revision_hash(pod),
        sum(container.get("restartCount", 0) for container in containers),
        tuple(_volume(objects, group, name) for name in claims_of(pod)),
    )


def _state(pod: Obj) -> MemberState:
    if is_terminating(pod):
        return "terminating"
    if is_ready(pod):
        return "ready"
    return "pending" if phase(pod) in ("Pending", "") else "not-ready"


def _reason(pod: Obj, node: Obj | None, containers: list[Obj]) -> str:
    if node is not None and not is_ready(node):
        return "NodeNotReady"  # What its containers last reported is out of date.
    scheduled = condition(pod, "PodScheduled")
    if scheduled is not None and scheduled["status"] != "True":
        return str(scheduled.get("reason") or "")
    states = (state for container in containers for state in (container.get("state") or {}).values())
    reasons = (state.get("reason") for state in states if state.get("reason") != "Completed")
    return str(status_of(pod).get("reason") or next(filter(None, reasons), ""))


def _volume(objects: Indexer, group: Group, name: str) -> Volume:
    claim = objects.get(CLAIMS, group.namespace, name)
    if claim is None:
        return Volume(name, "Missing")
    status = status_of(claim)
    sizes = status.get("capacity") or resources_of(claim["spec"], "requests")
    state = "Terminating" if is_terminating(claim) else status.get("phase") or "Pending"
    return Volume(name, state, str(sizes.get("storage", "")))
