"""The debug dashboard: the pods of one StatefulSet, and the storage, scheduler, controller and nodes that they depend on."""

from grafana_foundation_sdk.models import dashboard as model
from tools.dashboards.frame import framed, variable
from tools.dashboards.panels import Panel, counts, graph, histogram, markdown, states
from tools.dashboards.queries import (
    CLAIMS,
    CLUSTER,
    KSM,
    MEMBERS,
    NAMESPACE,
    NODES,
    QUORATE,
    line_at,
    of_members,
    of_set,
)

CONTROLLER = "Needs the metrics of kube-controller-manager, which many managed clusters hide"
SIDECARS = "Needs the metrics of the CSI sidecars (--http-endpoint)"
NODE_EXPORTER = "Needs node-exporter"
ETCD = "For etcd; other software has its own metrics"
SOURCES = {
    "kube-state-metrics": "kube_statefulset_replicas",
    "quorate watch": "quorate_statefulset_info",
    "quorate alerts rules": "quorate:members_wanted:min15m",
    "kubelet volume stats": "kubelet_volume_stats_capacity_bytes",
    "kube-controller-manager": "workqueue_retries_total",
    "kube-scheduler": "scheduler_pending_pods",
    "CSI sidecars": "csi_sidecar_operations_seconds_count",
    "node-exporter": "node_uname_info",
}
"""Exporter -> a metric by which it is known."""
LOGS = """\
Logs of the selected pod:

```
kubectl logs -n $namespace $pod --all-containers --tail 100
```

Logs before its last restart, and its events:

```
kubectl logs -n $namespace $pod --previous
kubectl events -n $namespace --for pod/$pod
```
"""


def build() -> model.Dashboard:
    sections = {
        "Pods": _pods(),
        "Attaching and mounting": _attaching(),
        "CSI driver": _driver(),
        "Disks and commits": _disks(),
        "Scheduler and controller": _control_plane(),
        "Nodes": _nodes(),
        "Data sources": [_sources()],
    }
    about = "The pods of one StatefulSet, and the storage, scheduler, controller and nodes that they depend on."
    pod = variable("pod", "Logs of", f"kube_pod_info{{{MEMBERS}}}").sort(model.VariableSort.NUMERICAL_ASC)
    return framed("debug", about, sections, since="3h", refresh="1m", more_variables=[pod])


def _rate(metric: str, by: str, more: str = "") -> str:
    """For components of the cluster, whose processes each count their own work."""
    return f"sum by ({by}) (rate({metric}{{{CLUSTER}{more and ', ' + more}}}[$__rate_interval]))"


def _p95(metric: str, by: str, more: str = "") -> str:
    """Without `> 0` a time without operations is NaN."""
    return f"histogram_quantile(0.95, {_rate(f'{metric}_bucket', f'le, {by}', more)}) > 0"


def _on_nodes(expr: str) -> str:
    """Name series of node-exporter by their node, and keep the pods' nodes. Its instance may be an address."""
    names = (
        f'label_replace(max by (instance, nodename) (node_uname_info{{{CLUSTER}}}), "node", "$1", "nodename", "(.*)")'
    )
    same = f'label_replace(max by (instance) (node_uname_info{{{CLUSTER}}}), "node", "$1", "instance", "(.*)")'
    ours = f"({names} or {same}) and on (node) {NODES}"
    return f"{expr}\n* on (instance) group_left (node) topk by (instance) (1, {ours})"


def _pods() -> list[Panel]:
    status = "kube_pod_container_status"
    codes = of_members(f"{status}_last_terminated_exitcode", by="pod, container")
    restarts = f"round(max by (pod, container) (increase({status}_restarts_total{{{MEMBERS}}}[10m])))"
    by_code = f'sum by (pod, container, code) (count_values by (pod, container) ("code", {codes})\n* on (pod, container) group_left () {restarts})'
    waiting = " or ".join(
        of_members(f"kube_pod_{kind}_status_waiting_reason", by="pod, container, reason")
        for kind in ("container", "init_container")
    )
    return [
        counts(
            "Restarts by exit code",
            "Restarts in the previous 10 minutes, by last exit code. 137: SIGKILL (OOM or a failed probe); "
            "143: SIGTERM.",
            {"{{pod}} {{container}}: exit {{code}}": by_code},
            f"No container has restarted. {KSM}",
        ).span(8),
        states(
            "Container waiting reasons",
            f"Empty if no container was waiting. {KSM}.",
            "{{pod}} {{container}}: {{reason}}",
            f"0 * ({waiting})",
            f"No container has waited. {KSM}",
            [("waiting", "orange")],
        ).span(8),
        markdown("Logs", "Commands for data that Prometheus does not have.", LOGS).span(8),
    ]


