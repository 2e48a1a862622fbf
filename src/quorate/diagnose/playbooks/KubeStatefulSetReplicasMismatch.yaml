name: KubeStatefulSetReplicasMismatch
title: StatefulSet has fewer replicas than desired
source: kubernetes-mixin
kinds: [StatefulSet]
alerts: [KubeStatefulSetReplicasMismatch]
symptoms: [missing]
meaning: Fewer pods are ready than the StatefulSet requires, and the number of updated ones has not changed for a while.
steps:
  - does: Compare the desired and the ready replicas
    checks: [conditions, quorum]
  - does: Find the pods that are not ready or missing
    checks: [pods]
  - does: Check whether pods or PVCs were rejected
    checks: [creation-failures, quota]
  - does: Check whether pods are unschedulable
    checks: [scheduling-failures, capacity]
  - does: Check whether PVCs are bound and volumes attached
    checks: [claims, volumes]
  - does: Check whether containers crash, wait for images or fail their probes
    checks: [crashes, images, probes]
  - does: Check whether nodes are lost
    checks: [nodes]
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
    causes: [insufficient-cpu, insufficient-memory, anti-affinity, taints-untolerated, nodes-cordoned, volume-zone]
  - id: storage
    says: PVCs or volumes failed
    checks: [claims, volumes]
    within: 10m
    causes: [storage-class-missing, provisioning-failed, provisioner-silent, volume-attach-failed, volume-multi-attach]
  - id: containers
    says: Containers fail
    checks: [crashes, images, probes]
    within: 30m
    causes: [crash-application, crash-out-of-memory, image-not-found, not-ready, readiness-probe-wrong]
  - id: nodes
    says: A node became unreachable
    checks: [nodes]
    within: 30m
    causes: [node-lost]
  - id: update
    says: It began with an update
    checks: [history]
    within: 30m
    causes: [broken-rollback, rollout-in-progress]
widen:
  checks: [control-plane, strategy]
suspects:
  - says: A node that is lost is replaced by a new pod after five minutes
    causes: [node-lost]
    truth: a StatefulSet creates no second pod of a name while the first may still run
