"""The members of a workload as the page shows them."""

from quorate.kube import Obj
from quorate.kube.indexer import Indexer
from quorate.kube.names import ZONE
from quorate.kube.pod import condition, is_ready, is_terminating, phase
from quorate.kube.stateful_sets import partition_of
from quorate.model.pod_owner import ordinal_of
from quorate.model.workload import claims_of
from quorate.watch.groups import CLAIMS, Group
from quorate.watch.overview import Node
from quorate.watch.workload import Member, MemberState, Revisions, Volume


def node_of(node: Obj) -> Node:
    zone = (node["metadata"].get("labels") or {}).get(ZONE, "")
    return Node(node["metadata"]["name"], zone, is_ready(node), bool((node.get("spec") or {}).get("unschedulable")))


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
    status = group.owner.get("status") or {}
    return Revisions(status.get("currentRevision", ""), status.get("updateRevision", ""), partition_of(group.owner))


def _member(objects: Indexer, group: Group, pod: Obj) -> Member:
    meta, spec, status = pod["metadata"], pod["spec"], pod.get("status") or {}
    labels, node = meta.get("labels") or {}, objects.get("nodes", "", spec.get("nodeName") or "")
    containers = [*(status.get("initContainerStatuses") or ()), *(status.get("containerStatuses") or ())]
    state = _state(pod)
    return Member(
        meta["name"],
        None if group.kind == "Deployment" else ordinal_of(meta["name"]),
        state,
        "" if state == "ready" else _reason(pod, node, containers),
        spec.get("nodeName") or "",
        node_of(node).zone if node is not None else "",
        labels.get("controller-revision-hash") or labels.get("pod-template-hash") or "",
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
    return str((pod.get("status") or {}).get("reason") or next(filter(None, reasons), ""))


def _volume(objects: Indexer, group: Group, name: str) -> Volume:
    claim = objects.get(CLAIMS, group.namespace, name)
    if claim is None:
        return Volume(name, "Missing")
    status = claim.get("status") or {}
    sizes = status.get("capacity") or (claim["spec"].get("resources") or {}).get("requests") or {}
    state = "Terminating" if claim["metadata"].get("deletionTimestamp") else status.get("phase") or "Pending"
    return Volume(name, state, str(sizes.get("storage", "")))
