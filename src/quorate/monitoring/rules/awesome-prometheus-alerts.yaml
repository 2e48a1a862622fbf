# From Awesome Prometheus alerts (github.com/samber/awesome-prometheus-alerts): the expression, duration and severity. The texts are
# new, because the original ("has failed but has not been rolled back") does not match the expression.
group: quorate-awesome-prometheus-alerts
rules:
  - alert: KubernetesDeploymentGenerationMismatch
    expr: kube_deployment_status_observed_generation != kube_deployment_metadata_generation
    for: 10m
    severity: critical
    summary: The Deployment controller has not processed the latest spec.
    description: >-
      The latest spec of Deployment {{ $labels.namespace }}/{{ $labels.deployment }} has not been processed for 10 minutes.
      The controller is down or overloaded, or the API server rejects its writes. Failing pods do not cause this.