def _attaching() -> list[Panel]:
    metric, by = "storage_operation_duration_seconds", "volume_plugin, operation_name"
    attach, mount = (
        'operation_name=~"volume_attach|volume_detach"',
        'operation_name=~"volume_mount|volume_unmount|unmount_device"',
    )
    legend, whole = "{{volume_plugin}} {{operation_name}}", "In the whole cluster."
    claim = "persistentvolumeclaim"
    own = f"max by ({claim}) (quorate_volume_attach_seconds{{{NAMESPACE}}}) and on ({claim}) {CLAIMS}"
    return [
        graph(
            "Attach and detach, p95 by driver",
            f"{whole} {CONTROLLER}.",
            {legend: _p95(metric, by, f'{attach}, status="success"')},
            f"None in this time range. {CONTROLLER}",
            unit="s",
            steps=line_at("attach-latency"),
        ),
        graph(
            "Mount and unmount, p95 by driver",
            f"{whole} Needs the kubelets' metrics.",
            {legend: _p95(metric, by, f'{mount}, status="success"')},
            "None in this time range. Needs the kubelets' metrics",
            unit="s",
        ),
        graph(
            "Failed volume operations",
            f"{whole} Attempts, not volumes; the first failure of a kind is not counted.",
            {legend: _rate(f"{metric}_count", by, 'status!="success"')},
            "None has failed. Needs the metrics of the kubelets and of kube-controller-manager",
            unit="ops",
        ),
        graph(
            "Attach time by PVC",
            f"The latest attach operation of each PVC. {QUORATE}.",
            {f"{{{{{claim}}}}}": own},
            f"No attach operation observed. {QUORATE}",
            unit="s",
            steps=line_at("attach-latency"),
        ),
    ]


def _driver() -> list[Panel]:
    metric, by, legend = "csi_sidecar_operations_seconds", "driver_name, method_name", "{{driver_name}} {{method_name}}"
    with_code, about = f"{by}, grpc_status_code", f"In the whole cluster. {SIDECARS}."
    return [
        graph(
            "CSI calls by method and code",
            about,
            {legend + " {{grpc_status_code}}": _rate(f"{metric}_count", with_code)},
            SIDECARS,
            unit="ops",
        ).span(8),
        graph(
            "CSI errors",
            about,
            {legend + " {{grpc_status_code}}": _rate(f"{metric}_count", with_code, 'grpc_status_code!="OK"')},
            f"No call has failed. {SIDECARS}",
            unit="ops",
        ).span(8),
        graph(
            "CSI calls, p95 by method",
            about,
            {legend: _p95(metric, by)},
            f"None in this time range. {SIDECARS}",
            unit="s",
        ).span(8),
    ]


def _disks() -> list[Panel]:
    iops = {
        f"{{{{node}}}} {{{{device}}}} {kind}": _on_nodes(
            f"max by (instance, device) (rate(node_disk_{kind}_completed_total{{{CLUSTER}}}[$__rate_interval]))"
        )
        for kind in ("reads", "writes")
    }
    fsync = f"sum by (le, pod) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{{{MEMBERS}}}[$__rate_interval]))"
    elections = f"round(max(increase(etcd_server_leader_changes_seen_total{{{MEMBERS}}}[1h])))"
    return [
        graph(
            "Disk IOPS",
            f"All devices of the pods' nodes: no metric maps a device to a PVC. {NODE_EXPORTER}.",
            iops,
            NODE_EXPORTER,
            unit="iops",
        ).span(8),
        graph(
            "WAL fsync, p99",
            f"Part of the commit latency. {ETCD}.",
            {"{{pod}}": f"histogram_quantile(0.99, {fsync}) > 0"},
            "Needs etcd's metrics",
            unit="s",
            steps=line_at("commit-latency"),
        ).span(8),
        counts(
            "Leader changes",
            f"In the previous hour. A rollout causes some. {ETCD}.",
            {"changes": elections},
            "Needs etcd's metrics",
        ).span(8),
    ]


