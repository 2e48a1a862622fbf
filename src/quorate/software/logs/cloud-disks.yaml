software: disks of clouds
phrases:
- kind: unfinished
  pattern: 'expected device to be attached but was (?P<value>attaching|detaching|busy|detached)'
  meaning: 'AWS has not finished to attach the disk to the node'
  advice: 'Wait some minutes. If it stays so, look at the state of the disk at AWS: a device name of the node that is still in use, or a faulty node, hangs there'
  steps:
    drain: 'Then drain the node and replace it'
  risk: 'detach a disk by force only when its node is off'
  examples: 'Could not attach volume "vol-0a1" to node "i-0b2": attachment of disk "vol-0a1" failed, expected device to be attached but was attaching'
- kind: missing-data
  pattern: 'InvalidVolume\.NotFound|The volume ''(?P<name>vol-\w+)'' does not exist'
  meaning: 'the disk of this volume no longer exists at AWS ({name})'
  advice: 'Restore it from a snapshot, and create a PersistentVolume with the id of the new disk. Without one the data is gone'
  examples: "InvalidVolume.NotFound: The volume 'vol-0a1b2c3d' does not exist."
- kind: locked
  pattern: 'already being used by ''projects/\S+/instances/{holder}''|already attached to node\({holder}\)|is already attached to (?:an )?instance'
  meaning: 'another machine still has the disk ({holder})'
  advice: 'See whether the old pod still runs there, and let it end. If that machine is off or gone, the disk is released after about six minutes'
  command: 'kubectl get volumeattachment'
  risk: 'never use a disk on two machines: that destroys its file system'
  examples: ["googleapi: Error 400: The disk resource 'projects/shop/zones/europe-west1-b/disks/pvc-1' is already being used by 'projects/shop/instances/node-a', resourceInUseByAnotherResource", 'disk(/subscriptions/1/disks/pvc-1) already attached to node(aks-a), could not be attached to node(aks-b)']
- kind: unresolved
  pattern: 'Failed to resolve (?:server )?"?(?P<host>fs-\w+\.efs\.[\w.-]+)'
  meaning: 'the file system of EFS has no address for this node'
  advice: 'Check its id and region, and that it has a mount target in the zone of the node. In the VPC both DNS resolution and DNS hostnames must be on. A new mount target needs a minute or two'
  examples: ['mount.nfs: Failed to resolve server fs-0a1b2c3d.efs.eu-central-1.amazonaws.com: Name or service not known', 'Failed to resolve "fs-0a1b2c3d.efs.eu-central-1.amazonaws.com" - check that your file system ID is correct']
- kind: refused
  pattern: 'mount error\(115\): Operation now in progress'
  meaning: 'the node does not reach the file share: port 445 is closed on the way'
  advice: 'Open TCP port 445 from the nodes to the storage account, in its firewall and in the network of the nodes, or use a private endpoint'
  examples: 'mount error(115): Operation now in progress'
- kind: cloud-quota
  pattern: 'volume limit \((?P<value>\d+)\) has been reached'
  meaning: 'the account may have no further disks ({value})'
  advice: 'Ask the provider for a higher limit, or see with quorate claims which disks nobody uses: those of released volumes stay until somebody deletes them'
  examples: 'volume limit (10) has been reached. Current volume count is 10, please contact support.'
- kind: not-applied
  pattern: 'cannot be attached to the VM because (?:it|the VM) is not in the same zone|because it is in zone .{1,30} VM .{0,40}zone'
  meaning: 'the disk is in another zone than the node'
  advice: 'Let the pod run in the zone of its disk, with a node there. For new disks let the storage class wait for the pod: volumeBindingMode: WaitForFirstConsumer'
  examples: 'Disk pvc-1 cannot be attached to the VM because it is not in the same zone as the VM.'
- kind: missing-data
  pattern: 'code = NotFound desc = [Vv]olume "?(?P<name>[\w/:.-]+)"? (?:is )?not found'
  meaning: 'the storage no longer has this volume ({name})'
  advice: 'Restore it from a snapshot or a backup, and create a PersistentVolume for the new one. Without them the data is gone'
  examples: 'rpc error: code = NotFound desc = Volume "vol-0a1b2c3d" not found'
- kind: not-applied
  pattern: 'MountVolume\.NodeAffinity check failed'
  meaning: 'the volume belongs to another node than that of the pod'
  advice: 'Let the scheduler choose the node: leave nodeName out of the pod, and let the class of local volumes wait for the pod (volumeBindingMode: WaitForFirstConsumer)'
  examples: 'MountVolume.NodeAffinity check failed for volume "local-a" : no matching NodeSelectorTerms'
