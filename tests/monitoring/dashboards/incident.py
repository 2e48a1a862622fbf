"""The metrics of etcd in a rollout, a drain, a crash loop and a node loss; and those of exporters that no world has."""

import re
from collections.abc import Mapping
from functools import partial
from pathlib import Path
from typing import Any

from quorate.drills.sampling import Sampler, Samples, Scrape
from quorate.inputs.apply import apply
from quorate.kube.clock import MINUTE
from quorate.kube.stateful_sets import RECORD_LABEL, RECORD_PREFIX
from quorate.simulator.world import World
from quorate.testing.cluster import in_memory_world

ETCD = Path(__file__).parents[3] / "examples" / "etcd.yaml"
SETS, DRIVERS = "statefulsets.apps", "csidrivers.storage.k8s.io"
HEALTHY, ROLLING, STUCK, HELD, DRAINED, END = 16, 18, 22, 29, 35, 48
"""Minutes. The rollout begins at 17 with partition 1 and ends at 30. The drain lasts from 33 to 36. The quorum ends at 40."""
SCRAPES = 2 * END + 1


def simulate(metrics: frozenset[str]) -> Samples:
    """The node of etcd-N is called node-N. The namespace "other" has a set of the same name to which nothing happens."""
    world = in_memory_world(nodes=3)
    client = world.client()
    for driver in client.list(DRIVERS):
        client.delete(DRIVERS, "", driver["metadata"]["name"])
        client.create(
            DRIVERS, {**driver, "metadata": {"name": driver["metadata"]["name"]}, "spec": {"attachRequired": True}}
        )
    apply(world, [ETCD, {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "other"}}])
    apply(world, ETCD, "other")
    world.run_for(2 * MINUTE)
    nodes = [client.get("pods", "default", f"etcd-{ordinal}")["spec"]["nodeName"] for ordinal in range(3)]
    sampler, start = Sampler(world, Scrape(metrics)), world.now

    def at(minute: float) -> None:
        world.run_for(start + int(minute * MINUTE) - world.now)

    at(17.1)
    record = {"name": f"{RECORD_PREFIX}etcd", "namespace": "default", "labels": {RECORD_LABEL: "rollout"}}
    client.create("configmaps", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": record})
    template = {"metadata": {"annotations": {"version": "2"}}}
    _patch(world, SETS, "default", "etcd", template=template, updateStrategy={"rollingUpdate": {"partition": 1}})
    at(30.1)
    _patch(world, SETS, "default", "etcd", updateStrategy={"rollingUpdate": {"partition": 0}})
    at(32.1)
    client.delete("configmaps", "default", record["name"])
    at(33.1)
    _patch(world, "nodes", "", nodes[1], unschedulable=True)
    client.evict("default", "etcd-1")
    at(36.1)
    _patch(world, "nodes", "", nodes[1], unschedulable=False)
    at(39.1)
    world.inject("pod-crashing", pod="etcd-2", namespace="default")
    world.inject("node-down", node=nodes[0])
    at(END + 0.1)
    samples = sampler.samples()
    renamed = partial(re.sub, r"node-\d", lambda node: f"node-{nodes.index(node[0])}")
    return Samples(samples.scrapes, {renamed(series): changes for series, changes in samples.series.items()})


def _patch(world: World, resource: str, namespace: str, name: str, **spec: Any) -> None:
    world.client().patch(resource, namespace, name, {"spec": spec})


def scraped(samples: Samples, *, late: int = 0, instance: str = "kube-state-metrics") -> dict[str, str]:
    """Return the series in promtool's notation, as an exporter reports them that sees each change `late` scrapes later."""
    out = {}
    for series, changes in samples.series.items():
        words, last = [], "_"
        new = {scrape and scrape + late: value for scrape, value in changes}
        for scrape in range(SCRAPES):
            if scrape in new:
                last = "_" if new[scrape] is None else str(new[scrape])
            words.append("stale" if new.get(scrape, 0) is None else last)
        out[series.replace('instance="kube-state-metrics', f'instance="{instance}')] = " ".join(words)
    return out


def in_cluster(series: Mapping[str, str]) -> dict[str, str]:
    return {name.replace("{", '{cluster="eu",', 1): values for name, values in series.items()}


def _level(value: float) -> str:
    return f"{value}+0x{SCRAPES}"


def _growing(per_second: float) -> str:
    return f"0+{30 * per_second}x{SCRAPES}"


def _histogram(name: str, labels: str, bound: float) -> dict[str, str]:
    """One observation in a second, all between 0 and `bound`: the quantile q is q x bound."""
    buckets = {f'{name}_bucket{{{labels},le="{le}"}}': _growing(1) for le in (bound, "+Inf")}
    return {**buckets, f"{name}_count{{{labels}}}": _growing(1)}


def _stuck_member(ordinal: int, *, bound: int = 1, attached: int = 0, node: str = "") -> dict[str, str]:
    """A pod on node-0 with an old revision, at minute STUCK only. Its volume has an attachment if `node` is given."""
    pod, claim = f'namespace="default",pod="etcd-{ordinal}"', f'persistentvolumeclaim="data-etcd-{ordinal}"'
    attachment, volume = f'volumeattachment="{ordinal}"', f'volumename="{ordinal}"'
    values = {
        f'kube_pod_info{{{pod},node="node-0"}}': 1,
        f'quorate_statefulset_pod_ordinal{{{pod},statefulset="etcd",revision="old"}}': ordinal,
        f"kube_pod_spec_volumes_persistentvolumeclaims_info{{{pod},{claim}}}": 1,
        f'kube_persistentvolumeclaim_status_phase{{namespace="default",{claim},phase="Bound"}}': bound,
    }
    if node:
        values[f'kube_persistentvolumeclaim_info{{namespace="default",{claim},{volume}}}'] = 1
        values[f'kube_volumeattachment_info{{{attachment},node="{node}"}}'] = 1
        values[f"kube_volumeattachment_spec_source_persistentvolume{{{attachment},{volume}}}"] = 1
        values[f"kube_volumeattachment_status_attached{{{attachment}}}"] = attached
    return {series: f"_x{2 * STUCK} {value} stale" for series, value in values.items()}


_POD, _CLAIM = 'namespace="default",pod="etcd-0"', 'namespace="default",persistentvolumeclaim="data-etcd-0"'
_SET = 'namespace="default",statefulset="etcd"'
_STORAGE, _CSI = "storage_operation_duration_seconds", "csi_sidecar_operations_seconds"
MADE_UP = {
    f"kubelet_volume_stats_available_bytes{{{_CLAIM}}}": _level(15),
    f"kubelet_volume_stats_capacity_bytes{{{_CLAIM}}}": _level(100),
    f"kubelet_volume_stats_inodes_free{{{_CLAIM}}}": _level(9),
    f"kubelet_volume_stats_inodes{{{_CLAIM}}}": _level(10),
    'kubelet_volume_stats_available_bytes{namespace="default",persistentvolumeclaim="of-another"}': _level(1),
    'kubelet_volume_stats_capacity_bytes{namespace="default",persistentvolumeclaim="of-another"}': _level(100),
    f"quorate:replication_lag:seconds{{{_POD}}}": _level(3),
    f"quorate_member_lag_seconds{{{_POD}}}": _level(2),
    'quorate_member_lag_seconds{namespace="default",pod="etcd-2"}': _level(30),
    'quorate_member_leader{namespace="default",pod="etcd-1"}': _level(0),
    f"pg_replication_lag_seconds{{{_POD}}}": _level(4),
    'pg_replication_lag_seconds{namespace="default",pod="etcd-backup-0"}': _level(99),
    f"etcd_server_is_leader{{{_POD}}}": _level(1),
    'etcd_server_is_leader{namespace="default",pod="etcd-10"}': _level(0),
    'etcd_server_is_leader{namespace="default",pod="etcd-2"}': _level(0),
    f"etcd_server_leader_changes_seen_total{{{_POD}}}": "1x80 3x20",
    'etcd_server_leader_changes_seen_total{namespace="default",pod="etcd-1"}': "1x80 3x20",
    **_histogram("etcd_disk_wal_fsync_duration_seconds", _POD, 0.1),
    **_histogram(_STORAGE, 'volume_plugin="ebs",operation_name="volume_attach",status="success"', 20),
    **_histogram(_STORAGE, 'volume_plugin="ebs",operation_name="volume_mount",status="success"', 2),
    **_histogram(_STORAGE, 'volume_plugin="ebs",operation_name="volume_attach",status="fail-unknown"', 120),
    **_histogram(_CSI, 'driver_name="ebs",method_name="Publish",grpc_status_code="OK"', 10),
    **_histogram(_CSI, 'driver_name="ebs",method_name="Publish",grpc_status_code="Internal"', 10),
    **_histogram("scheduler_pod_scheduling_sli_duration_seconds", 'attempts="1"', 5),
    'scheduler_pending_pods{queue="active"}': _level(0),
    'workqueue_retries_total{name="statefulset"}': _growing(2),
    'workqueue_retries_total{name="job"}': _growing(7),
    'rest_client_requests_total{job="kube-controller-manager",code="<error>"}': _growing(3),
    'rest_client_requests_total{job="kube-controller-manager",code="409"}': _growing(5),
    'rest_client_requests_total{job="kubelet",code="500"}': _growing(5),
    # The instance is an address (node-exporter's chart), or the node while its host has another name (kube-prometheus).
    'node_uname_info{instance="10.0.0.1:9100",nodename="node-1"}': _level(1),
    'node_uname_info{instance="node-2",nodename="ip-10-0-0-2"}': _level(1),
    'node_uname_info{instance="10.0.0.9:9100",nodename="node-9"}': _level(1),
    'node_disk_reads_completed_total{instance="10.0.0.1:9100",device="sdb"}': _growing(100),
    'node_disk_reads_completed_total{instance="10.0.0.9:9100",device="sdb"}': _growing(100),
    'node_disk_writes_completed_total{instance="node-2",device="sdb"}': _growing(200),
    **{
        f'node_pressure_{what}_waiting_seconds_total{{instance="node-2"}}': _growing(0.5)
        for what in ("cpu", "memory", "io")
    },
    **_stuck_member(7, attached=0, node="node-0"),
    **_stuck_member(8, attached=1, node="node-2"),
    **_stuck_member(9, bound=0),
    # What `quorate watch` counts while it watches, and what only other commands cause.
    f'quorate_rollout_total{{{_SET},result="completed"}}': "0x60 3x40",
    f'quorate_rollout_total{{{_SET},result="reverted"}}': "0x60 1x40",
    'quorate_claims_deleted_total{namespace="default"}': "0x60 2x40",
    f"quorate_volume_attach_seconds{{{_CLAIM}}}": _level(12),
    f"quorate_claim_last_volumesnapshot_time_seconds{{{_CLAIM}}}": _level(480),
    f'quorate_restore_drill_seconds{{{_SET},until="ready"}}': _level(300),
    f"quorate_restore_drill_running{{{_SET}}}": "_x90 1x10",
    f'quorate_restore_drill_verdict{{{_SET},verdict="failed"}}': f"0x{2 * STUCK - 1} 1 0x{SCRAPES}",
}
