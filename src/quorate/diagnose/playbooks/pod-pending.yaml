name: pod-pending
title: A pod stays Pending
symptoms: [unscheduled]
meaning: The scheduler finds no node, or the pod's PVC is not bound.
steps:
  - does: Read why the scheduler finds no node
    checks: [scheduling-failures]
  - does: Check that its PVCs are bound, and their storage class
    checks: [claims]
  - does: Check the free capacity of the nodes
    checks: [capacity]
  - does: Check that anti-affinity leaves enough nodes, and where its volumes are
    checks: [volumes, nodes]
rules:
  - id: claims
    says: Its PVCs could not be bound
    checks: [claims]
    within: 10m
    causes: [storage-class-missing, provisioning-failed, provisioner-silent, no-matching-volume]
  - id: capacity
    says: The nodes had too little free capacity
    checks: [capacity]
    within: 30m
    causes: [insufficient-cpu, insufficient-memory, insufficient-other, preempted]
  - id: nodes
    says: A node was lost or cordoned
    checks: [nodes]
    within: 30m
    causes: [node-lost, nodes-cordoned, volume-zone]
  - id: update
    says: It began with an update
    checks: [history]
    within: 30m
    causes: [node-selector-unmatched, node-affinity-unmatched, insufficient-cpu]
widen:
  checks: [control-plane]
suspects:
  - says: The StatefulSet waits for its PVC to be bound
    causes: []
    truth: the StatefulSet controller creates the pod at once; the scheduler waits for the PVC
