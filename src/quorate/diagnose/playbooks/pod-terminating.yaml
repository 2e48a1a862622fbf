name: pod-terminating
title: A pod stays Terminating
source: debug guide, symptom 2
symptoms: [terminating]
meaning: A pod was asked to stop, but its object still exists.
steps:
  - does: Read its finalizers and those of its claims
    checks: [finalizers]
  - does: Check whether its node answers
    checks: [nodes]
  - does: Read the events of the kubelet about it
    checks: [event-sequence]
  - does: Check whether its volume is attached elsewhere
    checks: [volumes]
rules:
  - id: node
    says: Its node stopped answering then
    checks: [nodes]
    within: 10m
    causes: [node-lost]
  - id: asked
    says: It was asked to stop then
    checks: [finalizers]
    within: 10m
    causes: [grace-period-running, finalizer-stuck, terminating-stuck]
widen:
  within: 1h
  says: Nothing correlates in these windows, so they were extended to one hour
  checks: [control-plane]
suspects:
  - says: kubernetes.io/pvc-protection on the claim keeps the pod
    causes: []
    truth: it keeps the claim while a pod uses it, never the pod
  - says: Force deletion is safe when the data is
    causes: [node-lost]
    truth: the cluster forgets the pod, but the node may still run it, and two pods may write to the volume. Use the out-of-service taint, and only if the node is powered off
