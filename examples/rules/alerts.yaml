# Typical alerting rules, three of them with mistakes: quorate alerts test --sample --rules examples/rules/alerts.yaml
groups:
- name: kafka
  rules:
  - alert: KafkaNoMajority
    expr: |
      kube_statefulset_status_replicas_ready{namespace="prod", statefulset="kafka"} < 2
        and min_over_time(kube_statefulset_replicas[15m]) >= 3
        and kube_statefulset_replicas offset 15m
    for: 2m
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.statefulset }} has {{ $value }} ready members."
      quorate_drill: quorum-loss
      quorate_within: 5m
  - alert: KafkaMemberDown
    expr: kube_statefulset_status_replicas_ready{namespace="prod", statefulset="kafka"} < 3
    for: 1m
    labels: {severity: warning}
  - alert: KafkaCrashLoop
    expr: kube_pod_container_status_waiting_reason{reason="CrashLoopBackoff"} > 0
    labels: {severity: warning}
  - alert: KafkaRestarts
    expr: increase(kube_pod_container_status_restart_total[1h]) > 3
    labels: {severity: warning}
  - alert: KafkaLag
    expr: kafka_consumergroup_lag > 1000
    labels: {severity: warning}
