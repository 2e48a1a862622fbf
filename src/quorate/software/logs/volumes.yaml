software: volumes
phrases:
# What drivers answer when they are to create, attach or expand a volume
- kind: invalid-setting
  pattern: 'MULTI_NODE_\w+.{0,40}not supported|provision.{0,300}(?:access ?modes?.{0,60}(?:not supported|unsupported|invalid)|only supports? .{0,60}access|(?:not support|unsupported|invalid).{0,40}(?:access ?mode|ReadWriteMany|volume capabilit))'
  meaning: 'the driver does not support the access mode of the claim'
  advice: 'Create the claim again, where it comes from, with ReadWriteOnce if one node is enough for its pods, or with a class of shared files (NFS, CephFS, EFS, Azure Files, Filestore): its access modes cannot be changed'
  examples: ['Volume capabilities MULTI_NODE_MULTI_WRITER not supported', 'failed to provision volume: Only support ReadWriteOnce access mode']
- kind: no-room
  pattern: 'Attachment ?Limit ?Exceeded|attachment limit|(?<!QuotaExceeded: The )maximum (?:number|limit) of (?:\w+ )?(?:disks|volumes)|too many (?:disks|volumes) attached'
  meaning: 'the node has as many volumes as it can attach'
  advice: 'Let the pod run on another node, or add one. If this comes back, the driver counts on more room than the node has: tell it how many attachments are taken by disks and network interfaces of the machine'
  examples: ['AttachmentLimitExceeded: you cannot attach more volumes', 'The maximum number of data disks allowed to be attached to a VM of this size is 4']
- kind: too-many-requests
  pattern: 'ModificationRateExceeded|modification rate per volume'
  meaning: 'the cloud changes a volume only once in some hours'
  advice: 'Wait: the resizer tries again by itself. If the disk is full before that, free space on it'
  examples: 'VolumeModificationRateExceeded: wait at least 6 hours'
# Mounts of file servers, as the kubelet passes them on
- kind: refused
  pattern: 'mount\.(?:nfs4?|cifs).{0,100}(?:timed out|no route to host|connection refused|unreachable)|mount error\((?:110|111|112|113)\)'
  meaning: 'the file server does not answer'
  advice: 'Bring the file server back, or let the nodes reach it (NFS: port 2049, SMB: port 445): the kubelet then mounts the volume by itself'
  examples: ['mount.nfs: Connection timed out', 'mount error(113): could not connect']
- kind: login-denied
  pattern: 'mount error\(13\)'
  meaning: 'the file server refuses the user and key, or the address of the node'
  advice: 'Compare the Secret with the user and password of the share (for Azure Files azurestorageaccountname and azurestorageaccountkey: the key may have been renewed), and look whether the firewall of the server or storage account lets the nodes in'
  examples: 'Output: mount error(13): Permission denied'
- kind: missing-data
  pattern: 'mount error\(2\)'
  meaning: 'the file server has no such share'
  advice: 'Compare the name of the share in the volume with those that the server has, or create it'
  examples: 'Output: mount error(2): No such file or directory'
- kind: no-privilege
  pattern: 'mount\.nfs4?: access denied by server while mounting {name}'
  meaning: 'the NFS server does not export this path ({name}) to the node'
  advice: 'Compare the path with what the server exports (showmount -e <server>): it has to be the path at the server, not the folder where a client has mounted it. Then see whether the export includes the addresses of all nodes'
  examples: 'mount.nfs: access denied by server while mounting 10.0.0.7:/srv/shop'
- kind: missing-data
  pattern: 'mount\.nfs4?: mounting {name} failed, reason given by server: No such file or directory'
  meaning: 'the NFS server has no such folder ({name})'
  advice: 'Create the folder at the server, or correct the path of the volume'
  examples: 'mount.nfs: mounting 10.0.0.7:/srv/shop failed, reason given by server: No such file or directory'
- kind: other-release
  pattern: 'mount\.nfs4?: (?:Protocol not supported|requested NFS version or transport protocol is not supported)'
  meaning: 'the NFS server does not speak the version that the node asks for'
  advice: 'Set the version that the server has in mountOptions of the volume or class, such as nfsvers=3 or nfsvers=4.1'
  examples: 'mount.nfs: requested NFS version or transport protocol is not supported'
