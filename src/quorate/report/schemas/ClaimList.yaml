description: The PVCs that quorate claims lists.
properties:
  claims: {items: {ref: claim}, description: "The unused PVCs; with --all or names, those in use too."}
  releasedVolumes: {items: {ref: claim}, description: "Released PersistentVolumes, each named after its former PVC."}
  notes: {ref: strings, description: What could not be determined.}
definitions:
  claim:
    description: A PVC and its volume. Texts are empty, and times null, if there is no value.
    properties:
      kind: {const: PersistentVolumeClaim, description: Its kind.}
      namespace: {type: string, description: Its namespace.}
      name: {type: string, description: Its name.}
      state: {enum: [used, unused, released], description: Whether anything uses it.}
      usedBy: {ref: strings, description: The pods and workloads that use it.}
      unusedSince: {ref: time, nullable: true, description: When it became unused.}
      unusedSinceIs: {enum: [exact, at least], nullable: true, description: How precise that time is.}
      owner: {type: string, description: The workload that it belongs to.}
      ownerState: {type: string, description: "Why the owner does not use it, e.g. scaled down."}
      pod: {type: string, description: The StatefulSet pod that it was created for.}
      replacedBy: {type: string, description: "The StatefulSet that began on empty volumes in its place, so that it may have the only copy of the data."}
      size: {type: string, description: "A quantity, e.g. 10Gi."}
      storageClass: {type: string, description: Its StorageClass.}
      volume: {type: string, description: Its PersistentVolume.}
      reclaimPolicy: {type: string, description: That of the volume.}
      lastBackup: {ref: time, nullable: true, description: The time of its newest backup.}
      deleteAfter: {ref: time, nullable: true, description: The time set by quorate claims mark.}
      keptBecause: {type: string, description: Why a change of quorate has kept this Released volume.}
      costPerMonth: {type: number, nullable: true, description: Computed from --price.}
