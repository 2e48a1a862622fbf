"""The PromQL of the indicators. It selects any job of kube-state-metrics. An absent metric gives no series, never 0."""

from quorate.monitoring.alerting import with_job
from quorate.monitoring.set_label import expand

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
