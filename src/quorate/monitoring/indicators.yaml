# Health indicators of StatefulSets. `indicators.Indicator` describes the fields.
# An expression may use the macros of alerting.py. It selects any job of kube-state-metrics. An absent metric
# gives no series, never 0. `(X unless X offset W) and up offset W == 1 or increase(X[W])` is an increase that also counts the first
# event of a series that starts with it, such as that of a new status.

- id: availability
  expr: |-
    1 - max by (cluster, namespace, statefulset) (avg_over_time(quorate:without_quorum:bool[30d]))
  needs: ['quorate:without_quorum:bool']
  source: the rules of `quorate alerts rules`
  target: 99.9% a month
  measures: fraction of the last 30 days with a ready majority
  unit: ratio
  good: ['>=', 0.999]

- id: attach-success
  expr: |-
    1 - (
      sum by (cluster, volume_plugin) ((storage_operation_duration_seconds_count{operation_name="volume_attach", status!="success"} unless storage_operation_duration_seconds_count{operation_name="volume_attach", status!="success"} offset 1d) and on (cluster, job, instance) up offset 1d == 1 or increase(storage_operation_duration_seconds_count{operation_name="volume_attach", status!="success"}[1d]))
      or 0 * sum by (cluster, volume_plugin) ((storage_operation_duration_seconds_count{operation_name="volume_attach"} unless storage_operation_duration_seconds_count{operation_name="volume_attach"} offset 1d) and on (cluster, job, instance) up offset 1d == 1 or increase(storage_operation_duration_seconds_count{operation_name="volume_attach"}[1d]))
    ) / (sum by (cluster, volume_plugin) ((storage_operation_duration_seconds_count{operation_name="volume_attach"} unless storage_operation_duration_seconds_count{operation_name="volume_attach"} offset 1d) and on (cluster, job, instance) up offset 1d == 1 or increase(storage_operation_duration_seconds_count{operation_name="volume_attach"}[1d])) > 0)
  needs: [storage_operation_duration_seconds_count]
  source: kube-controller-manager, which managed clusters may not let you scrape
  target: 99.95%
  measures: success rate of volume attach operations in the last day
  unit: ratio
  good: ['>=', 0.9995]

- id: replication-lag
  expr: |-
    max by (cluster, namespace, statefulset, pod) (quorate_member_lag_seconds)
  needs: [quorate_member_lag_seconds]
  source: '`quorate watch --exec`; for a finer value, an exporter with `--query replication-lag=EXPR` in seconds'
  target: < 200ms
  measures: time that a replica is behind its leader, at least; less than 300ms counts as 0
  unit: seconds
  good: [<, 0.2]

- id: commit-latency
  expr: |-
    with_statefulset_of_pod(
      histogram_quantile(0.99, sum by (cluster, namespace, pod, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m]))) >= 0
    )
  needs: [etcd_disk_wal_fsync_duration_seconds_bucket]
  source: etcd; queries only read, so for other software and the whole commit, the client's metric with `--query commit-latency=EXPR` in seconds
  target: < 50ms
  measures: p99 of etcd's WAL fsync over 5 minutes, which is only part of a commit
  unit: seconds
  good: [<, 0.05]

- id: backup-age
  expr: |-
    time() - max by (cluster, schedule) (velero_backup_last_successful_timestamp{schedule!=""})
    or Inf * max by (cluster, schedule) (
      velero_backup_failure_total{schedule!=""} > 0 or velero_backup_partial_failure_total{schedule!=""} > 0
    )
    or with_statefulset_of_pvc(
      (
        min by (cluster, namespace, persistentvolumeclaim) (
          quorate_world_time_seconds - on (cluster, job, instance) group_right () quorate_claim_last_volumesnapshot_time_seconds
        )
        or Inf * count by (cluster, namespace, persistentvolumeclaim) (quorate_volumesnapshot_ready == 0)
      )
      and on (cluster, namespace, persistentvolumeclaim) kube_persistentvolumeclaim_info
    )
  needs: [velero_backup_last_successful_timestamp, quorate_claim_last_volumesnapshot_time_seconds]
  source: Velero, or `quorate watch` for VolumeSnapshots
  target: <= 26h
  measures: age of the newest successful backup
  unit: seconds
  good: [<=, 93600]

- id: rollout-success
  expr: |-
    sum by (cluster, namespace, statefulset) (increase(quorate_rollout_total{result="completed"}[30d]))
    / (sum by (cluster, namespace, statefulset) (increase(quorate_rollout_total{result=~"completed|reverted"}[30d])) > 0)
  needs: [quorate_rollout_total]
  source: '`quorate watch`'
  target: 100%
  measures: fraction of rollouts in 30 days that completed and were not rolled back
  unit: ratio
  good: ['>=', 1]

- id: pvc-deletions
  expr: |-
    max by (cluster, namespace) (round(increase(quorate_claims_deleted_total{namespace!~"restore-drill-.*"}[30d])))
  needs: [quorate_claims_deleted_total]
  source: '`quorate watch`'
  target: 0 a month
  measures: PVCs deleted in 30 days, intentionally or not
  unit: count
  good: [<=, 0]

