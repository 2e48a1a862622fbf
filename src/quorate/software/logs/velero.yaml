software: Velero
phrases:
- kind: refused
  pattern: 'BackupStorageLocation "?{name}"? is (?:unavailable|not available)|backup storage location .{0,60}(?:unavailable|not available)|Current BackupStorageLocations available/unavailable/unknown: 0/\d+/\d+'
  meaning: 'Velero does not get into its bucket, so it makes no backups'
  advice: 'kubectl get backupstoragelocations -n velero -o yaml tells why (status.message): a wrong key or region, a bucket that does not exist, or for MinIO s3Url and s3ForcePathStyle: "true"'
  examples: ['BackupStorageLocation "default" is unavailable: rpc error: code = Unknown desc = AccessDenied', 'Current BackupStorageLocations available/unavailable/unknown: 0/1/0)']
- kind: plugin
  pattern: 'unable to locate (?P<value>\w+) plugin named {name}'
  meaning: 'the plugin for this cloud is not installed ({name})'
  advice: 'Add it to the Deployment of Velero: velero plugin add velero/velero-plugin-for-aws:<version that fits Velero>, or initContainers in the values of the chart'
  examples: 'unable to locate ObjectStore plugin named velero.io/aws'
- kind: missing-object
  pattern: 'failed to get VolumeSnapshotClass for (?:provisioner|StorageClass) {name}'
  meaning: 'no VolumeSnapshotClass is marked for Velero for this kind of volume ({name})'
  advice: 'Label the VolumeSnapshotClass of that driver with velero.io/csi-volumesnapshot-class=true. If there is none, create it, or copy the files instead (--default-volumes-to-fs-backup)'
  examples: 'error getting volume snapshot class: failed to get VolumeSnapshotClass for StorageClass fast'
- kind: not-set-up
  pattern: 'daemonset pod not found in running state in node {name}|node-agent pod is not running in node {name}'
  meaning: 'the node-agent of Velero does not run on this node ({name}), so volumes there are neither copied nor restored'
  advice: 'Install it (velero install --use-node-agent, or deployNodeAgent: true in the chart), and let its DaemonSet tolerate the taints of that node. A node that was just added gets it within a minute: run the backup or restore again'
  examples: 'node-agent pod is not running in node worker-1: daemonset pod not found in running state in node worker-1'
- kind: missing-file
  pattern: 'expected one matching path: {file}, got 0'
  meaning: 'the node-agent does not find the volumes of pods on its node: the kubelet keeps them in another folder than /var/lib/kubelet'
  advice: 'Set the hostPath host-pods of the DaemonSet node-agent to the pods folder of the kubelet (MicroK8s: /var/snap/microk8s/common/var/lib/kubelet/pods; nodeAgent.podVolumePath in the chart)'
  examples: 'expected one matching path: /host_pods/5a1c/volumes/*/pvc-1, got 0'
- kind: out-of-memory
  pattern: '(?:restic|kopia) .{0,2000}signal: killed'
  meaning: 'the copy of a volume was killed, as the node-agent reached its memory limit'
  advice: 'Raise the memory limit of the DaemonSet node-agent (restic in older versions): many small files need more than 1 GiB'
  examples: 'running backup, stderr=error running restic backup command restic backup --repo=s3:x . --json with error: signal: killed'
- kind: slow-disk
  pattern: 'timed out waiting for all PodVolume(?:Backups|Restores) to complete'
  meaning: 'the copy of a volume takes longer than four hours, or has never begun on its node'
  advice: 'See kubectl get podvolumebackups,podvolumerestores -n velero, and the log of node-agent on that node. For large volumes raise --fs-backup-timeout of the server (--restic-timeout before 1.10), or use snapshots'
  examples: 'timed out waiting for all PodVolumeBackups to complete'
- kind: unfinished
  pattern: 'found a (?:backup|restore) with status "InProgress" during the server starting'
  meaning: 'Velero was restarted while a backup or restore ran, so that one counts as failed'
  advice: 'See why its pod ended (kubectl describe pod): mostly its memory limit, which has to grow with the number of objects. Then run the backup or restore again'
  examples: 'found a backup with status "InProgress" during the server starting, mark it as "Failed"'
- kind: locked
  pattern: 'repository is already locked(?: exclusively)?(?: by {holder})?'
  meaning: 'the repository of restic still has the lock of a copy that was interrupted'
  advice: 'If no backup runs: restic unlock with the same repository and password, which removes only locks whose process is gone'
  risk: 'do not delete the files of the repository'
  examples: 'Fatal: unable to create lock in backend: repository is already locked exclusively by PID 64 on velero-1 by root'
- kind: slow-disk
  pattern: 'timeout on preparing data (?:upload|download)'
  meaning: 'the pod that should move the data of a volume did not start within 30 minutes'
  advice: 'Look at the pods in the namespace of Velero while it runs: no node with room, a claim that is not bound, or a snapshot that is not ready. --data-mover-prepare-timeout of node-agent gives more time'
  examples: 'timeout on preparing data upload'
- kind: twice
  pattern: 'backup already exists in object storage'
  meaning: 'the bucket has a backup of the same name, perhaps of another cluster'
  advice: 'Choose another name, and give each cluster a prefix of its own in the bucket'
  examples: 'backup already exists in object storage'
- kind: harmless
  pattern: 'could not restore, .{1,200} already exists\. Warning: the in-cluster version is different'
  meaning: 'Velero leaves alone what exists in the cluster. To replace it: restore into an empty namespace, or with --existing-resource-policy=update'
  examples: 'could not restore, ConfigMap "kube-root-ca.crt" already exists. Warning: the in-cluster version is different than the backed-up version'
- kind: unfinished
  pattern: 'Not found: /restores/\S+/\.velero/'
  meaning: 'it waits until Velero has restored the files of its volume'
  advice: 'See in the PodVolumeRestore of this pod whether that goes on, and why not in the log of the node agent of Velero on its node. If there is none, the restore left the volume out: restore the pod together with its claim'
  risk: 'a pod that starts without this init container works on an empty or half restored volume'
  command: 'kubectl get podvolumerestores.velero.io -A'
  examples: 'Not found: /restores/files/.velero/0b1c2d3e'
