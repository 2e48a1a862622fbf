# The indicators M1 to M15 of the guide. `indicators.Indicator` describes the fields.
# An expression may use with_set_of_pod(X) and its like, see alerting.py. It selects any job of kube-state-metrics. An absent metric
# gives no series, never 0. `(X unless X offset W) and up offset W == 1 or increase(X[W])` is an increase that also counts the first
# event of a series that is born with it, such as that of a new status.

- id: M1
  title: Pod availability
  expr: |-
    1 - max by (cluster, namespace, statefulset) (avg_over_time(quorate:without_quorum:bool[30d]))
  needs: ['quorate:without_quorum:bool']
  source: the rules of `quorate alerts rules`
  target: 99.9% a month
  measures: share of the last 30 days with a ready majority
  unit: ratio
  good: ['>=', 0.999]

- id: M2
  title: Attach success
  expr: |-
    1 - (
      sum by (cluster, volume_plugin) ((storage_operation_duration_seconds_count{operation_name="volume_attach", status!="success"} unless storage_operation_duration_seconds_count{operation_name="volume_attach", status!="success"} offset 1d) and on (cluster, job, instance) up offset 1d == 1 or increase(storage_operation_duration_seconds_count{operation_name="volume_attach", status!="success"}[1d]))
      or 0 * sum by (cluster, volume_plugin) ((storage_operation_duration_seconds_count{operation_name="volume_attach"} unless storage_operation_duration_seconds_count{operation_name="volume_attach"} offset 1d) and on (cluster, job, instance) up offset 1d == 1 or increase(storage_operation_duration_seconds_count{operation_name="volume_attach"}[1d]))
    ) / (sum by (cluster, volume_plugin) ((storage_operation_duration_seconds_count{operation_name="volume_attach"} unless storage_operation_duration_seconds_count{operation_name="volume_attach"} offset 1d) and on (cluster, job, instance) up offset 1d == 1 or increase(storage_operation_duration_seconds_count{operation_name="volume_attach"}[1d])) > 0)
  needs: [storage_operation_duration_seconds_count]
  source: kube-controller-manager, which managed clusters may not let you scrape
  target: 99.95%
  measures: share of the last day's attempts to attach that succeeded
  unit: ratio
  good: ['>=', 0.9995]

- id: M3
  title: Replication lag
  expr: ""
  needs: []
  source: the application's exporter, and `--query M3=EXPR` in seconds
  target: < 200ms
  measures: time by which a replica is behind its leader
  unit: seconds
  good: [<, 0.2]

- id: M4
  title: Commit latency
  expr: |-
    with_set_of_pod(
      histogram_quantile(0.99, sum by (cluster, namespace, pod, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m]))) >= 0
    )
  needs: [etcd_disk_wal_fsync_duration_seconds_bucket]
  source: etcd; for the whole commit, the client's metric with `--query M4=EXPR` in seconds
  target: < 50ms
  measures: 99th percentile of etcd's fsync in 5 minutes, which is only a part of a commit
  unit: seconds
  good: [<, 0.05]

- id: M5
  title: Backup success
  expr: |-
    time() - max by (cluster, schedule) (velero_backup_last_successful_timestamp{schedule!=""})
    or Inf * max by (cluster, schedule) (
      velero_backup_failure_total{schedule!=""} > 0 or velero_backup_partial_failure_total{schedule!=""} > 0
    )
    or with_set_of_claim(
      (
        min by (cluster, namespace, persistentvolumeclaim) (
          quorate_world_time_seconds - on (cluster, job, instance) group_right () quorate_claim_last_volumesnapshot_time_seconds
        )
        or Inf * count by (cluster, namespace, persistentvolumeclaim) (quorate_volumesnapshot_ready == 0)
      )
      and on (cluster, namespace, persistentvolumeclaim) kube_persistentvolumeclaim_info
    )
  needs: [velero_backup_last_successful_timestamp, quorate_claim_last_volumesnapshot_time_seconds]
  source: Velero, or `quorate metrics` for VolumeSnapshots
  target: 99.9%; here < 26h old
  measures: age of the newest successful backup
  unit: seconds
  good: [<=, 93600]

- id: M6
  title: Rollout success
  expr: |-
    sum by (cluster, namespace, statefulset) (increase(quorate_rollout_total{result="completed"}[30d]))
    / (sum by (cluster, namespace, statefulset) (increase(quorate_rollout_total{result=~"completed|reverted"}[30d])) > 0)
  needs: [quorate_rollout_total]
  source: '`quorate metrics`'
  target: 100%
  measures: completed rollouts of 30 days, as a share of the completed and the reverted ones
  unit: ratio
  good: ['>=', 1]

- id: M7
  title: Deleted claims
  expr: |-
    max by (cluster, namespace) (round(increase(quorate_claims_deleted_total{namespace!~"restore-drill-.*"}[30d])))
  needs: [quorate_claims_deleted_total]
  source: '`quorate metrics`'
  target: 0 a month
  measures: claims deleted in 30 days, on purpose or not
  unit: count
  good: [<=, 0]

- id: M8
  title: Storage IOPS
  expr: |-
    max by (cluster, instance, device) (rate(node_disk_reads_completed_total[5m]) + rate(node_disk_writes_completed_total[5m]))
  needs: [node_disk_reads_completed_total, node_disk_writes_completed_total]
  source: node-exporter; for a volume, its driver's or cloud's metric with `--query M8=EXPR`
  target: baseline + 50%
  measures: reads and writes of a device; Kubernetes does not know its limit
  unit: per-second
  good: null

