"""The indicators of a StatefulSet's health, as data: what each measures, with which PromQL, and against which threshold."""

from dataclasses import dataclass
from typing import Literal

from quorate.monitoring.alerting import expand, with_job

# The PromQL of the indicators. It selects any job of kube-state-metrics. An absent metric gives no series, never 0.

SET, CLAIM = "cluster, namespace, statefulset", "cluster, namespace, persistentvolumeclaim"


def _plain(expr: str) -> str:
    return with_job(expand(expr), "").replace("{}", "")


def _counted(metric: str, matchers: str, window: str) -> str:
    """Like increase(), which misses the first event of a series that is born with it, such as that of a new status."""
    series = f"{metric}{{{matchers}}}"
    born = f"({series} unless {series} offset {window}) and on (cluster, job, instance) up offset {window} == 1"
    return f"{born} or increase({series}[{window}])"


def _owners(series: str) -> str:
    return f'label_replace({series}, "statefulset", "$1", "owner_name", "(.*)")'


_OWNER = 'kube_pod_owner{owner_kind="StatefulSet"}'
_OPERATIONS, _ATTACH = "storage_operation_duration_seconds", 'operation_name="volume_attach"'
_ATTEMPTS = f"sum by (cluster, volume_plugin) ({_counted(f'{_OPERATIONS}_count', _ATTACH, '1d')})"
_FAILURES = _counted(f"{_OPERATIONS}_count", _ATTACH + ', status!="success"', "1d")
_CONTROLLERS = 'job="kube-controller-manager"'
_ERRORS = _counted("rest_client_requests_total", _CONTROLLERS + ', code!~"[1-4].."', "7d")

AVAILABILITY = f"1 - max by ({SET}) (avg_over_time(quorate:without_quorum:bool[30d]))"

ATTACH_SUCCESS = f"""\
1 - (
  sum by (cluster, volume_plugin) ({_FAILURES})
  or 0 * {_ATTEMPTS}
) / ({_ATTEMPTS} > 0)"""

FSYNC = _plain("""\
with_set_of_pod(
  histogram_quantile(0.99, sum by (cluster, namespace, pod, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m]))) >= 0
)""")

BACKUP_AGE = _plain(f"""\
time() - max by (cluster, schedule) (velero_backup_last_successful_timestamp{{schedule!=""}})
or Inf * max by (cluster, schedule) (
  velero_backup_failure_total{{schedule!=""}} > 0 or velero_backup_partial_failure_total{{schedule!=""}} > 0
)
or with_set_of_claim(
  (
    min by ({CLAIM}) (
      quorate_world_time_seconds - on (cluster, job, instance) group_right () quorate_claim_last_volumesnapshot_time_seconds
    )
    or Inf * count by ({CLAIM}) (quorate_volumesnapshot_ready == 0)
  )
  and on ({CLAIM}) kube_persistentvolumeclaim_info
)""")

ROLLOUT_SUCCESS = f"""\
sum by ({SET}) (increase(quorate_rollout_total{{result="completed"}}[30d]))
/ (sum by ({SET}) (increase(quorate_rollout_total{{result=~"completed|reverted"}}[30d])) > 0)"""

DELETED_CLAIMS = """\
max by (cluster, namespace) (round(increase(quorate_claims_deleted_total{namespace!~"restore-drill-.*"}[30d])))"""

IOPS = """\
max by (cluster, instance, device) (rate(node_disk_reads_completed_total[5m]) + rate(node_disk_writes_completed_total[5m]))"""

ATTACH_LATENCY = _plain(f"""\
with_set_of_claim(max by ({CLAIM}) (quorate_volume_attach_seconds))
or histogram_quantile(0.95,
  sum by (cluster, volume_plugin, le) (rate({_OPERATIONS}_bucket{{{_ATTACH}, status="success"}}[1h]))
) >= 0""")

