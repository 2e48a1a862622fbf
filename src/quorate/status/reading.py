"""Read what a status needs. The members are asked while the other lists and the kubelets' statistics are read."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from copy import copy
from dataclasses import dataclass, replace

from quorate.checks.resources import BUDGETS, CLAIMS, CRON_JOBS, DEPLOYMENTS, NODES, PODS, SERVICES, SETS
from quorate.checks.scope import AuditedWorkload, Scope, scopes_of
from quorate.inputs.given import Input
from quorate.kube import Obj
from quorate.kube.names import LEASES
from quorate.kube.objects import labels_of, name_of
from quorate.kube.pod import claim_names, node_of
from quorate.kube.stateful_sets import parse_pod_name
from quorate.kube.volume_snapshots import SNAPSHOTS
from quorate.model.application import Application
from quorate.model.backups import BACKUPS, SCHEDULES
from quorate.model.evidence import Evidence, ListRequest
from quorate.model.fix import ObjectRef
from quorate.model.status.answers import Reply
from quorate.model.status.calls import Request
from quorate.model.status.fallbacks import operator_resource
from quorate.model.status.missing_workloads import missing_workloads
from quorate.model.status.unfinished import UnfinishedChange, unfinished_changes
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.reader import ClusterReader, check_namespace, with_volume_stats
from quorate.sources.fallbacks import completed
from quorate.sources.members import Members
from quorate.sources.prometheus import with_prometheus_stats
from quorate.system.threads import map_in_threads

WORKLOADS = (
    ListRequest(SETS, required=True),
    ListRequest(PODS, required=True),
    *map(ListRequest, (DEPLOYMENTS, CLAIMS, SERVICES, "configmaps")),
)
"""They show which members there are, and their software."""
DETAILS = (
    *(ListRequest(resource, optional=True) for resource in (NODES, BUDGETS, CRON_JOBS, SNAPSHOTS, "endpoints", LEASES)),
    *(ListRequest(resource, "everywhere", optional=True) for resource in (BACKUPS, SCHEDULES)),
)
DEFAULT_LIMIT = 5.0
"""Seconds that a kubelet or one of the DETAILS may take, unless the user sets a limit."""
MAX_REQUESTS = 10_000
"""There is one for each node with a member."""


@dataclass(frozen=True, slots=True)
class Reading:
    """The evidence, with the answers of the members and their fallbacks.

    workloads   the first workload of each selected application, and those without one
    sent        request -> the pods to which it was sent, as (namespace, name)
    """

    evidence: Evidence
    workloads: Sequence[AuditedWorkload]
    sent: dict[Request, dict[tuple[str, str], None]]


def read(given: Input, limit: float | None = None) -> Reading:
    """Read a cluster, a dump or simulated manifests. `limit`: seconds for each query. Raises QuorateError."""
    sent: dict[Request, dict[tuple[str, str], None]] = defaultdict(dict)
    if given.is_live:
        members = replace(Members.of(given.cluster, limit), retries_timeouts=True)

        def send(namespace: str, pod: str, request: Request, seconds: float) -> Reply:
            sent[request][namespace, pod] = None
            return members.send(namespace, pod, request, seconds)

        evidence = _read_cluster(
            given, replace(members, send=send) if given.query_members else None, limit or DEFAULT_LIMIT
        )
    else:
        evidence = given.read_snapshot(ask=True)
    workloads = selected(given, evidence)
    evidence = completed(evidence, _applications(workloads), given.prometheus)
    return Reading(evidence, workloads, sent)


def _read_cluster(given: Input, members: Members | None, limit: float) -> Evidence:
    cluster = copy(given.cluster)
    cluster.begin()
    cluster.max_requests = MAX_REQUESTS
    reader = ClusterReader(cluster, given.scope or "")
    reader.read(WORKLOADS[:1])  # alone, so that a login program runs once
    first = reader.read(WORKLOADS, map_in_threads)
    if given.scope:
        check_namespace(cluster, first, given.scope)
    if not (applications := _applications(selected(given, first))):
        return first if given.scope else reader.read([ListRequest(NODES, optional=True)])  # Nodes record drains.
    cluster.timeouts = (limit, limit)
    kubelets = copy(cluster)  # those that hang must not count against the lists
    pods = (pod for one in applications for pod in one.pods.values() if claim_names(pod))
    nodes = [] if cluster.connection.is_simulated else sorted(set(map(node_of, pods)) - {""})

    def answers() -> Evidence:
        return replace(first, answers=members.ask(applications)) if members else first

    def details() -> Evidence:
        return reader.read([*_lists_of_operators(cluster, applications), *DETAILS], map_in_threads)

    def volumes() -> Evidence:
        found = with_volume_stats(first, kubelets, nodes, map_in_threads)
        return with_prometheus_stats(found, given.prometheus) if given.prometheus and found.unread_stats else found

    queried, listed, usage = map_in_threads(lambda step: step(), (answers, details, volumes))
    return replace(listed, answers=queried.answers, volume_stats=usage.volume_stats, unread_stats=usage.unread_stats)


def _lists_of_operators(cluster: ClusterClient, applications: Sequence[Application]) -> list[ListRequest]:
    """Return the requests for their custom resources, and for the backups of the same API groups."""
    operators = {found[1]: found[0].group for found in map(operator_resource, applications) if found}
    backups: list[str] = []
    with suppress(RequestError):  # the lists report it
        served = (kind for kind in cluster.custom_resources() if kind.group in operators.values())
        backups = [kind.group_resource for kind in served if kind.plural.endswith("backups")]
    return [ListRequest(resource, optional=True) for resource in (*operators, *backups)]


def selected(given: Input, evidence: Evidence) -> list[AuditedWorkload]:
    """Return the `workloads` of a Reading. A pod stands for its workload, and that for its application. Raises TargetError."""
    has_pods = any(target.kind == "Pod" for target in given.targets)

    def objects(workload: AuditedWorkload) -> list[Obj]:
        return [obj for peer in workload.peers for obj in (*peer.named_by, *(peer.pods if has_pods else ()))]

    scopes = scopes_of(evidence)
    workloads = [w for scope in scopes for w in scope.workloads if w is w.peers[0]]
    workloads += (workload for scope in scopes for workload in _stand_ins(scope))
    known = [obj for workload in workloads for obj in objects(workload)]
    known += (_changed_object(evidence, change.target) for change in selected_changes(given, evidence))
    given.select(known)
    return [workload for workload in workloads if any(map(given.selects, objects(workload)))]


def _stand_ins(scope: Scope) -> Iterator[AuditedWorkload]:
    """Yield a workload without an application for the pods of each one that is gone, or could not be listed."""
    for missing in missing_workloads(scope.evidence, scope.namespace).values():
        if missing.doubt:
            workload = AuditedWorkload(scope, missing.obj)
            workload.pods, workload.problem = missing.pods, missing.doubt
            yield workload


def selected_changes(given: Input, evidence: Evidence) -> list[UnfinishedChange]:
    """Return the unfinished changes of the selected objects, also of a deleted StatefulSet. A namespace selects no node."""
    return [
        change
        for change in unfinished_changes(evidence, given.scope or None)
        if not (given.scope and change.target.kind == "Node")
        if given.selects(_changed_object(evidence, change.target))
    ]


def _changed_object(evidence: Evidence, ref: ObjectRef) -> Obj:
    """Return the object. The stand-in for a deleted StatefulSet has the labels of a pod that it has left."""
    if obj := evidence.get(ref.resource, ref.namespace, ref.name):
        return obj
    pods = (pod for pod in evidence.list(PODS, ref.namespace) if parse_pod_name(name_of(pod))[0] == ref.name)
    labels = next(map(labels_of, pods), {})
    return {"kind": ref.kind, "metadata": {"name": ref.name, "namespace": ref.namespace, "labels": labels}}


def _applications(workloads: Sequence[AuditedWorkload]) -> list[Application]:
    return [workload.application for workload in workloads if workload.application]
