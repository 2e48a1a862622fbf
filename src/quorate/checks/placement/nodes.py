"""The nodes of a live cluster: which of them members may use, and where the scheduler would put members with other rules."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager

from quorate.checks.placement.rules import CONSTRAINTS, MemberGroup, elsewhere, labels_of_pods
from quorate.checks.resources import CLAIMS, NODES, PODS, VOLUMES
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.kube import Obj
from quorate.kube.objects import labels_of, name_of, spec_of
from quorate.kube.pod import claim_names, is_finished
from quorate.kube.selectors import matches_affinity, matches_selector, node_selector_matches
from quorate.kube.taints import NODE_STATE_TAINTS, untolerated
from quorate.model.fix import Edit, Fix, ObjectRef, apply_actions
from quorate.model.workload import is_folder_of_node
from quorate.simulator.scheduler.cycle import Cycle, select_host
from quorate.simulator.scheduler.nodeinfo import node_set
from quorate.simulator.scheduler.podinfo import PodInfo
from quorate.simulator.scheduler.view import Cluster, ClusterView

SCHEDULING = ("affinity", "nodeSelector", CONSTRAINTS)
"""The fields of a pod that fixes of placement change."""
Placement = Mapping[str, Obj]
"""The name of a member's pod -> its node."""


def has_nodes(scope: Scope) -> bool:
    return scope.is_live and scope.was_read(NODES) and bool(scope.list(NODES))


def label_of(node: Obj, key: str) -> str:
    return str(labels_of(node).get(key) or "")


def domains_of(nodes: Sequence[Obj], key: str) -> set[str]:
    return {label_of(node, key) for node in nodes} - {""}


def selected_nodes(scope: Scope, pod_spec: Obj) -> list[Obj]:
    """Return the nodes that satisfy the nodeSelector and the required node affinity."""
    pod = {"spec": pod_spec}
    return [n for n in scope.list(NODES) if matches_selector(pod, n) and matches_affinity(pod, n)]


def usable_nodes(scope: Scope, pod_spec: Obj) -> list[Obj]:
    """Return the selected nodes whose taints the pods tolerate. A node that is cordoned or not ready counts: that passes."""
    tolerations = pod_spec.get("tolerations")
    return [n for n in selected_nodes(scope, pod_spec) if not untolerated(lasting_taints(n), tolerations)]


def lasting_taints(node: Obj) -> list[Obj]:
    taints = spec_of(node).get("taints") or ()
    return [t for t in taints if not t["key"].startswith(NODE_STATE_TAINTS)]


def running_pods(workload: AuditedWorkload) -> list[Obj]:
    return [p for p in workload.pods if p["spec"].get("nodeName") and not is_finished(p)]


def nodes_with_data(scope: Scope, pod: Obj) -> set[str] | None:
    """Return the names of the nodes on which the pod finds its data; None for all.

    A volume that was not read is known to work only on the pod's node.
    """
    here = {pod["spec"]["nodeName"]} if pod["spec"].get("nodeName") else None
    if any(map(is_folder_of_node, pod["spec"].get("volumes") or ())):
        return here
    limits = []
    for name in claim_names(pod):
        volume = scope.volume_of(scope.get(CLAIMS, name))
        if volume is None:
            return here
        if required := (volume["spec"].get("nodeAffinity") or {}).get("required"):
            limits.append(required)
    nodes = (n for n in scope.list(NODES) if all(node_selector_matches(limit, n) for limit in limits))
    return {name_of(n) for n in nodes} if limits else None


def are_volumes_known(scope: Scope, pods: Sequence[Obj]) -> bool:
    return (scope.was_read(CLAIMS) and scope.was_read(VOLUMES)) or not any(list(claim_names(p)) for p in pods)


def are_apart_by_volumes(group: MemberGroup, key: str) -> bool:
    """Whether the volumes of the members keep each of them in a domain of its own."""
    domains = list(_domains_with_data(group, key).values())
    return bool(domains) and sum(map(len, domains)) == len(set().union(*domains))


def bound_domains(group: MemberGroup, key: str) -> dict[str, str] | None:
    """Return member -> domain if the volumes tie each member to one; else None."""
    domains = _domains_with_data(group, key)
    is_bound = domains and all(len(own) == 1 for own in domains.values())
    return {member: min(own) for member, own in domains.items()} if is_bound else None


def _domains_with_data(group: MemberGroup, key: str) -> dict[str, set[str]]:
    """Return member -> the domains in which it finds its data; empty unless that is known of all members."""
    scope, pods = group.first.scope, [p for w in group.workloads for p in running_pods(w)]
    if not has_nodes(scope) or len(pods) < group.size or not are_volumes_known(scope, pods):
        return {}
    domain = {name_of(n): label_of(n, key) for n in scope.list(NODES)}
    limits = {name_of(p): nodes_with_data(scope, p) for p in pods}
    return {pod: {domain.get(n, "") for n in (domain if names is None else names)} for pod, names in limits.items()}