- kind: corrupt
  pattern: "fsck' found errors on device {file} but could not correct them|UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY"
  examples: "'fsck' found errors on device /dev/vdb but could not correct them"
# Provisioners
- kind: other-release
  pattern: 'selfLink was empty, can''t make reference'
  meaning: 'the provisioner is too old for this cluster: since Kubernetes 1.20 objects have no selfLink, which it needs'
  advice: 'Replace it by a version for the present Kubernetes: nfs-client-provisioner by nfs-subdir-external-provisioner 4 (registry.k8s.io/sig-storage/nfs-subdir-external-provisioner:v4.0.2), with the same PROVISIONER_NAME, server and path. Volumes that exist stay as they are'
  examples: "provision \"default/data\" class \"managed-nfs\": unexpected error getting claim reference: selfLink was empty, can't make reference"
- kind: unfinished
  pattern: 'an operation with the given Volume ID {name} already exists'
  meaning: 'an earlier attempt for the same volume still hangs: the driver gets no answer from its storage'
  advice: 'Look at the storage, not at the claim: for Ceph "ceph status" in the toolbox (health, monitors, PGs that are not active), and whether the pod of the provisioner reaches the monitors. Its container csi-rbdplugin or csi-cephfsplugin logs the first error'
  examples: 'rpc error: code = Aborted desc = an operation with the given Volume ID pvc-60d9b518 already exists'
- kind: refused
  pattern: 'failed to (?:provision volume|attach|mount).{0,120}(?:DeadlineExceeded|context deadline exceeded)'
  meaning: 'the storage behind the driver does not answer in time'
  advice: 'Look whether the storage is healthy and whether the pods of its driver reach it (for Ceph "ceph status" in the toolbox), and read the log of the driver in the pod of the provisioner'
  examples: 'failed to provision volume with StorageClass "fast": rpc error: code = DeadlineExceeded desc = context deadline exceeded'
- kind: unfinished
  pattern: 'disk is currently being detached or the last detach operation failed'
  meaning: 'Azure has not finished to detach another disk from this machine, and attaches nothing to it until then'
  advice: 'Detach the disk that the message names from the machine (az vmss or az vm disk detach), once no pod on that node uses it. Kubernetes then attaches the volume by itself'
  examples: "Cannot attach data disk 'pvc-0a' to VM 'aks-pool-1' because the disk is currently being detached or the last detach operation failed."
# Longhorn, OpenEBS
- kind: harmless
  pattern: 'There is no block device frontend for volume'
  examples: 'rpc error: code = InvalidArgument desc = There is no block device frontend for volume pvc-70da'
- kind: no-room
  pattern: 'volume {name} is not ready for workloads'
  meaning: 'Longhorn cannot bring up the volume: too few of its replicas are there, or have room'
  advice: 'Look at the volume in Longhorn (its state, and its condition Scheduled): a node may be down or full, or lack iscsid'
  examples: 'rpc error: code = Aborted desc = volume pvc-6de20396 is not ready for workloads'
- kind: unfinished
  pattern: 'Waiting for {name} CVC to be bound'
  meaning: 'no pool of cStor has taken the volume yet'
  advice: 'Read why in the events of the CStorVolumeConfig of this name, and in the log of the cvc operator: mostly there are fewer healthy pools than replicas'
  examples: 'rpc error: code = Internal desc = Waiting for pvc-2f1c CVC to be bound'
- kind: not-permitted
  pattern: 'chown: (?:changing ownership of |cannot access )?[''"‘]?{file}[''"’]?: Operation not permitted'
  meaning: 'it may not change the owner of its files ({file}): the storage refuses it, as NFS does with root_squash, or its container has no right to it'
  advice: 'Let the files belong to the user of the pod at the storage (for NFS chown at the server, or no_root_squash in the export), with runAsUser to match. Or switch the step off that runs chown, such as initChownData or volumePermissions of a chart, and use securityContext.fsGroup'
  examples: ['chown: /var/lib/influxdb2: Operation not permitted', "chown: changing ownership of '/var/lib/data': Operation not permitted"]
