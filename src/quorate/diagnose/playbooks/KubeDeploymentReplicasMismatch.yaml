name: KubeDeploymentReplicasMismatch
title: Deployment has fewer replicas than desired
source: kubernetes-mixin
kinds: [Deployment, ReplicaSet]
alerts: [KubeDeploymentReplicasMismatch]
symptoms: [missing]
meaning: Fewer pods are available than the Deployment requires, and the number of updated ones has not changed for a while.
steps:
  - does: Compare the desired and the available replicas
    checks: [conditions]
  - does: Check how the pods are distributed over ReplicaSets
    checks: [replicasets]
  - does: Find the pods that are not ready or missing
    checks: [pods]
  - does: Check whether pods were rejected
    checks: [creation-failures, quota]
  - does: Check whether pods are unschedulable
    checks: [scheduling-failures, capacity]
  - does: Check whether containers crash, wait for images or fail their probes
    checks: [crashes, images, probes]
rules:
  - id: refused
    says: Pods were rejected when it began
    checks: [creation-failures]
    within: 30m
    causes: [quota-exceeded, limit-range-refused, webhook-refused, webhook-unreachable, service-account-missing]
  - id: no-node
    says: Pods were unschedulable
    checks: [scheduling-failures]
    within: 30m
    causes: [insufficient-cpu, insufficient-memory, anti-affinity, taints-untolerated, nodes-cordoned]
  - id: containers
    says: Containers fail
    checks: [crashes, images, probes]
    within: 30m
    causes: [crash-application, crash-out-of-memory, image-not-found, not-ready, readiness-probe-wrong]
  - id: update
    says: It began with an update
    checks: [history]
    within: 30m
    causes: [unhealthy-surge, progress-deadline, rollout-in-progress]
  - id: nodes
    says: A node became unreachable
    checks: [nodes]
    within: 30m
    causes: [node-lost, evicted, preempted]
widen:
  checks: [control-plane, strategy]