def rolled_out(workloads: Sequence[AuditedWorkload], changes: Sequence[Edit]) -> Placement | str:
    """Return where the members are after a rolling update with these changes, or the first member that would stay Pending.

    The scheduler's own filters and scores decide, with the nodes, pods and volumes as they were read.
    """
    scope, new = workloads[0].scope, {ObjectRef.of(o): o for o in apply_actions([w.obj for w in workloads], changes)}
    placement = {}
    with _scratch_cluster(scope) as cluster:
        for workload in workloads:
            template = new[workload.ref]["spec"]["template"]
            for name, old in _in_update_order(workload):
                node = cluster.replace(old, _successor(workload, template, name, old), surges(workload.obj))
                if node is None:
                    return name
                placement[name] = node
    return placement


def schedulable_fix(group: MemberGroup, key: str, fix: Fix) -> Fix:
    """Return the fix if every member finds a node with its changes; else what has to be done first, without the changes."""
    scope, pods = group.first.scope, [p for w in group.workloads for p in running_pods(w)]
    is_known = has_nodes(scope) and scope.was_read(PODS)
    pending = rolled_out(group.workloads, fix.edits) if is_known else ""
    if not isinstance(pending, str):
        return fix
    if not is_known or not are_volumes_known(scope, pods):
        unread = "volumes" if is_known else "pods" if has_nodes(scope) else "nodes"
        return Fix(
            fix.title, risk=f"the {unread} were not read: first see that the members and their volumes can move apart"
        )
    return Fix(
        f"make a place for {pending} {elsewhere(key)}, then {fix.title}",
        risk=f"with the rule {pending} would stay Pending now: no node that it allows has room and can use the member's volume",
    )


def other_node(workload: AuditedWorkload, pod: Obj, excluded: set[str]) -> Obj | None:
    """Return the node that the pod would get if it were evicted while these nodes are cordoned."""
    successor = _successor(workload, workload.spec["template"], name_of(pod), pod)
    with _scratch_cluster(workload.scope) as cluster:
        return cluster.replace(pod, successor, False, excluded)


def _in_update_order(workload: AuditedWorkload) -> list[tuple[str, Obj | None]]:
    """Return (name, pod) of each member: those without a node first, then the highest ordinals."""
    pods = {name_of(p): p for p in workload.pods if not is_finished(p)}
    names = list(pods)
    if workload.kind == "StatefulSet" and workload.application is not None and not (workload.is_equivalent and pods):
        names = [workload.pod_name(o) for o in reversed(workload.ordinals)]
    running = {name_of(p) for p in running_pods(workload)}
    return [(name, pods.get(name)) for name in sorted(names, key=running.__contains__)]


def surges(workload: Obj) -> bool:
    """Whether an update starts a new pod while the old one still runs."""
    strategy = workload["spec"].get("strategy") or {}
    surge = (strategy.get("rollingUpdate") or {}).get("maxSurge")
    return workload["kind"] == "Deployment" and strategy.get("type") != "Recreate" and str(surge) not in ("0", "0%")


def _successor(workload: AuditedWorkload, template: Obj, name: str, old: Obj | None) -> Obj:
    """Return the next pod of a member. The old pod has what admission adds, such as sidecars and tolerations."""
    spec = {k: v for k, v in (old or template)["spec"].items() if k not in (*SCHEDULING, "nodeName", "volumes")}
    spec |= {k: v for k in SCHEDULING if (v := template["spec"].get(k))}
    meta = {"name": f"{name}.next", "namespace": workload.namespace, "uid": name, "labels": labels_of_pods(workload)}
    return {"metadata": meta, "spec": spec, "status": {}}


class _ScratchCluster:
    """The scheduler's view of the cluster, in which pods are replaced for a trial."""

    def __init__(self, scope: Scope, view: ClusterView) -> None:
        self.scope, self.view = scope, view
        self.applied: list[tuple[Obj | None, Obj | None]] = []

    def replace(self, old: Obj | None, new: Obj, old_stays: bool, excluded: set[str] | None = None) -> Obj | None:
        """Schedule `new` in place of `old`, on a node that has its data, and return that node."""
        if old is not None and not old_stays:
            self._apply(old, None)
        pod, cluster = PodInfo(new), Cluster(self.view, self.scope.evidence.objects)
        cycle, allowed = Cycle(pod, cluster), nodes_with_data(self.scope, old) if old is not None else None
        cycle.run_pre_filters()
        nodes = [
            n for n in self.view.nodes() if (allowed is None or n.name in allowed) and n.name not in (excluded or ())
        ]
        fitting = cycle.fitting(node_set(nodes))
        if not fitting:
            return None
        node = select_host(pod, cluster, fitting)
        self._apply(None, {**new, "spec": {**new["spec"], "nodeName": node.name}})
        if old is not None and old_stays:
            self._apply(old, None)
        return node.node

    def _apply(self, old: Obj | None, new: Obj | None) -> None:
        self.view.apply("pods", old, new)
        self.applied.append((old, new))


def _view_of(scope: Scope) -> ClusterView:
    view = ClusterView()
    for resource in (NODES, PODS):
        for obj in scope.evidence.objects.list(resource):
            view.apply(resource, None, obj)
    return view


@contextmanager
def _scratch_cluster(scope: Scope) -> Iterator[_ScratchCluster]:
    """One view serves the whole audit, as it takes long to build for a large cluster. Each trial is undone."""
    view = scope.cached("view of the scheduler", lambda: _view_of(scope))
    cluster = _ScratchCluster(scope, view)
    try:
        yield cluster
    finally:
        for old, new in reversed(cluster.applied):
            view.apply("pods", new, old)