- kind: read-only-files
  pattern: '{file}/\.snapshots?\b[^:]{0,80}: Read-only file system'
  meaning: 'the storage shows its snapshots in a folder of the volume, whose owner nobody can change'
  advice: 'Switch the step off that runs chown on the whole volume (in the chart of Grafana initChownData.enabled=false) and use fsGroup or runAsUser, or hide the folder of snapshots at the storage'
  examples: 'chown: /var/lib/store/.snapshot: Read-only file system'
- kind: not-permitted
  pattern: 'unable to create directory to provision new pv: mkdir {file}: permission denied'
  meaning: 'the provisioner may not write to the folder that the NFS server exports'
  advice: 'Let the exported folder belong to the user that writes, at the server: chown nobody:nogroup with root_squash, or no_root_squash in the export'
  examples: 'unable to create directory to provision new pv: mkdir /persistentvolumes/default-data-pvc-37b7: permission denied'
- kind: no-room
  pattern: 'the disk \S+ on the node \S+ has \d+ available, but requires reserved|cannot schedule (?:the )?replica'
  meaning: 'no disk of Longhorn has room for a further copy of the volume'
  advice: 'Free or add space on the nodes, or lower what Longhorn keeps free (storage minimal available percentage) or the number of replicas, which must not exceed that of the nodes'
  examples: 'the disk default-disk-123(/var/lib/longhorn/) on the node n1 has 12345 available, but requires reserved 222, minimal 25% to schedule more replicas'
- kind: disk-fails
  pattern: 'Stale (?:NFS )?file handle'
  meaning: 'the file server no longer knows the folder that is mounted: it was made anew, or the server was moved'
  advice: 'See whether the folder and its export are still there'
  steps:
    restart-pod: 'Delete the pod, so that the volume is mounted again. If that is not enough, unmount it on the node (umount -l)'
  examples: ["ls: cannot access '/data': Stale file handle", 'stat /data/snapshot: stale NFS file handle']
- kind: disk-fails
  pattern: 'Transport endpoint is not connected'
  meaning: 'the process that provides the mounted folder (FUSE) has ended: the pod of the driver on this node was restarted or killed'
  advice: 'See why the driver on its node has ended, such as a memory limit that is too low'
  steps:
    restart-pod: 'Delete the pod, so that the volume is mounted again'
  examples: "ls: cannot access '/data': Transport endpoint is not connected"
- kind: no-room
  pattern: 'maximum number of data disks allowed to be attached to a VM of this size is (?P<expected>\d+)'
  meaning: 'the machine has as many disks as its size allows ({expected})'
  advice: 'Let the pod run on another node, or use larger machines'
  examples: 'The maximum number of data disks allowed to be attached to a VM of this size is 4.'
- kind: invalid-setting
  pattern: 'error generating accessibility requirements: no available topology found'
  meaning: 'the driver of the storage runs on no node yet, or its nodes lack the labels of their zone'
  advice: 'Look whether the DaemonSet of the driver runs on the nodes (kubectl get csinodes), and restart its provisioner afterwards'
  examples: 'failed to provision volume with StorageClass "fast": error generating accessibility requirements: no available topology found'
- kind: invalid-setting
  pattern: 'Volume of \w+ is too small|Volume size cannot be smaller than snapshot|Invalid value for field .*sizeGb'
  meaning: 'the claim asks for less than this kind of disk or its snapshot has'
  advice: 'Create the claim again with the size that the message names, or take a class with another type of disk'
  examples: 'could not create volume in EC2: InvalidParameterValue: Volume of 2GiB is too small for volume type st1; minimum is 125GiB'
# What the kubelet itself says of mounts
- kind: unfinished
  pattern: 'object "[^"]*"/"{name}" not registered'
  meaning: 'the kubelet has not read a ConfigMap or Secret of the pod yet ({name}), as after its own start or while the pod ends'
  advice: 'Wait a minute: it passes by itself. If it stays, restart the kubelet of the node'
  examples: 'MountVolume.SetUp failed for volume "kube-api-access-x" : object "shop"/"kube-root-ca.crt" not registered'
