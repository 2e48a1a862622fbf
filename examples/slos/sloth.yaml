# SLOs in Sloth's format: quorate alerts rules --slo examples/slos/sloth.yaml
version: prometheus/v1
service: default
labels: {team: storage}
slos:
  # A majority of the members is ready. `quorate watch` evaluates this one without Prometheus, too.
  - name: etcd-availability
    objective: 99.9
    sli:
      raw:
        error_ratio_query: avg_over_time(quorate:without_quorum:bool{namespace="default", statefulset="etcd"}[{{.window}}])
    alerting:
      name: QuorateErrorBudgetBurn
      page_alert: {labels: {severity: critical}}
      ticket_alert: {labels: {severity: warning}}
  # Ready pods can still fail requests. This SLO counts failed requests, from etcd's own metrics.
  - name: etcd-requests
    objective: 99.5
    sli:
      events:
        error_query: sum(rate(grpc_server_handled_total{job="etcd", grpc_code=~"Unavailable|Internal|DataLoss"}[{{.window}}]))
        total_query: sum(rate(grpc_server_handled_total{job="etcd"}[{{.window}}]))
    alerting:
      name: QuorateErrorBudgetBurn
      # With these labels it is grouped with the other alerts of the StatefulSet, and `quorate diagnose --alert` finds it.
      labels: {namespace: default, statefulset: etcd}
      page_alert: {labels: {severity: critical}}
      ticket_alert: {labels: {severity: warning}}
