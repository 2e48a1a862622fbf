"""The groups that the pods of a drain belong to, and what their operators do when a node is cordoned."""

from collections import defaultdict
from collections.abc import Collection, Sequence

from quorate.kube import Obj
from quorate.kube.objects import controller_of, labels_of, name_of, namespace_of, spec_of, uid_of
from quorate.kube.pod import claim_names, is_finished, node_of
from quorate.kube.stateful_sets import PODS
from quorate.model.application import Application
from quorate.model.discovery import namespace_in
from quorate.model.evidence import Evidence
from quorate.model.leaders import has_leading_label
from quorate.model.leaders import leaders_of as leaders_by_label
from quorate.model.pod_owner import PodOwner, owner_of
from quorate.model.status.group import GroupStatus
from quorate.model.wording import join_words
from quorate.model.workload import Workload
from quorate.software.operator_entry import operator_of_pods


def pods_of(application: Application) -> list[Obj]:
    """Return the pods of an application that have not finished, also the terminating ones."""
    return [pod for workload in application.workloads for pod in workload.pods if not is_finished(pod)]


def groups_in(evidence: Evidence, namespace: str) -> list[Application]:
    """Return the applications of a namespace, and those whose pods an operator names without ordinals."""
    applications = namespace_in(evidence, namespace).applications
    members = {uid_of(pod) for application in applications for pod in pods_of(application)}
    by_owner: dict[tuple[PodOwner, str], list[Obj]] = defaultdict(list)
    for pod in evidence.list(PODS, namespace):
        if uid_of(pod) in members or is_finished(pod) or not owner_of(pod).is_custom:
            continue
        software = workload_of_pods([pod], evidence).own.software
        if software.storage.holds_data if software.known else claim_names(pod):
            by_owner[owner_of(pod), software.id].append(pod)
    unnumbered = [
        Application([workload_of_pods(pods, evidence, name=f"{owner.name}-{software_id}")])
        for (owner, software_id), pods in by_owner.items()
    ]
    return [*applications, *unnumbered]


def workload_of_pods(pods: Sequence[Obj], evidence: Evidence, name: str | None = None) -> Workload:
    """Return an equivalent StatefulSet with these pods as its members. The first one is its template."""
    first = pods[0]
    obj = {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": name or name_of(first), "namespace": namespace_of(first)},
        "spec": {"replicas": len(pods), "template": {"metadata": {"labels": labels_of(first)}, "spec": spec_of(first)}},
    }
    workload = Workload(obj, evidence.list("configmaps", namespace_of(first)))
    workload.is_equivalent = workload.is_live = workload.pods_read = True
    workload.pods = pods
    workload.pods_by_member = {workload.pod_name(ordinal): pod for ordinal, pod in enumerate(pods)}
    workload.leaders = leaders_by_label(dict(enumerate(map(name_of, pods))), pods, ())
    return workload


def unmanaged_peers(pod: Obj, evidence: Evidence) -> list[str]:
    """Return the other pods without a controller that run the same replicated software as this pod."""
    software = workload_of_pods([pod], evidence).own.software
    if not software.known or not software.storage.holds_data or software.leadership == "separate":
        return []
    return [
        name_of(other)
        for other in evidence.list(PODS, namespace_of(pod))
        if uid_of(other) != uid_of(pod)
        and controller_of(other) is None
        and not is_finished(other)
        and workload_of_pods([other], evidence).own.software.id == software.id
    ]


def switching_operator(application: Application) -> str | None:
    """Return the name of an application's operator, if that moves the primary away from a cordoned node by itself."""
    operator = operator_of_pods(application.workloads[0].pod_labels)
    return operator.name if operator and operator.behaviour.switchover and not application.is_single else None


def leaders_of(application: Application, status: GroupStatus | None) -> set[str]:
    """Return the names of the pods that lead, according to the members, else to the cluster."""
    if status and status.leaders:
        return {member.name for member in status.leaders}
    leaders = (*application.leaders, application.leader)
    return {name_of(pod) for member, pod in application.pods.items() if member in leaders}


def labelled_primaries(application: Application) -> set[str]:
    """Return the names of the pods to which the Service of the primary sends clients."""
    return {name_of(pod) for pod in pods_of(application) if has_leading_label(pod)}


def unfinished_switchover(application: Application, status: GroupStatus | None) -> str | None:
    """Return what shows that an operator is moving the primary; None if one pod has the role and says so too.

    CloudNativePG 1.30 takes the role label from the primary when a switchover begins, so its PDB no longer protects it.
    It labels the new primary last, after `status.currentPrimary` has changed.
    """
    if application.workloads[0].made_from:  # No operator runs for manifests.
        return None
    labelled = labelled_primaries(application)
    if len(labelled) != 1:
        return f"{'more than one' if labelled else 'no'} pod has the role label of the primary"
    if status is None or "simulation" in status.sources:  # Nothing moves labels in a simulation.
        return None
    if {member.name for member in status.leaders} != labelled:
        return f"the members do not confirm that {join_words(labelled)} is the primary"
    return None


def can_move_primary(primary: Obj, application: Application, nodes: Collection[str]) -> bool:
    """Whether an operator can switch over at once: no replica shares the primary's node, and one is not on `nodes`."""
    others = {node_of(pod) for pod in pods_of(application) if pod is not primary}
    return node_of(primary) not in others and not others.issubset(nodes)