- id: storage-iops
  expr: |-
    max by (cluster, instance, device) (rate(node_disk_reads_completed_total[5m]) + rate(node_disk_writes_completed_total[5m]))
  needs: [node_disk_reads_completed_total, node_disk_writes_completed_total]
  source: node-exporter; for a volume, its driver's or cloud's metric with `--query storage-iops=EXPR`
  target: baseline + 50%
  measures: reads and writes of a device; Kubernetes does not know its limit
  unit: per-second
  good: null

- id: attach-latency
  expr: |-
    with_statefulset_of_pvc(max by (cluster, namespace, persistentvolumeclaim) (quorate_volume_attach_seconds))
    or histogram_quantile(0.95,
      sum by (cluster, volume_plugin, le) (rate(storage_operation_duration_seconds_bucket{operation_name="volume_attach", status="success"}[1h]))
    ) >= 0
  needs: [quorate_volume_attach_seconds, storage_operation_duration_seconds_bucket]
  source: '`quorate watch`, or kube-controller-manager'
  target: < 30s
  measures: last attach time of a PVC, and p95 of a driver in the last hour
  unit: seconds
  good: [<, 30]

- id: leader-elections
  expr: |-
    clamp_min(sum by (cluster, namespace, statefulset) (
      max by (cluster, namespace, statefulset) (
        with_statefulset_of_pod(
          round(increase(etcd_server_leader_changes_seen_total[7d])) - resets(etcd_server_leader_changes_seen_total[7d])
        )
      )
      or
      1 - count by (cluster, namespace, statefulset, pod) (max by (cluster, namespace, statefulset, pod, uid) (label_replace(max_over_time(kube_pod_owner{owner_kind="StatefulSet"}[7d]), "statefulset", "$1", "owner_name", "(.*)")))
        and on (cluster, namespace, pod) max_over_time(etcd_server_leader_changes_seen_total[7d])
    ), 0)
    or max by (cluster, namespace, statefulset, workload) (
      round(increase(quorate_group_leader_changes_total{planned="false"}[7d]))
    ) unless on (cluster, namespace, statefulset) with_statefulset_of_pod(etcd_server_leader_changes_seen_total)
  needs: [quorate_group_leader_changes_total, etcd_server_leader_changes_seen_total]
  source: '`quorate watch --exec`, or etcd''s own metrics'
  target: < 1 a week
  measures: leader changes in 7 days, without those of planned restarts
  unit: count
  good: [<, 1]

- id: pending-time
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
  measures: time that a current pod waited, or has been waiting, to be scheduled
  unit: seconds
  good: [<, 60]

- id: controller-errors
  expr: |-
    round(sum by (cluster) ((rest_client_requests_total{job="kube-controller-manager", code!~"[1-4].."} unless rest_client_requests_total{job="kube-controller-manager", code!~"[1-4].."} offset 7d) and on (cluster, job, instance) up offset 7d == 1 or increase(rest_client_requests_total{job="kube-controller-manager", code!~"[1-4].."}[7d])))
    or 0 * count by (cluster) (rest_client_requests_total{job="kube-controller-manager"})
  needs: ['rest_client_requests_total{job="kube-controller-manager"}']
  source: kube-controller-manager, which managed clusters may not let you scrape
  target: 0 a week
  measures: controller requests in 7 days that got a 5xx or no response
  unit: count
  good: [<=, 0]

- id: disk-usage
  expr: |-
    with_statefulset_of_pvc(
      max by (cluster, namespace, persistentvolumeclaim) (
        1 - kubelet_volume_stats_available_bytes / (kubelet_volume_stats_capacity_bytes > 0)
        or label_replace(kubelet_volume_stats_inodes_used / (kubelet_volume_stats_inodes > 0), "of", "inodes", "", "")
      )
    )
  needs: [kubelet_volume_stats_available_bytes, kubelet_volume_stats_capacity_bytes]
  source: the kubelets, if the CSI driver has NodeGetVolumeStats
  target: < 80%
  measures: byte or inode usage of a mounted PVC, whichever is larger
  unit: ratio
  good: [<, 0.8]

- id: restore-time
  expr: |-
    Inf * max by (cluster, namespace, statefulset) (quorate_restore_drill_verdict{verdict="failed"} == 1)
    or max by (cluster, namespace, statefulset) (quorate_restore_drill_seconds)
  needs: [quorate_restore_drill_verdict]
  source: '`quorate watch`, after `quorate claims restore-test`'
  target: < 1h
  measures: duration of the latest restore test
  unit: seconds
  good: [<, 3600]

- id: burn-rate
  expr: |-
    max by (cluster, namespace, statefulset, slo) (quorate:slo_burn:rate_1h)
  needs: ['quorate:slo_burn:rate_1h']
  source: the rules of `quorate alerts rules`
  target: <= 3x
  measures: burn rate of the last hour; at 1x the error budget lasts exactly its period
  unit: factor
  good: [<=, 3]