- id: M9
  title: Attach latency
  expr: |-
    with_set_of_claim(max by (cluster, namespace, persistentvolumeclaim) (quorate_volume_attach_seconds))
    or histogram_quantile(0.95,
      sum by (cluster, volume_plugin, le) (rate(storage_operation_duration_seconds_bucket{operation_name="volume_attach", status="success"}[1h]))
    ) >= 0
  needs: [quorate_volume_attach_seconds, storage_operation_duration_seconds_bucket]
  source: '`quorate metrics`, or kube-controller-manager'
  target: < 30s
  measures: last attachment of a claim, and 95th percentile of a driver in the last hour
  unit: seconds
  good: [<, 30]

- id: M10
  title: Leader elections
  expr: |-
    clamp_min(sum by (cluster, namespace, statefulset) (
      max by (cluster, namespace, statefulset) (
        with_set_of_pod(
          round(increase(etcd_server_leader_changes_seen_total[7d])) - resets(etcd_server_leader_changes_seen_total[7d])
        )
      )
      or
      1 - count by (cluster, namespace, statefulset, pod) (max by (cluster, namespace, statefulset, pod, uid) (label_replace(max_over_time(kube_pod_owner{owner_kind="StatefulSet"}[7d]), "statefulset", "$1", "owner_name", "(.*)")))
        and on (cluster, namespace, pod) max_over_time(etcd_server_leader_changes_seen_total[7d])
    ), 0)
  needs: [etcd_server_leader_changes_seen_total]
  source: etcd; for other software, its exporter with `--query M10=EXPR`
  target: < 1 a week
  measures: elections in 7 days, less one for each replaced pod
  unit: count
  good: [<, 1]

- id: M11
  title: Time pending
  expr: |-
    max by (cluster, namespace, statefulset, pod) (
      (
        max by (cluster, namespace, pod, uid) (kube_pod_status_scheduled_time - kube_pod_created)
        or
        scalar(max(quorate_world_time_seconds) or vector(time())) - max by (cluster, namespace, pod, uid) (kube_pod_created)
          and on (cluster, namespace, pod, uid) kube_pod_status_scheduled{condition="false"} == 1
      )
      * on (cluster, namespace, pod, uid) group_right () max by (cluster, namespace, statefulset, pod, uid) (label_replace(kube_pod_owner{owner_kind="StatefulSet"}, "statefulset", "$1", "owner_name", "(.*)"))
    )
  needs: [kube_pod_created, kube_pod_status_scheduled_time]
  source: kube-state-metrics
  target: < 60s
  measures: time for which a present member waited, or still waits, for a node
  unit: seconds
  good: [<, 60]

- id: M12
  title: Controller errors
  expr: |-
    round(sum by (cluster) ((rest_client_requests_total{job="kube-controller-manager", code!~"[1-4].."} unless rest_client_requests_total{job="kube-controller-manager", code!~"[1-4].."} offset 7d) and on (cluster, job, instance) up offset 7d == 1 or increase(rest_client_requests_total{job="kube-controller-manager", code!~"[1-4].."}[7d])))
    or 0 * count by (cluster) (rest_client_requests_total{job="kube-controller-manager"})
  needs: ['rest_client_requests_total{job="kube-controller-manager"}']
  source: kube-controller-manager, which managed clusters may not let you scrape
  target: 0 a week
  measures: requests of the controllers in 7 days that got a 5xx or no response
  unit: count
  good: [<=, 0]

- id: M13
  title: Disk usage
  expr: |-
    with_set_of_claim(
      max by (cluster, namespace, persistentvolumeclaim) (
        1 - kubelet_volume_stats_available_bytes / (kubelet_volume_stats_capacity_bytes > 0)
        or label_replace(kubelet_volume_stats_inodes_used / (kubelet_volume_stats_inodes > 0), "of", "inodes", "", "")
      )
    )
  needs: [kubelet_volume_stats_available_bytes, kubelet_volume_stats_capacity_bytes]
  source: the kubelets, if the CSI driver has NodeGetVolumeStats
  target: < 80%
  measures: used share of the bytes or inodes of a mounted claim, whichever is larger
  unit: ratio
  good: [<, 0.8]

- id: M14
  title: Restore time
  expr: |-
    Inf * max by (cluster, namespace, statefulset) (quorate_restore_drill_verdict{verdict="failed"} == 1)
    or max by (cluster, namespace, statefulset) (quorate_restore_drill_seconds)
  needs: [quorate_restore_drill_verdict]
  source: '`quorate metrics`, after `quorate claims restore-test`'
  target: < 1h
  measures: time until the member of the newest restore drill was ready, or verified
  unit: seconds
  good: [<, 3600]

- id: M15
  title: Error budget burn
  expr: |-
    max by (cluster, namespace, statefulset, slo) (quorate:slo_burn:rate_1h)
  needs: ['quorate:slo_burn:rate_1h']
  source: the rules of `quorate alerts rules`
  target: by policy; here <= 3x
  measures: burn rate of the last hour; at 1x the budget lasts exactly its period
  unit: factor
  good: [<=, 3]
