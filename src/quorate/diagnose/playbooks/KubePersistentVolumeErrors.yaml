name: KubePersistentVolumeErrors
title: PVCs or volumes have errors
source: kubernetes-mixin
alerts: [KubePersistentVolumeErrors]
symptoms: [claim-pending]
meaning: >-
  A volume is Failed or Pending. The alert covers only phases of volumes, and misses PVCs without a volume. The playbook
  checks both.
steps:
  - does: Read the PVCs, their classes and their events
    checks: [claims]
  - does: Read the volumes, where they can be used, and their reclaim policies
    checks: [volumes]
  - does: Check which pods wait for them
    checks: [pods, scheduling-failures]
  - does: Check whether a PVC is being deleted
    checks: [finalizers]
rules:
  - id: provisioning
    says: Provisioning failed or did not start
    checks: [claims]
    within: 10m
    causes: [storage-class-missing, storage-class-unset, provisioning-failed, provisioner-silent, no-matching-volume]
  - id: deleted
    says: A PVC or volume was deleted
    checks: [finalizers]
    within: 30m
    causes: [claim-terminating, claim-lost]
  - id: quota
    says: A quota on storage was exhausted
    checks: [quota]
    within: 30m
    causes: [quota-exceeded]
widen:
  checks: [capacity]
suspects:
  - says: A PVC that is Pending is broken
    causes: []
    truth: with WaitForFirstConsumer it normally waits until its pod is scheduled
  - says: Deleting a pod with reclaim policy Delete loses its data
    causes: [claim-lost]
    truth: the reclaim policy acts when the PVC is deleted, not the pod