ELECTIONS = _plain(f"""\
clamp_min(sum by ({SET}) (
  max by ({SET}) (
    with_set_of_pod(
      round(increase(etcd_server_leader_changes_seen_total[7d])) - resets(etcd_server_leader_changes_seen_total[7d])
    )
  )
  or
  1 - count by ({SET}, pod) (max by ({SET}, pod, uid) ({_owners(f"max_over_time({_OWNER}[7d])")}))
    and on (cluster, namespace, pod) max_over_time(etcd_server_leader_changes_seen_total[7d])
), 0)""")

PENDING = f"""\
max by ({SET}, pod) (
  (
    max by (cluster, namespace, pod, uid) (kube_pod_status_scheduled_time - kube_pod_created)
    or
    scalar(max(quorate_world_time_seconds) or vector(time())) - max by (cluster, namespace, pod, uid) (kube_pod_created)
      and on (cluster, namespace, pod, uid) kube_pod_status_scheduled{{condition="false"}} == 1
  )
  * on (cluster, namespace, pod, uid) group_right () max by ({SET}, pod, uid) ({_owners(_OWNER)})
)"""

CONTROLLER_ERRORS = f"""\
round(sum by (cluster) ({_ERRORS}))
or 0 * count by (cluster) (rest_client_requests_total{{{_CONTROLLERS}}})"""

DISK_USAGE = _plain(f"""\
with_set_of_claim(
  max by ({CLAIM}) (
    1 - kubelet_volume_stats_available_bytes / (kubelet_volume_stats_capacity_bytes > 0)
    or label_replace(kubelet_volume_stats_inodes_used / (kubelet_volume_stats_inodes > 0), "of", "inodes", "", "")
  )
)""")

RESTORE_TIME = f"""\
Inf * max by ({SET}) (quorate_restore_drill_verdict{{verdict="failed"}} == 1)
or max by ({SET}) (quorate_restore_drill_seconds)"""

BURN = f"max by ({SET}, slo) (quorate:slo_burn:rate_1h)"


# The indicators M1 to M15 of the guide, as data: what each measures, with which expression, and against which target.

Unit = Literal["ratio", "seconds", "count", "per-second", "factor"]
Comparison = Literal[">=", "<", "<="]
KSM, QUORATE, RULES = "kube-state-metrics", "`quorate metrics`", "the rules of `quorate watch rules`"
CONTROLLER_MANAGER = "kube-controller-manager, which managed clusters may not let you scrape"


@dataclass(frozen=True, slots=True)
class Indicator:
    """One row of the guide's table.

    expr       PromQL; "" if only the user knows the metric. No series means no measurement, and +Inf that something never succeeded
    needs      the metrics that it measures; the ones for labels and for the time are left out
    source     what exports them
    target     the guide's starting target, in words
    measures   what a value of `expr` is
    good       (comparison, limit in `unit`) that a good value meets; None if there is no limit to compare with
    """

    id: str
    title: str
    expr: str
    needs: tuple[str, ...]
    source: str
    target: str
    measures: str
    unit: Unit
    good: tuple[Comparison, float] | None

    def meets(self, value: float) -> bool:
        if self.good is None:
            return True
        comparison, limit = self.good
        return {">=": value >= limit, "<": value < limit, "<=": value <= limit}[comparison]


