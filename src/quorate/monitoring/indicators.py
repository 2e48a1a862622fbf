"""The indicators M1 to M15 of the guide, as data: what each measures, with which expression, and against which target."""

from dataclasses import dataclass
from typing import Literal

from quorate.monitoring import indicator_queries as queries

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
        queries.AVAILABILITY,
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
        queries.ATTACH_SUCCESS,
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
        queries.FSYNC,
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
        queries.BACKUP_AGE,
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
        queries.ROLLOUT_SUCCESS,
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
        queries.DELETED_CLAIMS,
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
        queries.IOPS,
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
        queries.ATTACH_LATENCY,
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
        queries.ELECTIONS,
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
        queries.PENDING,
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
        queries.CONTROLLER_ERRORS,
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
        queries.DISK_USAGE,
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
        queries.RESTORE_TIME,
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
        queries.BURN,
        ("quorate:slo_burn:rate_1h",),
        RULES,
        "by policy; here <= 3x",
        "burn rate of the last hour; at 1x the budget lasts exactly its period",
        "factor",
        ("<=", 3),
    ),
)
