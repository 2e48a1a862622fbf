name: KubePdbNotEnoughHealthyPods
title: A disruption budget has too few healthy pods
source: kubernetes-mixin
alerts: [KubePdbNotEnoughHealthyPods]
meaning: Fewer pods are healthy than a PodDisruptionBudget requires, so drains are blocked.
steps:
  - does: Read the budgets and what they allow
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
    says: Pods were refused or found no node
    checks: [creation-failures, scheduling-failures]
    within: 30m
    causes: [quota-exceeded, insufficient-cpu, anti-affinity, nodes-cordoned]
widen:
  within: 1h
  says: Nothing correlates in these windows, so they were extended to one hour
  checks: [conditions]
suspects:
  - says: A majority (n/2 + 1) is the right minAvailable
    causes: [budget-blocks]
    truth: with one or two replicas these are all of them, so no node with such a pod can be drained
  - says: The budget protects against a rolling update
    causes: []
    truth: rolling updates and deletions ignore budgets; only evictions respect them
