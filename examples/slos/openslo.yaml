# SLOs in OpenSLO's format: quorate alerts rules --slo examples/slos/openslo.yaml
apiVersion: openslo/v1
kind: SLI
metadata: {name: etcd-fsync}
spec:
  description: The fraction of etcd WAL writes that reach the disk within 32 ms.
  ratioMetric:
    counter: true
    good:
      metricSource:
        type: Prometheus
        spec: {query: 'sum(etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd", le="0.032"})'}
    total:
      metricSource:
        type: Prometheus
        spec: {query: 'sum(etcd_disk_wal_fsync_duration_seconds_count{job="etcd"})'}
---
apiVersion: openslo/v1
kind: SLO
metadata: {name: etcd-fsync}
spec:
  service: etcd
  indicatorRef: etcd-fsync
  timeWindow: [{duration: 4w, isRolling: true}]
  budgetingMethod: Occurrences
  objectives: [{target: 0.99}]
---
apiVersion: openslo/v1
kind: SLO
metadata:
  name: etcd-leader
  annotations: {watch.quorate.dev/page: "false"}
spec:
  description: The fraction of minutes in which every member has a leader.
  service: etcd
  indicator:
    metadata: {name: etcd-leader}
    spec:
      thresholdMetric:
        metricSource:
          type: Prometheus
          spec: {query: 'min(etcd_server_has_leader{job="etcd"})'}
  timeWindow: [{duration: 7d, isRolling: true}]
  budgetingMethod: Timeslices
  objectives: [{op: gte, value: 1, targetPercent: 99.5, timeSliceTarget: 1, timeSliceWindow: 1m}]
