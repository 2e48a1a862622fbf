name: KubeDeploymentRolloutStuck
title: Deployment rollout is stuck
source: kubernetes-mixin
kinds: [Deployment]
alerts: [KubeDeploymentRolloutStuck]
symptoms: [deadline, not-rolled-out]
meaning: The Deployment reports that it makes no progress.
steps:
  - does: Read the Progressing condition and the replica counts
    checks: [conditions]
  - does: Find the stuck update in the history
    checks: [history, replicasets]
  - does: Check the new pods
    checks: [pods, images, crashes, probes]
  - does: Check whether they are rejected or unschedulable
    checks: [creation-failures, scheduling-failures, capacity, quota]
  - does: Check strategy and pause
    checks: [strategy]
rules:
  - id: image
    says: The new image cannot be pulled
    checks: [images]
    within: 30m
    causes: [image-not-found, image-name-invalid, registry-refused, registry-unreachable]
  - id: crash
    says: The new pods crash
    checks: [crashes]
    within: 30m
    causes: [crash-application, crash-out-of-memory, crash-command]
  - id: not-ready
    says: The new pods do not become ready
    checks: [probes, pods]
    within: 30m
    causes: [not-ready, readiness-probe-wrong, slow-start, unhealthy-surge]
  - id: placement
    says: The new pods are rejected or unschedulable
    checks: [creation-failures, scheduling-failures]
    within: 30m
    causes: [quota-exceeded, insufficient-cpu, insufficient-memory, anti-affinity]
  - id: held
    says: It is paused
    checks: [strategy]
    within: 1h
    causes: [deployment-paused]
widen:
  checks: [nodes, owners]
suspects:
  - says: The rollout will be rolled back when its deadline has passed
    causes: []
    truth: Kubernetes only reports it; the old pods keep serving until you act
