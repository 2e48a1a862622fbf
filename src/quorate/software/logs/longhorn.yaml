software: Longhorn
phrases:
- kind: node-setup
  pattern: '(?:data )?engine image \S+ is not deployed on (?:at least one|any|the)'
  meaning: 'the program of Longhorn for this volume is missing on a node that needs it'
  advice: 'See the pods engine-image-... in longhorn-system: one has to run on each node with storage, so let them tolerate its taints. After an upgrade wait until all of them are ready'
  examples: 'cannot attach volume pvc-1 because the data engine image longhornio/longhorn-engine:v1.6.2 is not deployed on at least one of the the replicas'' nodes or the node that the volume is going to attach to'
- kind: unfinished
  pattern: 'volume {name} failed to attach to node {holder}.{0,80}Waiting for volume share to be available|Waiting for volume share to be available'
  meaning: 'a volume for several pods (ReadWriteMany) waits for its share manager, which serves it by NFS'
  advice: 'Look at the pod share-manager-<volume> in longhorn-system, and at the volume itself, which has to be attached to the same node'
  examples: 'volume pvc-1 failed to attach to node worker-1 with attachmentID csi-2f: Waiting for volume share to be available'
- kind: unfinished
  pattern: 'volume {name} failed to attach to node {holder}'
  meaning: 'Longhorn cannot attach the volume to this node ({holder})'
  advice: 'Read the reason at the end of the message, and kubectl get volumes.longhorn.io,nodes.longhorn.io -n longhorn-system: the volume may still be attached elsewhere, its copies may be on a node that is down, or iscsid does not run there'
  risk: 'delete no replica by hand: it may be the last good one'
  examples: 'rpc error: code = DeadlineExceeded desc = volume pvc-1 failed to attach to node worker-1'
- kind: corrupt
  pattern: 'setting v\.Status\.Robustness to faulted|\bis (?:in )?faulted\b(?: state)?|volume \S+ faulted\b'
  meaning: 'no copy of the volume works any more, mostly since nodes were restarted or lost their connection at once'
  advice: 'Bring the nodes with its copies back. Once no pod uses it, Longhorn salvages it by itself (auto-salvage), or by Salvage in its interface, where the newest copy is chosen. Else restore a backup'
  steps:
    stop: 'For the salvage, stop the pod that uses it'
  risk: 'delete neither the volume nor its replicas: their files are still on the disks'
  examples: ['Engine of volume dead unexpectedly, setting v.Status.Robustness to faulted', 'cannot expand volume when it is in faulted state']
- kind: disk-fails
  pattern: '/dev/longhorn/\S+ is apparently in use by the system|format of disk "/dev/longhorn/{name}" failed'
  meaning: 'multipathd of the node has taken the disk of Longhorn'
  advice: 'Exclude its disks in /etc/multipath.conf of all nodes (blacklist { devnode "^sd[a-z0-9]+" }), and restart multipathd'
  steps:
    restart-pod: 'Then delete the pod'
  risk: 'do not format the disk by hand'
  examples: '/dev/longhorn/pvc-1 is apparently in use by the system; will not make a filesystem here!'
- kind: unfinished
  pattern: 'cannot uninstall Longhorn because deleting-confirmation-flag'
  meaning: 'Longhorn asks for a confirmation, because all its volumes go with it'
  advice: 'Save their data. Then kubectl -n longhorn-system patch settings.longhorn.io deleting-confirmation-flag --type merge -p ''{"value":"true"}'', and uninstall again'
  risk: 'all volumes of Longhorn are deleted'
  examples: 'cannot uninstall Longhorn because deleting-confirmation-flag is set to `false`. '
