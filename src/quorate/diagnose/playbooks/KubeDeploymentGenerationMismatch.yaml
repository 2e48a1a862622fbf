name: KubeDeploymentGenerationMismatch
title: Deployment generation mismatch
source: kubernetes-mixin
kinds: [Deployment]
alerts: [KubeDeploymentGenerationMismatch]
symptoms: [unobserved]
meaning: >-
  The observed generation of a Deployment is not its generation: its controller has not processed the newest spec. The
  playbook also checks for stuck rollouts.
steps:
  - does: Describe the Deployment - generations, replicas, conditions, failure events
    checks: [generation, conditions, error-events]
  - does: List the events about it by time
    checks: [event-sequence]
  - does: Read the rollout history for recent updates and rollbacks
    checks: [history]
  - does: List its ReplicaSets and their replica counts
    checks: [replicasets]
  - does: List its pods and find those that failed
    checks: [pods]
  - does: Check the update strategy, and whether the rollout is paused
    checks: [strategy]
rules:
  - id: primary-failure
    says: The events name a primary failure
    checks: [error-events, conditions]
    within: 30m
    causes: [progress-deadline, writes-rejected, creation-refused, quota-exceeded]
  - id: progress-deadline
    says: The rollout exceeded its progress deadline, after this update or an earlier one
    checks: [conditions, history]
    within: 30m
    causes: [progress-deadline, unhealthy-surge]
  - id: replicaset-creation
    says: A ReplicaSet or its pods could not be created (quota, admission)
    checks: [creation-failures, replicasets]
    within: 30m
    causes: [writes-rejected, quota-exceeded, limit-range-refused, webhook-refused, webhook-unreachable, policy-refused, pod-security-refused]
  - id: scheduling
    says: New pods could not be scheduled
    checks: [scheduling-failures, capacity]
    within: 30m
    causes: [insufficient-cpu, insufficient-memory, nodes-cordoned, taints-untolerated, anti-affinity, node-selector-unmatched, node-affinity-unmatched]
  - id: image-pull
    says: The new image cannot be pulled
    checks: [images]
    within: 30m
    causes: [image-not-found, image-name-invalid, registry-refused, registry-unreachable, pull-secret-missing]
  - id: pod-crashes
    says: New pods crash
    checks: [crashes]
    within: 30m
    causes: [crash-application, crash-out-of-memory, crash-command, crash-signal, liveness-probe-wrong, slow-start]
  - id: paused
    says: The rollout is paused
    checks: [strategy]
    within: 30m
    causes: [deployment-paused]
  - id: update-or-rollback
    says: A recent update, a rollback, or a stuck reconciliation explains it
    checks: [history, generation]
    within: 30m
    causes: [rollout-in-progress, controller-down, controller-backlogged, spec-rewritten]
widen:
  says: No rule explains the problem, so the controller manager, long-term constraints and frequent changes were checked
  checks: [control-plane, quota, capacity, owners]
suspects:
  - says: A paused rollout explains the mismatch
    causes: [deployment-paused]
    truth: the controller observes the spec of a paused Deployment too; only its Progressing condition says DeploymentPaused
  - says: Resource constraints or cluster capacity cause the mismatch
    causes: [insufficient-cpu, insufficient-memory, insufficient-other, quota-exceeded]
    truth: pods that are rejected or not scheduled leave the generations equal; a ReplicaSet that is rejected does not
  - says: Events show ProgressDeadlineExceeded
    causes: []
    truth: it is the reason of the condition Progressing, not an event, and never set after a rollout has completed
  - says: Failing pods keep the generation from being observed
    causes: [crash-application, crash-out-of-memory, image-not-found, not-ready]
    truth: the generation is observed before the first pod is created
mitigation:
  - Generations differ - restore the controller, and allow it to create its ReplicaSet
  - Generations are equal - find out why the new pods are not available, or undo the rollout
