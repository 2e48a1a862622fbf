name: stateful-failure-modes
title: The failure modes of stateful workloads
kinds: [StatefulSet]
meaning: Checks the ten most common failure modes of a StatefulSet.
steps:
  - does: Read pods, PVCs and volumes
    checks: [pods, claims, volumes]
  - does: Read quorum, PDBs and Service
    checks: [quorum, budgets, dns]
rules:
  - id: pvc-unbound
    says: PV not bound - fix the storage class and create the PVC again
    checks: [claims]
    within: 10m
    causes: [storage-class-missing, storage-class-unset, provisioning-failed, provisioner-silent, no-matching-volume]
  - id: attach-error
    says: Attachment error - check the CSI driver and the node
    checks: [volumes]
    within: 10m
    causes: [volume-attach-failed, volume-multi-attach, mount-failed]
  - id: quorum-loss
    says: Quorum loss - bring replicas back or fail over
    checks: [quorum]
    within: 30m
    causes: [node-lost, crash-application, broken-rollback, not-ready]
  - id: dns
    says: DNS instability - correct the headless Service
    checks: [dns]
    within: 30m
    causes: [headless-service-missing, service-not-headless, service-selector-mismatch, dns-not-ready]
  - id: bad-update
    says: Rolling update breaks the cluster - partition the update, roll it back
    checks: [history, crashes]
    within: 30m
    causes: [broken-rollback, crash-application, not-ready]
  - id: pvc-deleted
    says: PVC deleted by accident - set Retain, restore from a backup
    checks: [finalizers, claims]
    within: 30m
    causes: [claim-terminating, claim-lost, claim-missing]
  - id: scheduling
    says: Scheduling bottleneck - relax affinity or add capacity
    checks: [scheduling-failures, capacity]
    within: 30m
    causes: [insufficient-cpu, insufficient-memory, anti-affinity, topology-spread, volume-zone, taints-untolerated]
  - id: performance
    says: Performance regression - scale or tune the storage
    checks: [unseen]
    within: 30m
  - id: partition
    says: Network partition - heal the network or fail over
    checks: [nodes]
    within: 30m
    causes: [node-lost, dns-not-ready]
  - id: snapshot
    says: Snapshot failure - verify the snapshot class and try again
    checks: [snapshots]
    within: 1h
