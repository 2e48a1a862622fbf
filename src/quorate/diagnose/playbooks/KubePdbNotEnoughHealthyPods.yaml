name: KubePdbNotEnoughHealthyPods
title: A PodDisruptionBudget has too few healthy pods
source: kubernetes-mixin
alerts: [KubePdbNotEnoughHealthyPods]
meaning: Fewer pods are healthy than a PodDisruptionBudget requires, so drains are blocked.
steps:
  - does: Read the PDBs and what they allow
    checks: [budgets]
  - does: Check which pods are not healthy
    checks: [pods]
  - does: Check whether nodes are cordoned or lost
    checks: [nodes]
  - does: Check whether a majority is ready
    checks: [quorum]
rules:
  - id: node
    says: A node was lost then
    checks: [nodes]
    within: 30m
    causes: [node-lost]
  - id: update
    says: An update began then
    checks: [history]
    within: 30m
    causes: [not-ready, crash-application, broken-rollback]
  - id: placement
    says: Pods were rejected or unschedulable
    checks: [creation-failures, scheduling-failures]
    within: 30m
    causes: [quota-exceeded, insufficient-cpu, anti-affinity, nodes-cordoned]
widen:
  checks: [conditions]
suspects:
  - says: A majority (n/2 + 1) is the right minAvailable
    causes: [budget-blocks]
    truth: with one or two replicas these are all of them, so no node with such a pod can be drained
  - says: The PDB protects against a rolling update
    causes: []
    truth: rolling updates and deletions ignore PDBs; only evictions respect them
