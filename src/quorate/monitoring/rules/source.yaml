# The rule of the runbook for KubernetesDeploymentGenerationMismatch, with its expression, duration and severity. The description is
# new, as the original one ("has failed but has not been rolled back") does not match the expression.
group: quorate-runbooks
rules:
  - alert: KubernetesDeploymentGenerationMismatch
    expr: kube_deployment_status_observed_generation != kube_deployment_metadata_generation
    for: 10m
    severity: critical
    summary: Kubernetes Deployment generation mismatch ({{ $labels.namespace }}/{{ $labels.deployment }})
    description: >-
      The Deployment controller has not processed the newest spec of {{ $labels.namespace }}/{{ $labels.deployment }}. It is down or
      far behind, or the API server refuses its writes. Failing pods do not cause this.
