name: KubernetesDeploymentGenerationMismatch
title: Deployment generation mismatch (Kubernetes* alert name)
kinds: [Deployment]
alerts: [KubernetesDeploymentGenerationMismatch]
meaning: >-
  The alert is often described as a failed Deployment that was not rolled back. But it compares generations: the
  controller has not processed the newest spec.
steps:
  - does: Check the status of the Deployment
    checks: [conditions]
  - does: Verify its observed generation
    checks: [generation]
  - does: Check its rolling update strategy
    checks: [strategy]
  - does: Review its events and logs
    checks: [event-sequence, crashes]
  - does: Check the health of the cluster and the use of its resources
    checks: [control-plane, nodes, capacity, quota]
rules:
  - id: update-or-rollback
    says: It began with an update or rollback
    checks: [history]
    within: 10m
    causes: [rollout-in-progress, spec-rewritten, unhealthy-surge]
  - id: refused
    says: Its ReplicaSet or pods were rejected
    checks: [creation-failures, quota]
    within: 30m
    causes: [writes-rejected, quota-exceeded, webhook-refused]
  - id: controller
    says: The controller manager stopped
    checks: [control-plane]
    within: 30m
    causes: [controller-down, controller-backlogged]
widen:
  checks: [conditions, nodes]
suspects:
  - says: The Deployment has failed and has not been rolled back
    causes: []
    truth: Kubernetes never rolls back by itself, and a failed rollout has equal generations; different generations mean that the spec has not been processed
  - says: Data loss or inconsistency
    causes: [claim-lost, claim-terminating]
    truth: the running pods are untouched while the spec is not processed
mitigation:
  - Roll back only a rollout whose new pods fail - while the controller does not process specs, a rollback has no effect either
  - Verify that observed and desired generation are equal
  - Resolve what caused it, as ranked above
  - Adjust the strategy (maxUnavailable, maxSurge, progressDeadlineSeconds) if the rollout was too fast
  - Watch the Deployment until all replicas are updated and available