- kind: plugin
  pattern: 'provider not found: provider "{name}"'
  meaning: 'the driver that mounts secrets has no part for this provider ({name}) on the node'
  advice: 'Install the DaemonSet of that provider beside the Secrets Store CSI driver, and see that it also runs on this node (tolerations)'
  command: 'kubectl get pods -A -o wide | grep -i secrets-store'
  examples: 'failed to mount secrets store objects for pod shop/web, err: error connecting to provider "azure": provider not found: provider "azure"'
- kind: missing-file
  pattern: 'hostPath type check failed: {file} is not an? (?P<expected>[\w ]+)'
  meaning: 'the node has nothing of that type ({expected}) at the path of a hostPath volume ({file})'
  advice: 'Create it on each node where the pod may run, or correct the path. In kind and minikube the node is a container or machine of its own, which does not see the folders of your computer (extraMounts, minikube mount)'
  examples: 'MountVolume.SetUp failed for volume "data" : hostPath type check failed: /data is not a directory'
- kind: corrupt
  pattern: 'wrong fs type, bad option, bad superblock on (?P<file>/dev/[\w/.-]+)(?!.*helper program)'
  meaning: 'the disk ({file}) has another file system than its volume names, or a damaged one'
  advice: 'See on the node what is on it (blkid, and the last lines of dmesg), and compare fsType of the volume or class. After an update of the node, a new option of XFS can be unknown to an older kernel: then run the pod on a node with the newer one'
  risk: 'do not format it, and run fsck or xfs_repair only on a snapshot or after a backup'
  examples: 'mount: /var/lib/kubelet/plugins/globalmount: wrong fs type, bad option, bad superblock on /dev/nvme1n1, missing codepage'
- kind: unfinished
  pattern: 'unmounted volumes=\[{name}.{0,300}timed out waiting for the condition'
  meaning: 'a volume of the pod ({name}) was not there in time; an earlier event of the pod mostly says why'
  advice: 'Look for that event. If there is none, see whether the volume is attached to this node and not still to another one, and whether its driver runs here. A large volume with fsGroup can take that long at each start: then set fsGroupChangePolicy: OnRootMismatch'
  command: 'kubectl get volumeattachments'
  risk: 'do not delete the claim, and no VolumeAttachment while a pod on the other node may still write'
  examples: 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[data kube-api-access-x]: timed out waiting for the condition'
- kind: missing-object
  pattern: 'has GET error for volume attachment {name}'
  meaning: 'the node waits for an attachment of the volume that no longer exists, as after its restart'
  advice: 'The volume has to be attached anew'
  steps:
    restart-pod: 'Delete the pod, so that the volume is attached anew. If the next one waits, too, restart the kubelet of that node'
  examples: 'volume pvc-1 has GET error for volume attachment csi-b211: volumeattachments.storage.k8s.io "csi-b211" not found'
- kind: missing-file
  pattern: '(?:read|open) {file}: is a directory|EISDIR: illegal operation on a directory, read|Is a directory: ''{file}'''
  meaning: 'a folder is where it expects a file ({file}): mostly the mounted Secret or ConfigMap has no such key'
  advice: 'Compare the keys of the Secret or ConfigMap with subPath and items of the mount: for a subPath that is no key, Kubernetes mounts an empty folder'
  steps:
    restart-pod: 'Then restart the pod'
  examples: ['read /conf/objstore.yml: is a directory', "IsADirectoryError: [Errno 21] Is a directory: '/etc/app/config.yml'"]
- kind: disk-fails
  pattern: 'mkdir \S+/globalmount: file exists'
  meaning: 'an old mount of this volume is left on the node, and no longer answers'
  advice: 'On the node, unmount the folder that the message names (umount): the kubelet then mounts it anew'
  steps:
    drain: 'Or drain the node and restart it'
  risk: 'do not remove the folder or what is in it: while it is mounted, that is the data'
  examples: 'mkdir /var/lib/kubelet/plugins/kubernetes.io/csi/disks.example/4f1a/globalmount: file exists'
