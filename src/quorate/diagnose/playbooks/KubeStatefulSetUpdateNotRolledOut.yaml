name: KubeStatefulSetUpdateNotRolledOut
title: StatefulSet update has not been rolled out
source: kubernetes-mixin
kinds: [StatefulSet]
alerts: [KubeStatefulSetUpdateNotRolledOut]
symptoms: [not-rolled-out]
meaning: Only some pods run the newest revision, and the others are not updated.
steps:
  - does: Check the partition and the update strategy
    checks: [strategy]
  - does: Compare the revisions of the pods with the update revision
    checks: [history, pods]
  - does: Verify that the last updated pod passes its readiness probe
    checks: [probes, crashes, images]
  - does: Check whether the rollout is in progress
    checks: [conditions, generation]
rules:
  - id: held
    says: A partition or OnDelete holds it
    checks: [strategy]
    within: 1h
    causes: [partition-forgotten, on-delete-drift]
  - id: blocked-by-readiness
    says: A pod that is not ready blocks it
    checks: [probes, pods]
    within: 30m
    causes: [not-ready, readiness-probe-wrong, slow-start, broken-rollback]
  - id: blocked-by-failure
    says: A pod that fails blocks it
    checks: [crashes, images, scheduling-failures]
    within: 30m
    causes: [crash-application, image-not-found, insufficient-cpu, broken-rollback]
widen:
  checks: [control-plane, owners]
suspects:
  - says: currentRevision differs from updateRevision, so the rollout is stuck
    causes: []
    truth: under a partition and under OnDelete they differ permanently; the pods' own revision labels are compared here
  - says: Reverting the template is enough
    causes: [broken-rollback]
    truth: with OrderedReady a pod of the bad revision that never became ready blocks the rollback too; delete it after the rollback
  - says: A pod that is deleted in the middle of an update comes back with the old version first
    causes: []
    truth: at or above the partition it comes back on the update revision; below it, on the current one
  - says: Canary in the lowest ordinals
    causes: []
    truth: a partition updates the highest ordinals