INDICATORS = (
    Indicator(
        "M1",
        "Pod availability",
        AVAILABILITY,
        ("quorate:without_quorum:bool",),
        RULES,
        "99.9% a month",
        "share of the last 30 days with a ready majority",
        "ratio",
        (">=", 0.999),
    ),
    Indicator(
        "M2",
        "Attach success",
        ATTACH_SUCCESS,
        ("storage_operation_duration_seconds_count",),
        CONTROLLER_MANAGER,
        "99.95%",
        "share of the last day's attempts to attach that succeeded",
        "ratio",
        (">=", 0.9995),
    ),
    Indicator(
        "M3",
        "Replication lag",
        "",
        (),
        "the application's exporter, and `--query M3=EXPR` in seconds",
        "< 200ms",
        "time by which a replica is behind its leader",
        "seconds",
        ("<", 0.2),
    ),
    Indicator(
        "M4",
        "Commit latency",
        FSYNC,
        ("etcd_disk_wal_fsync_duration_seconds_bucket",),
        "etcd; for the whole commit, the client's metric with `--query M4=EXPR` in seconds",
        "< 50ms",
        "99th percentile of etcd's fsync in 5 minutes, which is only a part of a commit",
        "seconds",
        ("<", 0.05),
    ),
    Indicator(
        "M5",
        "Backup success",
        BACKUP_AGE,
        ("velero_backup_last_successful_timestamp", "quorate_claim_last_volumesnapshot_time_seconds"),
        f"Velero, or {QUORATE} for VolumeSnapshots",
        "99.9%; here < 26h old",
        "age of the newest successful backup",
        "seconds",
        ("<=", 26 * 3600),
    ),
    Indicator(
        "M6",
        "Rollout success",
        ROLLOUT_SUCCESS,
        ("quorate_rollout_total",),
        QUORATE,
        "100%",
        "completed rollouts of 30 days, as a share of the completed and the reverted ones",
        "ratio",
        (">=", 1),
    ),
    Indicator(
        "M7",
        "Deleted claims",
        DELETED_CLAIMS,
        ("quorate_claims_deleted_total",),
        QUORATE,
        "0 a month",
        "claims deleted in 30 days, on purpose or not",
        "count",
        ("<=", 0),
    ),
    Indicator(
        "M8",
        "Storage IOPS",
        IOPS,
        ("node_disk_reads_completed_total", "node_disk_writes_completed_total"),
        "node-exporter; for a volume, its driver's or cloud's metric with `--query M8=EXPR`",
        "baseline + 50%",
        "reads and writes of a device; Kubernetes does not know its limit",
        "per-second",
        None,
    ),
    Indicator(
        "M9",
        "Attach latency",
        ATTACH_LATENCY,
        ("quorate_volume_attach_seconds", "storage_operation_duration_seconds_bucket"),
        f"{QUORATE}, or kube-controller-manager",
        "< 30s",
        "last attachment of a claim, and 95th percentile of a driver in the last hour",
        "seconds",
        ("<", 30),
    ),
    Indicator(
        "M10",
        "Leader elections",
        ELECTIONS,
        ("etcd_server_leader_changes_seen_total",),
        "etcd; for other software, its exporter with `--query M10=EXPR`",
        "< 1 a week",
        "elections in 7 days, less one for each replaced pod",
        "count",
        ("<", 1),
    ),
    Indicator(
        "M11",
        "Time pending",
        PENDING,
        ("kube_pod_created", "kube_pod_status_scheduled_time"),
        KSM,
        "< 60s",
        "time for which a present member waited, or still waits, for a node",
        "seconds",
        ("<", 60),
    ),
    Indicator(
        "M12",
        "Controller errors",
        CONTROLLER_ERRORS,
        ('rest_client_requests_total{job="kube-controller-manager"}',),
        CONTROLLER_MANAGER,
        "0 a week",
        "requests of the controllers in 7 days that got a 5xx or no response",
        "count",
        ("<=", 0),
    ),
    Indicator(
        "M13",
        "Disk usage",
        DISK_USAGE,
        ("kubelet_volume_stats_available_bytes", "kubelet_volume_stats_capacity_bytes"),
        "the kubelets, if the CSI driver has NodeGetVolumeStats",
        "< 80%",
        "used share of the bytes or inodes of a mounted claim, whichever is larger",
        "ratio",
        ("<", 0.8),
    ),
    Indicator(
        "M14",
        "Restore time",
        RESTORE_TIME,
        ("quorate_restore_drill_verdict",),
        f"{QUORATE}, after `quorate drill restore`",
        "< 1h",
        "time until the member of the newest restore drill was ready, or verified",
        "seconds",
        ("<", 3600),
    ),
    Indicator(
        "M15",
        "Error budget burn",
        BURN,
        ("quorate:slo_burn:rate_1h",),
        RULES,
        "by policy; here <= 3x",
        "burn rate of the last hour; at 1x the budget lasts exactly its period",
        "factor",
        ("<=", 3),
    ),
)
