name: stateful-failure-modes
title: The failure modes of stateful workloads
source: the guide's table, F1 to F10
kinds: [StatefulSet]
meaning: Every failure mode of the guide, one after the other.
steps:
  - does: Read pods, claims and volumes
    checks: [pods, claims, volumes]
  - does: Read majority, budgets and Service
    checks: [quorum, budgets, dns]
rules:
  - id: F1
    says: PV not bound - fix the storage class and create the claim again
    checks: [claims]
    within: 10m
    causes: [storage-class-missing, storage-class-unset, provisioning-failed, provisioner-silent, no-matching-volume]
  - id: F2
    says: Attachment error - check the CSI driver and the node
    checks: [volumes]
    within: 10m
    causes: [volume-attach-failed, volume-multi-attach, mount-failed]
  - id: F3
    says: Quorum loss - bring replicas back or fail over
    checks: [quorum]
    within: 30m
    causes: [node-lost, crash-application, broken-rollback, not-ready]
  - id: F4
    says: DNS instability - correct the headless Service
    checks: [dns]
    within: 30m
    causes: [headless-service-missing, service-not-headless, service-selector-mismatch, dns-not-ready]
  - id: F5
    says: Rolling update breaks the cluster - partition the update, roll it back
    checks: [history, crashes]
    within: 30m
    causes: [broken-rollback, crash-application, not-ready]
  - id: F6
    says: Claim deleted by accident - set Retain, restore from a backup
    checks: [finalizers, claims]
    within: 30m
    causes: [claim-terminating, claim-lost, claim-missing]
  - id: F7
    says: Scheduling bottleneck - relax affinity or add capacity
    checks: [scheduling-failures, capacity]
    within: 30m
    causes: [insufficient-cpu, insufficient-memory, anti-affinity, topology-spread, volume-zone, taints-untolerated]
  - id: F8
    says: Performance regression - scale or tune the storage
    checks: [unseen]
    within: 30m
  - id: F9
    says: Network partition - heal the network or fail over
    checks: [nodes]
    within: 30m
    causes: [node-lost, dns-not-ready]
  - id: F10
    says: Snapshot failure - verify the snapshot class and try again
    checks: [snapshots]
    within: 1h
widen:
  within: 1h
  says: Nothing correlates in these windows, so they were extended to one hour
