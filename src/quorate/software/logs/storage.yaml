software: storage drivers
phrases:
- kind: node-setup
  pattern: 'have iscsiadm/open-iscsi installed|failed to execute:? .*iscsiadm|iscsiadm: (?:No such file|command not found)'
  examples: ['Error starting manager: failed to check environment, please make sure you have iscsiadm/open-iscsi installed on the host', 'nsenter: failed to execute iscsiadm: No such file or directory']
- kind: full
  pattern: 'precheck new replica failed|no disks available|insufficient storage;|\d+ (?:near)?full osd|pool\(s\) (?:near)?full'
  examples: ['unable to schedule replica: precheck new replica failed: insufficient storage', 'HEALTH_ERR 1 full osd(s); 3 pool(s) full']
- kind: old-data
  pattern: 'upgrading from {version} to {expected} .*(?:is )?not supported'
  examples: 'failed to upgrade since upgrading from v1.2.0 to v1.4.0 for minor version is not supported'
- kind: no-leader
  pattern: 'waiting for (?:mon|monitors to reach) quorum|failed to (?:wait for|check) mon quorum|monclient.* authenticate timed out'
  examples: 'failed to start mon pods: failed to check mon quorum a: exceeded max retry count waiting for monitors to reach quorum'
- kind: no-disk
  pattern: 'skipping device "{name}" because|no devices matched the storage settings|please pass LVs or raw block devices'
  examples: ['cephosd: skipping device "sdb" because it contains a filesystem "ext4"', 'skipping OSD configuration as no devices matched the storage settings for this node "worker-1"']
- kind: not-empty
  pattern: 'belong(?:s|ing) to a different ceph cluster'
  examples: 'osd.3: "f3b1" belonging to a different ceph cluster "a7c2"'
- kind: clock
  pattern: 'clock skew detected on {host}'
  examples: 'clock skew detected on mon.b, mon.c'
- kind: missing-object
  pattern: 'driver name {name} not found in the list of registered CSI drivers'
  meaning: 'the driver of the volume does not run on this node ({name})'
  advice: 'Look at the pod of its DaemonSet on that node: whether it is there, in spite of taints, and runs. After a restart of the node it takes a minute'
  examples: 'driver name ebs.csi.aws.com not found in the list of registered CSI drivers'
- kind: refused
  pattern: '(?:conversion|admission) webhook service is not accessible after'
  examples: 'Error starting manager: conversion webhook service is not accessible after 1m0s sec'
- kind: missing-object
  pattern: 'upgrade resources failed: .{0,80}cannot be handled as an? {name}: strict decoding error: unknown field'
  meaning: 'the definition of a kind ({name}) in the cluster is older than the software that writes such objects'
  advice: 'Apply the custom resource definitions of the new version: Helm does not update them by itself'
  examples: 'upgrade resources failed: BackingImage in version "v1beta2" cannot be handled as a BackingImage: strict decoding error: unknown field "spec.diskSelector"'
- kind: corrupt
  pattern: 'bluefs mount failed to replay log|OSD:init: unable to mount object store|osd init failed'
  examples: ['bluefs mount failed to replay log: (14) Bad address', 'osd.1 0 OSD:init: unable to mount object store']
- kind: old-data
  pattern: 'client API version: found version {version} is below required minimal version {expected}'
  examples: 'incompatible Engine ei-7fa7c208 client API version: found version 7 is below required minimal version 8'
- kind: no-disk
  pattern: '(?:failed|unable) to read label for {file}: \(2\) No such file or directory|_read_bdev_label failed to open {file}'
  meaning: 'the device of this OSD ({file}) is not there on its node'
  advice: 'Look on the node with lsblk and lvs whether the disk is there: after a restart its volume group may not be active (vgchange -ay), or the disk has another name or has failed'
  risk: 'wipe no disk: its data may still be needed'
  examples: 'failed to read label for /dev/ceph-78dc/osd-block-979b: (2) No such file or directory'