def _control_plane() -> list[Panel]:
    created, unscheduled = of_members("kube_pod_created"), of_members("kube_pod_status_scheduled", 'condition="false"')
    pending = {
        "{{pod}} is pending": f"time() - {created} and ({unscheduled} == 1)",
        "{{pod}} waited": f"{of_members('kube_pod_status_scheduled_time')} - {created} >= 0",
    }
    errors = _rate("rest_client_requests_total", "code", 'job=~".*controller-manager.*", code!~"[1-4].."')
    behind = (
        f"{of_set('kube_statefulset_metadata_generation')} - {of_set('kube_statefulset_status_observed_generation')}"
    )
    return [
        graph(
            "Pending time",
            "From the creation of each pod until it is scheduled.",
            pending,
            KSM,
            unit="s",
            steps=line_at("pending-time"),
        ),
        histogram(
            "Scheduling latency, all pods",
            "In the whole cluster, and only pods that were scheduled.",
            _rate("scheduler_pod_scheduling_sli_duration_seconds_bucket", "le"),
            "Needs the metrics of kube-scheduler, which many managed clusters hide",
        ),
        graph(
            "StatefulSet controller retries",
            f"For all StatefulSets of the cluster. {CONTROLLER}.",
            {"retries": _rate("workqueue_retries_total", "name", 'name="statefulset"')},
            CONTROLLER,
            unit="ops",
        ).span(8),
        graph(
            "Controller API errors",
            f"5xx, and requests without a response. {CONTROLLER}.",
            {"{{code}}": errors},
            f"No error. {CONTROLLER}",
            unit="reqps",
        ).span(8),
        counts(
            "Unobserved generations",
            "Above 0 for long: the controller is not processing this StatefulSet. Failing pods do not cause that.",
            {"generations": behind},
            KSM,
        ).span(8),
    ]


def _nodes() -> list[Panel]:
    def holds(matchers: str) -> str:
        return f"(max by (node) (kube_node_status_condition{{{CLUSTER}, {matchers}}}) == 1)"

    worst_first = (
        ("unknown", "dark-red", holds('condition="Ready", status="unknown"')),
        ("not ready", "red", holds('condition="Ready", status="false"')),
        ("memory pressure", "orange", holds('condition="MemoryPressure", status="true"')),
        ("disk pressure", "yellow", holds('condition="DiskPressure", status="true"')),
        ("other condition", "purple", holds('condition!="Ready", status="true"')),
        ("cordoned", "blue", f"(max by (node) (kube_node_spec_unschedulable{{{CLUSTER}}}) == 1)"),
        ("ready", "green", holds('condition="Ready", status="true"')),
    )
    state = "\nor ".join(f"{value} * {expr}" for value, (_, _, expr) in enumerate(worst_first))
    pressure = {
        f"{{{{node}}}} {what}": _on_nodes(
            f"max by (instance) (rate(node_pressure_{what}_waiting_seconds_total{{{CLUSTER}}}[$__rate_interval]))"
        )
        for what in ("cpu", "memory", "io")
    }
    return [
        states(
            "Node conditions",
            f"The worst condition of each node that ran one of the pods in the previous hour. {KSM}.",
            "{{node}}",
            f"(\n{state}\n) and on (node) {NODES}",
            KSM,
            [(name, color) for name, color, _ in worst_first],
        ),
        graph(
            "Node pressure",
            "The fraction of time in which a process on the node was stalled on the resource (PSI).",
            pressure,
            f"{NODE_EXPORTER}, and a kernel with pressure stall information",
            unit="percentunit",
        ),
    ]


def _sources() -> Panel:
    found = "\nor ".join(
        f'label_replace(group({metric}{{{CLUSTER}}}) or vector(0), "source", "{name}", "", "")'
        for name, metric in SOURCES.items()
    )
    about = "Which exporters this Prometheus has for the cluster. A panel is also empty if it has no events to show."
    return states(
        "Exporters", about, "{{source}}", found, "Needs Prometheus", [("missing", "red"), ("present", "green")]
    ).span(24)
