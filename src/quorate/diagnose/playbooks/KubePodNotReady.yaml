name: KubePodNotReady
title: A pod is not ready
source: kubernetes-mixin
alerts: [KubePodNotReady]
symptoms: [unready, gated, lost]
meaning: A pod has not been ready for a while.
steps:
  - does: Check the state of the pod
    checks: [pods]
  - does: Read its probes and their results
    checks: [probes]
  - does: Check whether it has a node, and whether the node is reachable
    checks: [scheduling-failures, nodes]
  - does: Check whether its containers wait or crash
    checks: [images, crashes, volumes]
  - does: Check whether it waits for peers
    checks: [dns]
rules:
  - id: update
    says: It began with an update
    checks: [history]
    within: 30m
    causes: [not-ready, readiness-probe-wrong, unhealthy-surge, broken-rollback]
  - id: probe
    says: Its readiness probe began to fail
    checks: [probes]
    within: 10m
    causes: [readiness-probe-wrong, not-ready]
  - id: node
    says: Its node became unreachable
    checks: [nodes]
    within: 30m
    causes: [node-lost]
  - id: peers
    says: Its peers were rejected or unschedulable
    checks: [creation-failures, scheduling-failures]
    within: 30m
    causes: [bootstrap-deadlock]
widen:
  checks: [conditions, control-plane]
