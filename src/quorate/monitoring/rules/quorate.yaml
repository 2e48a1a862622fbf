# Rules for problems that the other sets miss. Metrics named quorate_* come from `quorate watch`; the last three rules also read
# etcd, Velero and the kubelets. Every `by` and `on` keeps the cluster label, and no join fails while two kube-state-metrics are
# scraped. `with_statefulset_of_pod` and similar macros are not PromQL: see alerting.py.
group: quorate
rules:
  - alert: QuorateStatefulSetRolloutBlocked
    expr: |
      bottomk by (cluster, namespace, statefulset) (1,
        max by (cluster, namespace, statefulset, pod, revision) (
          quorate_statefulset_pod_ordinal{job="kube-state-metrics"}
            >= on (cluster, namespace, statefulset) group_left ()
          max by (cluster, namespace, statefulset) (quorate_statefulset_partition{job="kube-state-metrics"})
        )
        and on (cluster, namespace, statefulset)
          quorate_statefulset_info{pod_management_policy="OrderedReady", update_strategy="RollingUpdate", job="kube-state-metrics"}
        unless on (cluster, namespace, statefulset, revision) kube_statefulset_status_update_revision{job="kube-state-metrics"}
        unless on (cluster, namespace, pod) (min_over_time(kube_pod_status_ready{condition="true", job="kube-state-metrics"}[5m]) == 1)
        unless on (cluster, namespace, pod) kube_pod_deletion_timestamp{job="kube-state-metrics"}
      )
    for: 10m
    severity: warning
    summary: An unready pod with an old revision blocks a StatefulSet rollout.
    description: >-
      Pod {{ $labels.namespace }}/{{ $labels.pod }} of StatefulSet {{ $labels.statefulset }} has the old revision
      {{ $labels.revision }} and is not ready. With OrderedReady the controller waits for it, even after a fix or a rollback.
      Fix the template, then delete the pod.

  - alert: QuorateStatefulSetPartitionForgotten
    expr: |
      max by (cluster, namespace, statefulset) (quorate_statefulset_partition{job="kube-state-metrics"} > 0)
      and on (cluster, namespace, statefulset) (
        kube_statefulset_status_current_revision{job="kube-state-metrics"}
          unless on (cluster, namespace, statefulset, revision)
        kube_statefulset_status_update_revision{job="kube-state-metrics"}
      )
      and on (cluster, namespace, statefulset) (
        max by (cluster, namespace, statefulset) (changes(kube_statefulset_status_replicas_updated{job="kube-state-metrics"}[1h])) == 0
      )
    for: 24h
    severity: warning
    summary: A partition has held back an update for a day.
    description: >-
      StatefulSet {{ $labels.namespace }}/{{ $labels.statefulset }} has run two revisions for a day. Its partition is {{ $value }},
      so pods with lower ordinals are not updated.

  - alert: QuorateStatefulSetOnDeleteDrift
    expr: |
      count by (cluster, namespace, statefulset) (
        max by (cluster, namespace, statefulset, pod, revision) (quorate_statefulset_pod_ordinal{job="kube-state-metrics"})
          unless on (cluster, namespace, statefulset, revision)
        kube_statefulset_status_update_revision{job="kube-state-metrics"}
      )
      and on (cluster, namespace, statefulset) quorate_statefulset_info{update_strategy="OnDelete", job="kube-state-metrics"}
    for: 24h
    severity: info
    summary: An OnDelete StatefulSet has had outdated pods for a day.
    description: >-
      {{ $value }} pods of StatefulSet {{ $labels.namespace }}/{{ $labels.statefulset }} have an old revision. With the
      OnDelete update strategy, a pod is updated only when it is deleted.

  - alert: QuorateStatefulSetCreationRefused
    expr: |
      max by (cluster, namespace, statefulset) (
        kube_statefulset_replicas{job="kube-state-metrics"} > kube_statefulset_status_replicas{job="kube-state-metrics"}
      )
      and on (cluster, namespace, statefulset) (
        kube_statefulset_status_replicas_ready{job="kube-state-metrics"}
          ==
        kube_statefulset_status_replicas{job="kube-state-metrics"}
      )
      and on (cluster, namespace, statefulset) (
        kube_statefulset_status_observed_generation{job="kube-state-metrics"}
          ==
        kube_statefulset_metadata_generation{job="kube-state-metrics"}
      )
    for: 10m
    severity: warning
    summary: A StatefulSet cannot create pods.
    description: >-
      StatefulSet {{ $labels.namespace }}/{{ $labels.statefulset }} has fewer than {{ $value }} pods, although all of them
      are ready. The API server rejects the next pod or its PVC: check quotas, LimitRanges, admission webhooks and the
      ServiceAccount.

  - alert: QuorateDeploymentCreationRefused
    expr: |
      max by (cluster, namespace, deployment) (
        kube_deployment_status_condition{condition="ReplicaFailure", status="true", job="kube-state-metrics"} == 1
      )
    for: 5m
    severity: warning
    summary: A Deployment cannot create pods.
    description: >-
      The API server rejects new pods of Deployment {{ $labels.namespace }}/{{ $labels.deployment }}: check quotas,
      LimitRanges, admission webhooks and the ServiceAccount.

  - alert: QuorateQuorumAtRisk
    expr: |
      max by (cluster, namespace, statefulset) (
        kube_statefulset_status_replicas_ready{job="kube-state-metrics"}
          ==
        floor(kube_statefulset_replicas{job="kube-state-metrics"} / 2) + 1
      )
      and on (cluster, namespace, statefulset) (
        kube_statefulset_replicas{job="kube-state-metrics"} > kube_statefulset_status_replicas_ready{job="kube-state-metrics"}
      )
      and on (cluster, namespace, statefulset) kube_statefulset_replicas{job="kube-state-metrics"} >= 3
    for: 10m
    severity: warning
    summary: A StatefulSet is one failure away from losing quorum.
    description: >-
      StatefulSet {{ $labels.namespace }}/{{ $labels.statefulset }} has {{ $value }} ready members, a bare majority. If it
      needs a quorum, the next failure stops writes. Do not drain, restart or update anything now.

  - alert: QuorateQuorumLost
    expr: |
      max by (cluster, namespace, statefulset) (kube_statefulset_status_replicas_ready{job="kube-state-metrics"})
        <
      floor((
        max by (cluster, namespace, statefulset) (min_over_time(kube_statefulset_replicas{job="kube-state-metrics"}[15m])) >= 3
          and
        max by (cluster, namespace, statefulset) (max_over_time(kube_statefulset_replicas{job="kube-state-metrics"}[15m] offset 15m))
      ) / 2) + 1
    for: 3m
    severity: critical
    summary: A StatefulSet has lost quorum.
    description: >-
      StatefulSet {{ $labels.namespace }}/{{ $labels.statefulset }} has {{ $value }} ready members, less than a majority. If
      it needs a quorum, it accepts no writes.

  # A startup, a scale-up and a rollout create pods one at a time. Each new pod resets the 20 minutes.
  - alert: QuorateMemberMissing
    expr: |
      (
        max by (cluster, namespace, statefulset) (kube_statefulset_replicas{job="kube-state-metrics"})
          -
        max by (cluster, namespace, statefulset) (kube_statefulset_status_replicas_ready{job="kube-state-metrics"})
      ) > 0
      unless (
        max by (cluster, namespace, statefulset) (kube_statefulset_status_replicas_updated{job="kube-state-metrics"})
          >
        max by (cluster, namespace, statefulset) (kube_statefulset_status_replicas_updated{job="kube-state-metrics"} offset 2m)
      )
    for: 20m
    severity: warning
    summary: A StatefulSet has had an unready or missing pod for 20 minutes.
    description: >-
      StatefulSet {{ $labels.namespace }}/{{ $labels.statefulset }} has had {{ $value }} unready or missing pods for 20
      minutes, and no startup or rollout is progressing.

  # No other alert notices this outage. A StatefulSet that has never run is left out: it had no replicas, and has no PVC of the usual
  # name. The rule reads its own result, so that it keeps firing without a range of weeks.
  - alert: QuorateScaledToZero
    expr: |
      max by (cluster, namespace, statefulset) (kube_statefulset_replicas{job="kube-state-metrics"}) == 0
      and on (cluster, namespace, statefulset) (
        max_over_time(kube_statefulset_replicas{job="kube-state-metrics"}[3h]) > 0
        or max_over_time(ALERTS{alertname="QuorateScaledToZero", alertstate="firing"}[3h])
        or label_replace(
          kube_persistentvolumeclaim_info{job="kube-state-metrics"},
          "statefulset", "$1", "persistentvolumeclaim", "[^-]+(?:-data)?-(.+)-0"
        )
      )
      unless on (cluster, namespace, statefulset)
        kube_statefulset_annotations{annotation_quorate_dev_stopped!="", job="kube-state-metrics"}
    for: 1h
    severity: warning
    summary: A StatefulSet has been scaled to 0 for an hour.
    description: >-
      StatefulSet {{ $labels.namespace }}/{{ $labels.statefulset }} is scaled to 0, and serves nothing. Scale it up, or
      annotate it with quorate.dev/stopped=REASON if it is stopped on purpose.

  # The routes group by lost_node. Other alerts have a label `node` for nodes that are healthy.
  - alert: QuorateMemberOnLostNode
    expr: |
      max by (cluster, namespace, statefulset, pod, node, lost_node) (
        label_replace(label_replace(
          kube_pod_info{created_by_kind="StatefulSet", job="kube-state-metrics"},
          "statefulset", "$1", "created_by_name", "(.*)"
        ), "lost_node", "$1", "node", "(.*)")
      )
      and on (cluster, node) (kube_node_status_condition{condition="Ready", status="true", job="kube-state-metrics"} == 0)
      unless on (cluster, namespace, statefulset) kube_statefulset_replicas{job="kube-state-metrics"} == 0
    for: 5m
    severity: critical
    summary: A StatefulSet pod is on a NotReady node.
    description: >-
      Node {{ $labels.node }} is NotReady. Pod {{ $labels.namespace }}/{{ $labels.pod }} of StatefulSet
      {{ $labels.statefulset }} is not replaced until the node recovers or has the out-of-service taint.

  - alert: QuoratePodStuckTerminating
    expr: |
      with_statefulset_of_pod(
        max by (cluster, namespace, pod) (age_of(kube_pod_deletion_timestamp{job="kube-state-metrics"})) > 300
      )
    for: 5m
    severity: warning
    summary: A pod is stuck in Terminating.
    description: >-
      Pod {{ $labels.namespace }}/{{ $labels.pod }} should have terminated {{ $value | humanizeDuration }} ago. Its node is
      unreachable, it has a finalizer, or a volume cannot be unmounted.

  - alert: QuorateClaimNotBound
    expr: |
      with_statefulset_of_pvc(
        max by (cluster, namespace, persistentvolumeclaim) (
          kube_persistentvolumeclaim_status_phase{phase="Pending", job="kube-state-metrics"} == 1
        )
        unless on (cluster, namespace, persistentvolumeclaim) (
          max by (cluster, namespace, persistentvolumeclaim, storageclass) (kube_persistentvolumeclaim_info{job="kube-state-metrics"})
            * on (cluster, storageclass) group_left ()
          max by (cluster, storageclass) (kube_storageclass_info{volume_binding_mode="WaitForFirstConsumer", job="kube-state-metrics"})
            unless on (cluster, namespace, persistentvolumeclaim)
          kube_pod_spec_volumes_persistentvolumeclaims_info{job="kube-state-metrics"}
        )
      )
    for: 15m
    severity: warning
    summary: A PVC has been Pending for 15 minutes.
    description: >-
      PVC {{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }} is Pending. Its StorageClass is missing, provisioning
      fails, no PersistentVolume matches, or its pod is unschedulable.

  - alert: QuorateClaimLost
    expr: |
      with_statefulset_of_pvc(
        max by (cluster, namespace, persistentvolumeclaim) (
          kube_persistentvolumeclaim_status_phase{phase="Lost", job="kube-state-metrics"} == 1
        )
      )
    for: 1m
    severity: critical
    summary: A PVC has lost its PersistentVolume.
    description: >-
      PVC {{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }} is bound to a PersistentVolume that no longer exists.
      The data may still be in the storage system.

  # The volume has a VolumeAttachment, but no finished one for the pod's node. After a Multi-Attach error it has none for that node.
  - alert: QuorateVolumeNotAttached
    expr: |
      with_statefulset_of_pod(
        max by (cluster, namespace, pod, persistentvolumeclaim, node) (
          (
            kube_pod_spec_volumes_persistentvolumeclaims_info{job="kube-state-metrics"}
              and on (cluster, namespace, pod)
            kube_pod_status_phase{phase="Pending", job="kube-state-metrics"} == 1
          )
          * on (cluster, namespace, pod) group_left (node) topk by (cluster, namespace, pod) (1,
            kube_pod_info{node!="", job="kube-state-metrics"}
          )
          * on (cluster, namespace, persistentvolumeclaim) group_left (volumename) topk by (cluster, namespace, persistentvolumeclaim) (1,
            kube_persistentvolumeclaim_info{job="kube-state-metrics"}
          )
          and on (cluster, volumename) kube_volumeattachment_spec_source_persistentvolume{job="kube-state-metrics"}
          unless on (cluster, volumename, node) (
            kube_volumeattachment_spec_source_persistentvolume{job="kube-state-metrics"}
            * on (cluster, volumeattachment) group_left (node) topk by (cluster, volumeattachment) (1,
              kube_volumeattachment_info{job="kube-state-metrics"}
            )
            and on (cluster, volumeattachment) kube_volumeattachment_status_attached{job="kube-state-metrics"} == 1
          )
        )
      )
    for: 10m
    severity: critical
    summary: A pod cannot start because its volume is not attached.
    description: >-
      Pod {{ $labels.namespace }}/{{ $labels.pod }} has waited 10 minutes for PVC {{ $labels.persistentvolumeclaim }} to
      attach to node {{ $labels.node }}. The CSI driver fails, or the volume is still attached to another node.

  - alert: QuorateControllerNotRenewing
    expr: |
      max by (cluster, lease) (
        age_of(kube_lease_renew_time{lease=~"kube-controller-manager|kube-scheduler", job="kube-state-metrics"})
      ) > 60
    for: 2m
    severity: critical
    summary: The controller manager or the scheduler has no leader.
    description: >-
      The Lease of {{ $labels.lease }} was last renewed {{ $value | humanizeDuration }} ago. Until it is renewed, pods are
      not created, scheduled, updated or replaced.

  - alert: QuorateSpecRewritten
    expr: |
      max by (cluster, namespace, statefulset) (changes(kube_statefulset_metadata_generation{job="kube-state-metrics"}[10m])) > 10
      unless on (cluster, namespace, statefulset) (
        changes(kube_statefulset_status_replicas_updated{job="kube-state-metrics"}[10m])
        > 3 * resets(kube_statefulset_status_replicas_updated{job="kube-state-metrics"}[10m]) + 2
      )
      or
      max by (cluster, namespace, deployment) (changes(kube_deployment_metadata_generation{job="kube-state-metrics"}[10m])) > 10
    for: 10m
    severity: warning
    summary: A spec changes more than once a minute.
    description: >-
      The spec of {{ if $labels.statefulset }}StatefulSet {{ $labels.namespace }}/{{ $labels.statefulset }}{{ else }}Deployment
      {{ $labels.namespace }}/{{ $labels.deployment }}{{ end }} changed {{ $value }} times in ten minutes. Several clients
      change the same fields, such as an operator, a GitOps tool or an autoscaler.

  - alert: QuorateDeploymentPausedForgotten
    expr: |
      max by (cluster, namespace, deployment) (kube_deployment_spec_paused{job="kube-state-metrics"} == 1)
      and on (cluster, namespace, deployment) (
        kube_deployment_status_replicas_updated{job="kube-state-metrics"} < kube_deployment_spec_replicas{job="kube-state-metrics"}
      )
    for: 24h
    severity: info
    summary: A Deployment has been paused for a day with pending changes.
    description: >-
      Deployment {{ $labels.namespace }}/{{ $labels.deployment }} has been paused for a day, and its template has changed.

  - alert: QuorateBudgetNeverAllows
    expr: |
      with_statefulset_of_pdb(
        max by (cluster, namespace, poddisruptionbudget) (
          kube_poddisruptionbudget_status_expected_pods{job="kube-state-metrics"} > 0
        )
        and on (cluster, namespace, poddisruptionbudget) kube_poddisruptionbudget_status_pod_disruptions_allowed{job="kube-state-metrics"} == 0
        and on (cluster, namespace, poddisruptionbudget) (
          kube_poddisruptionbudget_status_current_healthy{job="kube-state-metrics"}
            >=
          kube_poddisruptionbudget_status_expected_pods{job="kube-state-metrics"}
        )
      )
    for: 1h
    severity: info
    summary: A PodDisruptionBudget blocks all evictions.
    description: >-
      PodDisruptionBudget {{ $labels.namespace }}/{{ $labels.poddisruptionbudget }} allows no disruption although all
      {{ $value }} pods are healthy. Their nodes cannot be drained.

  - alert: QuorateHeadlessServiceMissing
    expr: |
      max by (cluster, namespace, statefulset, service_name) (
        quorate_statefulset_info{service_name!="", job="kube-state-metrics"}
      )
      unless on (cluster, namespace, service_name) label_replace(
        kube_service_info{job="kube-state-metrics"}, "service_name", "$1", "service", "(.*)"
      )
      unless on (cluster, namespace, statefulset) kube_statefulset_replicas{job="kube-state-metrics"} == 0
    for: 10m
    severity: warning
    summary: The headless Service of a StatefulSet does not exist.
    description: >-
      Service {{ $labels.service_name }} of StatefulSet {{ $labels.namespace }}/{{ $labels.statefulset }} does not exist. The
      pods have no DNS names, so peer discovery fails.

  # The names are those of model/backups.py. PromQL cannot read a schedule, so a run must also have gone wrong since the last success:
  # it has ended, has hung for 23 hours, or has not begun. A suspended CronJob gets a week in place of 26 hours.
  - alert: QuorateBackupJobFailing
    expr: |
      min by (cluster, namespace, cronjob) (
        age_of(kube_cronjob_status_last_successful_time{job="kube-state-metrics"})
        or age_of(kube_cronjob_created{job="kube-state-metrics"})
      ) > 3600 * (26 + (7 * 24 - 26) * max by (cluster, namespace, cronjob) (
        kube_cronjob_spec_suspend{
          cronjob=~".*(back-?up|dump|snapshot|wal-?g|pgbackrest|barman|restic|kopia|borg|medusa|duplicity).*",
          cronjob!~".*(restore|clean|prune|purge|expire|verify|retention|rotate).*", job="kube-state-metrics"}
      ))
      and on (cluster, namespace, cronjob) (
        max by (cluster, namespace, cronjob) (
          kube_cronjob_status_last_schedule_time{job="kube-state-metrics"}
            unless kube_cronjob_status_active{job="kube-state-metrics"} > 0
          or max_over_time(kube_cronjob_status_last_schedule_time{job="kube-state-metrics"}[1h] offset 23h)
        ) > max by (cluster, namespace, cronjob) (
          kube_cronjob_status_last_successful_time{job="kube-state-metrics"} or kube_cronjob_created{job="kube-state-metrics"}
        )
        or age_of(kube_cronjob_next_schedule_time{job="kube-state-metrics"}) > 0
          unless kube_cronjob_status_active{job="kube-state-metrics"} > 0
        or kube_cronjob_spec_suspend{job="kube-state-metrics"} == 1
          and kube_cronjob_status_last_schedule_time{job="kube-state-metrics"}
      )
    for: 1h
    severity: warning
    summary: A backup CronJob has not succeeded for more than a day.
    description: >-
      CronJob {{ $labels.namespace }}/{{ $labels.cronjob }} has not succeeded for {{ $value | humanizeDuration }}. Its Jobs
      fail or hang, none is started, or it is suspended.

  # These four need `quorate watch --exec`. A failover shows two leaders, or none, for less than a minute.
  - alert: QuorateSplitBrain
    expr: |
      max by (cluster, namespace, statefulset, workload) (
        quorate_group_problem{problem=~"split-brain|cluster-ids-differ", job="kube-state-metrics"} == 1
      )
      or still_firing(QuorateSplitBrain)
      unless on (cluster, namespace, workload) quorate_group_problem{problem=~"split-brain|cluster-ids-differ", job="kube-state-metrics"}
    for: 2m
    severity: critical
    summary: A group has two leaders, or its members belong to different clusters.
    description: >-
      The members of {{ $labels.namespace }}/{{ $labels.workload }} do not form one group, so their data may diverge. Do not
      restart or delete any of them before you know which has the right data.

  # quorate_group_available becomes 0 after a minute, and only while enough pods are ready.
  - alert: QuorateWritesRefused
    expr: |
      max by (cluster, namespace, statefulset, workload) (
        quorate_group_writable{job="kube-state-metrics"} == 0 and quorate_group_available{job="kube-state-metrics"} == 0
      )
      or still_firing(QuorateWritesRefused)
      unless on (cluster, namespace, workload) quorate_group_writable{job="kube-state-metrics"}
    for: 2m
    severity: critical
    summary: A group accepts no writes, although its pods are ready.
    description: >-
      {{ $labels.namespace }}/{{ $labels.workload }} has accepted no writes for 3 minutes. It has no quorum or leader, is sealed,
      has a full quota, or waits for a synchronous standby.

  - alert: QuorateReplicationStopped
    expr: |
      max by (cluster, namespace, statefulset, workload, pod) (
        quorate_member_problem{problem=~"replication-stopped|replica-stalled", job="kube-state-metrics"}
      )
      or still_firing(QuorateReplicationStopped)
      unless on (cluster, namespace, workload) quorate_group_problem{problem=~"replication-stopped|replica-stalled", job="kube-state-metrics"}
    for: 5m
    severity: warning
    summary: A replica no longer replicates.
    description: >-
      {{ $labels.namespace }}/{{ $labels.pod }} has had no link to its leader, or has applied nothing, for 5 minutes. It serves
      old data, and a failover to it would lose writes.

  # Pods that are not ready have alerts of their own. The other two parts are about `quorate watch` itself.
  - alert: QuorateStatusUnknown
    expr: |
      max by (cluster, namespace, statefulset, workload, pod) (
        quorate_member_query_outcome{outcome!~"answered|down|not-running", job="kube-state-metrics"}
      )
      unless on (cluster, namespace, pod) kube_pod_status_ready{condition="true", job="kube-state-metrics"} == 0
      or max by (cluster, namespace, statefulset, workload) (max_over_time(quorate_group_info{exec="true", job="kube-state-metrics"}[20m]))
      unless on (cluster) quorate_world_time_seconds{job="kube-state-metrics"}
      or still_firing(QuorateStatusUnknown)
      unless on (cluster, namespace, workload) quorate_group_info{job="kube-state-metrics"}
    for: 15m
    severity: warning
    summary: The members of a group cannot be queried.
    description: >-
      {{ if $labels.pod }}Queries to {{ $labels.namespace }}/{{ $labels.pod }} have failed{{ else }}quorate watch has not reported on
      {{ $labels.namespace }}/{{ $labels.workload }}{{ end }} for 15 minutes. A split brain or stopped replication would go unnoticed.

  # Every member counts the same election, and its first leader after a restart. The outer sum only subtracts: one election for each
  # pod that was replaced, as in a rollout or a drain.
  - alert: QuorateLeaderChurn
    expr: |
      sum by (cluster, namespace, statefulset) (
        max by (cluster, namespace, statefulset) (
          with_statefulset_of_pod(
            round(increase(etcd_server_leader_changes_seen_total[15m])) - resets(etcd_server_leader_changes_seen_total[15m])
          )
        )
        or
        1 - count by (cluster, namespace, statefulset, pod) (
          max by (cluster, namespace, statefulset, pod, uid) (label_replace(
            max_over_time(kube_pod_owner{owner_kind="StatefulSet", job="kube-state-metrics"}[15m]),
            "statefulset", "$1", "owner_name", "(.*)"
          ))
        )
      ) >= 4
    for: 3m
    severity: critical
    summary: An etcd cluster has frequent leader elections.
    description: >-
      The leader of etcd{{ if $labels.statefulset }} {{ $labels.namespace }}/{{ $labels.statefulset }}{{ end }} changed
      {{ $value }} times in 15 minutes, not counting replaced pods. Writes stall at each election. Check for slow disks, CPU
      throttling and packet loss.

  # A backup that has never succeeded has no last-success time, so its failures are used instead.
  - alert: QuorateBackupOld
    expr: |
      time() - max by (cluster, namespace, schedule) (velero_backup_last_successful_timestamp{schedule!=""}) > 26 * 3600
      or (
        max by (cluster, namespace, schedule) (
          velero_backup_failure_total{schedule!=""} > 0 or velero_backup_partial_failure_total{schedule!=""} > 0
        )
        unless on (cluster, namespace, schedule) velero_backup_last_successful_timestamp
      )
      or with_statefulset_of_pvc(
        (
          min by (cluster, namespace, persistentvolumeclaim) (
            quorate_world_time_seconds{job="kube-state-metrics"}
              - on (cluster, job, instance) group_right ()
            quorate_claim_last_volumesnapshot_time_seconds{job="kube-state-metrics"}
          ) > 26 * 3600
          or
          count by (cluster, namespace, persistentvolumeclaim) (quorate_volumesnapshot_ready{job="kube-state-metrics"} == 0)
            unless on (cluster, namespace, persistentvolumeclaim)
          quorate_claim_last_volumesnapshot_time_seconds{job="kube-state-metrics"}
        )
        and on (cluster, namespace, persistentvolumeclaim) kube_persistentvolumeclaim_info{job="kube-state-metrics"}
      )
    for: 1h
    severity: warning
    summary: No backup has succeeded for more than a day.
    description: >-
      {{ if $labels.schedule }}Velero schedule {{ $labels.schedule }} has no successful backup{{ else }}PVC
      {{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }} has no ready VolumeSnapshot{{ end }} from the last 26
      hours.

  - alert: QuorateVolumeFillsUp
    expr: |
      with_statefulset_of_pvc(
        max by (cluster, namespace, persistentvolumeclaim) (
          1 - kubelet_volume_stats_available_bytes / (kubelet_volume_stats_capacity_bytes > 0) > 0.95
          or
          1 - kubelet_volume_stats_available_bytes / (kubelet_volume_stats_capacity_bytes > 0) > 0.8
            and predict_linear(kubelet_volume_stats_available_bytes[6h], 4 * 86400) < 0
          or
          kubelet_volume_stats_inodes_used / (kubelet_volume_stats_inodes > 0) > 0.95
        )
        unless on (cluster, namespace, persistentvolumeclaim)
          kube_persistentvolumeclaim_access_mode{access_mode="ReadOnlyMany", job="kube-state-metrics"}
      )
    for: 30m
    severity: warning
    summary: A volume is nearly full, or will be full within four days.
    description: >-
      PVC {{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }} has used {{ $value | humanizePercentage }} of its bytes
      or inodes. Expand it before writes fail.
