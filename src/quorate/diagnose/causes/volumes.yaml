# How each broken link between a pod and its data is worded. volumes.py describes the fields, and has the order of the walk.
# A row with a phase is a cause; those below it are its variants.
claim-missing:
  title: PVC not found
  phase: scheduling
  depth: mechanism
  summary: '{pods} cannot start: claim {claim} does not exist'
  do: 'Claim {claim}: create it{similar}'
  show: &released ['kubectl get pvc -n {namespace}', kubectl get pv | grep Released]
  risk: &empty 'a new claim gets a new, empty volume. The claim of another member is no substitute: two would write to one volume'
missing-of-template:
  summary: '{pods} cannot start: claim {claim} does not exist'
  do: >-
    Claim {claim} was deleted. If its volume was kept (Retain), bind that first.
  steps:
    restart-pod: 'Else delete {pod}: the StatefulSet creates it again, with a new, empty claim'
  show: *released
  risk: *empty
missing-of-operator:
  summary: '{pods} cannot start: claim {claim} does not exist, and the operator of {owner} has to make it'
  do: >-
    See the status of {owner} and the log of its operator, which has to make the claim. A member with a new claim copies the data from
    its peers; if the volume was kept (Retain), it can be bound again first
  show: *released
  risk: *empty

claim-lost:
  title: A PVC has lost its volume
  phase: scheduling
  summary: '{subject} has lost its volume: its data can no longer be reached through the cluster'
  do: >-
    Find the disk at the storage provider. If it still exists, create a PersistentVolume for it with a claimRef to this claim. If not,
    restore a backup
  show: ['kubectl get pvc {claim} -n {namespace} -o yaml', kubectl get pv]
  risk: 'if you delete the claim, the pod gets an empty volume: for a member of a quorum do that only while the others are healthy'

claim-terminating:
  title: A PVC is being deleted
  phase: scheduling
  summary: 'claim {claim} is being deleted{age}: when its pod ends, the claim is removed, and its volume {fate}'
  do: >-
    A deletion cannot be undone. To keep the data, set the reclaim policy of its volume to Retain now, before the pod ends. Then let
    the claim be deleted, and bind the volume to the new claim
  risk: removing the finalizers by hand deletes the claim (and, with the policy Delete, its data) while a pod still writes to it

claim-outdated:
  title: The PVC spec is outdated
  phase: scheduling
  summary: 'claim {claim} cannot be bound: it is of an earlier template and has {has}, while {workload} now asks for {wanted}'
  do: 'Delete the claim and its pod: {workload} creates both again, from its template'
  risk: &unbound a PVC that was never bound holds no data

no-matching-volume:
  title: No PersistentVolume matches the PVC
  phase: scheduling
  summary: '{subject} cannot be bound: {why}'
  do: Create a volume that fits the claim in size, access mode, class, selector and node, or use a class with a provisioner in a new claim
  show: [kubectl get pv, 'kubectl describe pvc {claim} -n {namespace}', kubectl get storageclass]
  risk: a Released volume still holds the data of its previous claim
volume-released:
  title: The volume is still reserved for a deleted PVC
  summary: 'claim {claim} cannot be bound: volume {released} is Released: it is still reserved for an earlier claim of this name, which was deleted'
  do: 'If the data of the earlier claim is wanted here, take its uid out of the volume: then {claim} is bound to it'
  show: ['kubectl get pv {released} -o yaml']
  risk: the volume still holds the data of the earlier claim

storage-class-missing:
  title: The storage class does not exist
  phase: scheduling
  summary: 'claim {claim} cannot be bound: storage class {storage_class} does not exist{existing}'
storage-class-unset:
  title: The PVC has no storage class, so no volume is provisioned
  phase: scheduling
  summary: 'claim {claim} cannot be bound: it names no storage class, and {why}'
  do: 'storageClassName "" asks for a volume that a person creates: if the data is on a disk already, create one without a class'
  show: [kubectl get storageclass, kubectl get pv]
  risk: 'the volumes were not read: one of them may have its data, and with a class it gets an empty one'
replace-claim:
  do: "{first}. A PVC's class is immutable: to use another one, replace the PVC with one that names it"
  show: [kubectl get storageclass]
  risk: *unbound
replace-claim-with-source:
  do: "{first}. A PVC's class is immutable: to use another one, re-create the PVC with its source, at a time when its pod does not exist"
  show: [kubectl get storageclass]
  risk: 'do not just delete the PVC: {workload} would make one from its template, maybe empty, not from {source}'
replace-template:
  do: >-
    {first}. A PVC's class is immutable: to use another one, delete the empty PVC, and correct the template by re-creating the
    StatefulSet without deleting its pods
  show: [kubectl get storageclass]
  risk: >-
    volumeClaimTemplates are immutable, so the StatefulSet is deleted and created again; its pods stay, and a PVC that was never bound
    holds no data

provisioning-failed:
  title: Volume provisioning failed
  phase: scheduling
  depth: mechanism
  summary: 'claim {claim} cannot be bound: {driver} fails to create its volume{modes}'
  do: 'Fix the error that {driver} reports (storage quota, parameters of the class, credentials): it retries by itself'
  show: ['kubectl describe pvc {claim} -n {namespace}', 'kubectl get storageclass {storage_class} -o yaml']

