name: pod-terminating
title: A pod stays Terminating
symptoms: [terminating]
meaning: A pod was deleted, but its object still exists.
steps:
  - does: Read its finalizers and those of its PVCs
    checks: [finalizers]
  - does: Check whether its node is reachable
    checks: [nodes]
  - does: Read the events of the kubelet about it
    checks: [event-sequence]
  - does: Check whether its volume is attached elsewhere
    checks: [volumes]
rules:
  - id: node
    says: Its node became unreachable then
    checks: [nodes]
    within: 10m
    causes: [node-lost]
  - id: asked
    says: It was deleted then
    checks: [finalizers]
    within: 10m
    causes: [grace-period-running, finalizer-stuck, terminating-stuck]
widen:
  checks: [control-plane]
suspects:
  - says: kubernetes.io/pvc-protection on the PVC keeps the pod
    causes: []
    truth: it keeps the PVC while a pod uses it, never the pod
  - says: Force deletion is safe if the data is safe
    causes: [node-lost]
    truth: the cluster forgets the pod, but the node may still run it, and two pods may write to the volume. Use the out-of-service taint, and only if the node is powered off
