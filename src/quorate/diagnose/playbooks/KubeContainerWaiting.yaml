name: KubeContainerWaiting
title: A container is waiting
source: kubernetes-mixin
alerts: [KubeContainerWaiting]
symptoms: [creating, image, config, init]
meaning: A container has been waiting for a while - for its image, its configuration, its volume, or an init container.
steps:
  - does: Read why the container waits
    checks: [pods, images]
  - does: Check access modes and attachments of its volumes
    checks: [volumes]
  - does: Check its PVCs
    checks: [claims]
  - does: Check whether the previous node of the volume is reachable
    checks: [nodes]
  - does: Check whether an init container fails
    checks: [crashes]
rules:
  - id: image
    says: It has waited for its image since then
    checks: [images]
    within: 30m
    causes: [image-not-found, image-name-invalid, image-never-pulled, registry-refused, registry-unreachable, pull-secret-missing]
  - id: attach
    says: Attaching or mounting failed then
    checks: [volumes]
    within: 10m
    causes: [volume-multi-attach, volume-attach-failed, mount-failed]
  - id: node
    says: The node that had the volume was lost
    checks: [nodes]
    within: 30m
    causes: [node-lost, volume-multi-attach]
  - id: update
    says: It began with an update
    checks: [history]
    within: 30m
    causes: [config-map-missing, secret-missing, config-key-missing, config-error, image-not-found]
widen:
  checks: [conditions]
suspects:
  - says: After five to six minutes the volume is detached by force
    causes: [volume-multi-attach, node-lost]
    truth: the time starts only when the old pod object is gone, and only if the node is not ready