storage-capacity:
  title: No node has enough free storage
  phase: scheduling
  summary: '{pods} cannot be scheduled: no node is known to have enough free storage for {subject}'
  do: Free storage on a node, add some, or claim less. If no CSIStorageCapacity is listed for the class, its driver publishes none
  show: [kubectl get csistoragecapacities -A]

provisioner-silent:
  title: The storage provisioner does not respond
  phase: scheduling
  depth: mechanism
  summary: 'claim {claim} cannot be bound: {driver} {why}'
  do: Check that {driver} runs, and read its log
  show: [kubectl get csidrivers, "kubectl get pods -A | grep -i -E 'csi|provisioner'"]

claim-pending:
  title: A PVC is not bound
  phase: scheduling
  depth: symptom
  summary: '{subject} is not bound, so its pod cannot be scheduled'
  do: 'Check its storage class and its events: mostly it names no class and none is the default, or its driver does not run'
  show: ['kubectl describe pvc {claim} -n {namespace}', kubectl get storageclass]

volume-in-use:
  title: Another pod uses the PVC
  phase: scheduling
  summary: '{pods} cannot be scheduled: only one pod may use its claim, and {user} uses it'
  do: 'Let the other pod end first: for a Deployment that means strategy Recreate'

volume-multi-attach:
  title: 'Multi-Attach error: the volume is still attached to another node'
  phase: start
  summary: &attached '{pod} cannot start on {node}: its volume is still attached to {holder}'
  do: >-
    Wait until the old pod has ended and the volume is detached. If no pod on {holder} has it any more, the log of the attacher of its
    CSI driver says why
  show: [kubectl get volumeattachments, 'kubectl get pods -n {namespace} -o wide']
attached-to-lost-node:
  summary: *attached
  do: '{holder} does not answer: fix that first. If it is certainly shut down, and stays so, the out-of-service taint frees the volume at once'
  show: [kubectl get volumeattachments]
  risk: 'the taint is only for a node without power: one that still writes would damage the volume'
kept-by-rolling-update:
  summary: >-
    {pod} cannot start on {node}: its volume is in use by {user}, which the rolling update keeps until {pod} is ready: each waits for
    the other
  do: 'Set the strategy to Recreate: the old pod ends before the new one starts'
  risk: '{workload} does not serve while its pod is replaced'
shared-by-replicas:
  title: &shared Another pod uses the volume
  summary: &uses '{pod} cannot start on {node}: {user} of {owner} uses its volume on {holder}, and only one node can have it (ReadWriteOnce)'
  do: >-
    Run one replica (a Deployment with strategy Recreate). For several, give each a claim of its own (volumeClaimTemplates), or use
    storage that is ReadWriteMany
  show: &both ['kubectl get pod {user} {pod} -n {namespace} -o wide']
  risk: &two two servers on one data directory damage the data
shared-by-workloads:
  title: *shared
  summary: *uses
  do: Let {owner} end if it should, or run both on one node (podAffinity), or give {workload} a claim of its own
  show: *both
  risk: *two

volume-attach-failed:
  title: The volume cannot be attached
  phase: start
  depth: mechanism
  summary: '{pod} cannot start: its volume cannot be attached to {node}'
  do: 'Check the CSI driver: its controller attaches volumes, its node plugin mounts them'
  show: [kubectl get volumeattachments, &csi kubectl get pods -A -o wide | grep -i csi]
driver-not-on-node:
  summary: '{pod} cannot start: its CSI driver {driver} does not run on {node}{why}'
  do: 'Let the node plugin of {driver} run on {node}: its DaemonSet must tolerate the taints of the node and fit on it'
  show: [kubectl get csinodes, kubectl get daemonsets -A | grep -i csi]

slow-ownership:
  title: A recursive volume ownership change is slow
  phase: start
  summary: '{pod} waits until {work}'
  do: >-
    Wait until it is done. Then set fsGroupChangePolicy: OnRootMismatch in place of any chown (with SELinux also seLinuxChangePolicy:
    MountOption), so that the next start only looks at the root of the volume
  show: [&pod 'kubectl describe pod {pod} -n {namespace}']
  risk: 'do not delete the pod meanwhile: the change would begin again'

mount-failed:
  title: The volume cannot be mounted
  phase: start
  depth: mechanism
  summary: '{pod} cannot start: its node cannot mount its volume{export}'
  do: 'Fix what the message reports: the file system, the driver on the node, or the network to the storage'
  show: [*pod, *csi]

volume-resize-pending:
  title: A PVC expansion is pending
  phase: upkeep
  summary: 'claim {claim} has not grown {size}: {driver} has not done it yet'
  do: See whether its class allows expansion, whether {driver} runs with a resizer (csi-resizer), and what that logs
  show: [&claim 'kubectl describe pvc {claim} -n {namespace}', *csi]
resize-fails:
  summary: 'claim {claim} has not grown {size}: the driver fails'
  do: See what the message says, such as a limit of the storage. A size that it cannot give can be lowered again, to any above {has}
  show: [*claim]
resize-needs-mount:
  summary: 'claim {claim} has not grown {size}: its file system grows when a node mounts it next'
  do: If no pod uses the claim, mount it once in any pod
  steps:
    restart-pod: Else restart its pod if this lasts
  show: [*claim]
  risk: 'do not delete the claim: it has the data'
