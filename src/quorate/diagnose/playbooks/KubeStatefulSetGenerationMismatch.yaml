name: KubeStatefulSetGenerationMismatch
title: StatefulSet generation mismatch
source: kubernetes-mixin
kinds: [StatefulSet]
alerts: [KubeStatefulSetGenerationMismatch]
symptoms: [unobserved]
meaning: >-
  The observed generation of a StatefulSet is not its generation. This is often taken for an incomplete
  update or rollback, but it means that the controller has not processed the newest spec. Both are checked.
steps:
  - does: Read the StatefulSet and compare its observed generation with the desired one
    checks: [generation]
  - does: Read the rollout history for recent updates and rollbacks
    checks: [history]
  - does: Read the events of the StatefulSet and filter them for errors
    checks: [error-events]
  - does: Read the pods of the StatefulSet and find those that failed
    checks: [pods]
  - does: Read the PVCs of the pods and verify that they are bound
    checks: [claims]
  - does: Verify the update strategy, and whether something holds the rollout
    checks: [strategy]
  - does: Check whether the controller manager is the leader (the usual cause of a generation mismatch)
    checks: [control-plane, owners]
rules:
  - id: update-or-rollback
    says: The mismatch began when an update or rollback started
    checks: [history]
    within: 30m
    causes: [broken-rollback, spec-rewritten, rollout-in-progress]
  - id: pod-creation-failures
    says: Pods could not be created, and that prevented the update
    checks: [creation-failures]
    within: 30m
    causes: [quota-exceeded, limit-range-refused, webhook-refused, pod-security-refused, service-account-missing, creation-refused]
  - id: volume-binding
    says: Volumes could not be bound, and that prevented the update
    checks: [claims]
    within: 10m
    causes: [storage-class-missing, provisioner-silent, provisioning-failed, no-matching-volume, claim-lost]
  - id: persistent-or-transient
    says: The mismatch is persistent (reconciliation fails), not transient (an update in progress)
    pattern: persistence
    checks: [generation]
    within: 1h
  - id: quota
    says: A resource quota was exhausted, and that prevented the creation of pods
    checks: [quota]
    within: 30m
    causes: [quota-exceeded, writes-rejected]
  - id: node-capacity
    says: The nodes had too little capacity for the pods
    checks: [capacity]
    within: 30m
    causes: [insufficient-cpu, insufficient-memory, insufficient-other]
widen:
  says: Nothing correlates in these windows, so they were extended to one hour; strategy, long-term constraints, volumes and zones were reviewed
  checks: [strategy, quota, capacity, volumes, history]
suspects:
  - says: PersistentVolumeClaim binding failures prevent generation updates
    causes: [storage-class-missing, storage-class-unset, provisioner-silent, provisioning-failed, no-matching-volume, claim-pending]
    truth: the controller writes observedGeneration first, and its status even if pods cannot be created (since 1.24.10), so an unbound PVC leaves the generations equal
  - says: Resource constraints or cluster capacity cause the mismatch
    causes: [insufficient-cpu, insufficient-memory, insufficient-other, quota-exceeded]
    truth: pods that are rejected or not scheduled leave the generations equal; only a quota on ControllerRevisions can keep the controller from observing
  - says: Volume zone issues cause the mismatch
    causes: [volume-zone]
    truth: a pod that cannot follow its volume is a stuck rollout; the generation has been observed long before
  - says: Events show ProgressDeadlineExceeded or PodCreateError
    causes: []
    truth: a StatefulSet has neither; ProgressDeadlineExceeded is a condition of Deployments, and failed creations are reported as FailedCreate
  - says: The rollout is paused
    causes: []
    truth: a StatefulSet cannot be paused; what holds one back is a partition or OnDelete, and those are observed too
mitigation:
  - Generations differ - restore the controller manager, or remove what blocks its writes (quota, webhook)
  - Generations are equal - the rollout is stuck; the causes above say why
