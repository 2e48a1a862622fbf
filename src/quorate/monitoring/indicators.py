"""The indicators of a StatefulSet's health, as data: what each measures, with which PromQL, and against which threshold."""

from dataclasses import dataclass
from pathlib import Path
from typing import Literal

import msgspec

from quorate.kube import go_yaml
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


_EXPRESSIONS = {
    "M1": AVAILABILITY,
    "M2": ATTACH_SUCCESS,
    "M4": FSYNC,
    "M5": BACKUP_AGE,
    "M6": ROLLOUT_SUCCESS,
    "M7": DELETED_CLAIMS,
    "M8": IOPS,
    "M9": ATTACH_LATENCY,
    "M10": ELECTIONS,
    "M11": PENDING,
    "M12": CONTROLLER_ERRORS,
    "M13": DISK_USAGE,
    "M14": RESTORE_TIME,
    "M15": BURN,
}
_ROWS = go_yaml.load(Path(__file__).with_suffix(".yaml").read_bytes())
INDICATORS = tuple(msgspec.convert({**row, "expr": _EXPRESSIONS.get(row["id"], "")}, Indicator) for row in _ROWS)
