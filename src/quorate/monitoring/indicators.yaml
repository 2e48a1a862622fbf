# The indicators M1 to M15 of the guide. `indicators.Indicator` describes the fields; that module composes their PromQL.

- id: M1
  title: Pod availability
  needs: ['quorate:without_quorum:bool']
  source: the rules of `quorate watch rules`
  target: 99.9% a month
  measures: share of the last 30 days with a ready majority
  unit: ratio
  good: ['>=', 0.999]

- id: M2
  title: Attach success
  needs: [storage_operation_duration_seconds_count]
  source: kube-controller-manager, which managed clusters may not let you scrape
  target: 99.95%
  measures: share of the last day's attempts to attach that succeeded
  unit: ratio
  good: ['>=', 0.9995]

- id: M3
  title: Replication lag
  needs: []
  source: the application's exporter, and `--query M3=EXPR` in seconds
  target: < 200ms
  measures: time by which a replica is behind its leader
  unit: seconds
  good: [<, 0.2]

- id: M4
  title: Commit latency
  needs: [etcd_disk_wal_fsync_duration_seconds_bucket]
  source: etcd; for the whole commit, the client's metric with `--query M4=EXPR` in seconds
  target: < 50ms
  measures: 99th percentile of etcd's fsync in 5 minutes, which is only a part of a commit
  unit: seconds
  good: [<, 0.05]

- id: M5
  title: Backup success
  needs: [velero_backup_last_successful_timestamp, quorate_claim_last_volumesnapshot_time_seconds]
  source: Velero, or `quorate metrics` for VolumeSnapshots
  target: 99.9%; here < 26h old
  measures: age of the newest successful backup
  unit: seconds
  good: [<=, 93600]

- id: M6
  title: Rollout success
  needs: [quorate_rollout_total]
  source: '`quorate metrics`'
  target: 100%
  measures: completed rollouts of 30 days, as a share of the completed and the reverted ones
  unit: ratio
  good: ['>=', 1]

- id: M7
  title: Deleted claims
  needs: [quorate_claims_deleted_total]
  source: '`quorate metrics`'
  target: 0 a month
  measures: claims deleted in 30 days, on purpose or not
  unit: count
  good: [<=, 0]

- id: M8
  title: Storage IOPS
  needs: [node_disk_reads_completed_total, node_disk_writes_completed_total]
  source: node-exporter; for a volume, its driver's or cloud's metric with `--query M8=EXPR`
  target: baseline + 50%
  measures: reads and writes of a device; Kubernetes does not know its limit
  unit: per-second
  good: null

- id: M9
  title: Attach latency
  needs: [quorate_volume_attach_seconds, storage_operation_duration_seconds_bucket]
  source: '`quorate metrics`, or kube-controller-manager'
  target: < 30s
  measures: last attachment of a claim, and 95th percentile of a driver in the last hour
  unit: seconds
  good: [<, 30]

- id: M10
  title: Leader elections
  needs: [etcd_server_leader_changes_seen_total]
  source: etcd; for other software, its exporter with `--query M10=EXPR`
  target: < 1 a week
  measures: elections in 7 days, less one for each replaced pod
  unit: count
  good: [<, 1]

- id: M11
  title: Time pending
  needs: [kube_pod_created, kube_pod_status_scheduled_time]
  source: kube-state-metrics
  target: < 60s
  measures: time for which a present member waited, or still waits, for a node
  unit: seconds
  good: [<, 60]

- id: M12
  title: Controller errors
  needs: ['rest_client_requests_total{job="kube-controller-manager"}']
  source: kube-controller-manager, which managed clusters may not let you scrape
  target: 0 a week
  measures: requests of the controllers in 7 days that got a 5xx or no response
  unit: count
  good: [<=, 0]

- id: M13
  title: Disk usage
  needs: [kubelet_volume_stats_available_bytes, kubelet_volume_stats_capacity_bytes]
  source: the kubelets, if the CSI driver has NodeGetVolumeStats
  target: < 80%
  measures: used share of the bytes or inodes of a mounted claim, whichever is larger
  unit: ratio
  good: [<, 0.8]

- id: M14
  title: Restore time
  needs: [quorate_restore_drill_verdict]
  source: '`quorate metrics`, after `quorate drill restore`'
  target: < 1h
  measures: time until the member of the newest restore drill was ready, or verified
  unit: seconds
  good: [<, 3600]

- id: M15
  title: Error budget burn
  needs: ['quorate:slo_burn:rate_1h']
  source: the rules of `quorate watch rules`
  target: by policy; here <= 3x
  measures: burn rate of the last hour; at 1x the budget lasts exactly its period
  unit: factor
  good: [<=, 3]
