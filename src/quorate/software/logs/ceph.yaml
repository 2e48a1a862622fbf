software: Ceph
phrases:
- kind: no-disk
  pattern: 'OSD count \d+ < osd_pool_default_size'
  meaning: 'Ceph has fewer disks (OSDs) than copies of the data to keep'
  advice: 'See why there are not more OSDs: the log of the rook-ceph-osd-prepare pods says which disks were skipped, and why. A pool with fewer copies than three only suits tests'
  examples: 'HEALTH_WARN OSD count 0 < osd_pool_default_size 3'
- kind: no-room
  pattern: 'Reduced data availability: \d+ pgs? (?:inactive|incomplete|stale|down|peering)'
  over: 'HEALTH_OK'
  meaning: 'part of the data of Ceph cannot be read or written, because disks (OSDs) that have it are missing'
  advice: 'See with ceph osd tree which OSDs are down, and bring their nodes or disks back. Clients and new volumes hang until then'
  risk: 'remove no OSD while placement groups are inactive: its copy may be the last'
  examples: 'HEALTH_WARN Reduced data availability: 1 pg inactive; Degraded data redundancy: 33 pgs undersized'
- kind: harmless
  pattern: 'mons are allowing insecure global_id reclaim|pool\(s\) have no replicas configured|daemons have recently crashed'
  examples: ['HEALTH_WARN mons are allowing insecure global_id reclaim', 'HEALTH_WARN 1 pool(s) have no replicas configured']
- kind: node-setup
  pattern: 'RBD image feature set mismatch|image uses unsupported features'
  meaning: 'the kernel of the node does not know features that the image in Ceph has'
  advice: 'Switch off those that the message names (rbd feature disable <pool>/<image> …), and let the storage class create images with imageFeatures: layering. A newer kernel knows them'
  examples: 'RBD image feature set mismatch. You can disable features unsupported by the kernel with "rbd feature disable pool/image object-map fast-diff deep-flatten".'
- kind: node-setup
  pattern: 'executable file not found in \$PATH\)?,? rbd output'
  meaning: 'the node lacks the program rbd'
  advice: 'Install ceph-common on all nodes, or use the CSI driver of Ceph, which brings its own'
  examples: 'fail to check rbd image status with: (executable file not found in $PATH), rbd output: ()'
- kind: refused
  pattern: 'rbd: map failed: \(110\) Connection timed out'
  meaning: 'the node does not reach the monitors of Ceph'
  advice: 'Let the nodes reach the monitors (TCP ports 3300 and 6789) and the OSDs (6800 to 7300), and compare the addresses of the monitors with those in the configuration of the driver'
  examples: 'rbd: map failed: (110) Connection timed out'
- kind: login-denied
  pattern: 'rbd: map failed: \(13\) Permission denied|rados: ret=-(?:1|13),? (?:Operation not permitted|Permission denied)'
  meaning: 'Ceph refuses the user and key of the driver'
  advice: 'Compare userID and userKey in the Secret of the storage class with "ceph auth get", and let that user have "profile rbd" for the monitors and the pool'
  examples: 'rbd: map failed: (13) Permission denied'
- kind: missing-data
  pattern: 'rbd: error opening image {name}: \(2\)|RBD image not found'
  meaning: 'the image of this volume is no longer in Ceph'
  examples: 'rbd: error opening image csi-vol-1: (2) No such file or directory'
- kind: no-room
  pattern: '\d+ osds? down'
  over: 'HEALTH_OK'
  meaning: 'disks of Ceph (OSDs) are down; as long as other copies are there, it goes on with less safety'
  advice: 'See with ceph osd tree which ones, and with kubectl logs why their pods rook-ceph-osd-N do not run: a node that is down, or a disk that fails'
  risk: 'remove no OSD until ceph status shows all placement groups active+clean'
  examples: 'HEALTH_WARN 1 osds down; 1 host (1 osds) down'
- kind: no-leader
  pattern: '\d+/\d+ mons down, quorum'
  over: 'HEALTH_OK'
  meaning: 'a monitor of Ceph is missing; a majority is still there, and it works'
  advice: 'Look at the pod of that monitor (rook-ceph-mon-...) and its node. Rook replaces a monitor that is gone for 10 minutes by itself, if another node has room'
  examples: 'HEALTH_WARN 1/3 mons down, quorum a,b'
- kind: disk-full
  pattern: 'mons? \S+ (?:is|are) low on available space'
  over: 'HEALTH_OK'
  meaning: 'the disk of the node where a monitor keeps its data (/var/lib/rook) is more than 70 % full'
  advice: 'Free space on that node, mostly old images and logs. Below 5 % the monitor stops'
  examples: 'HEALTH_WARN mon a is low on available space'
- kind: corrupt
  pattern: 'Possible data damage: \d+ pgs? inconsistent'
  over: 'HEALTH_OK'
  meaning: 'copies of the same data differ, mostly since a disk returned wrong data'
  advice: 'ceph health detail names the placement group, and ceph pg repair <id> restores it from the good copies. Look for errors of that disk on its node (dmesg, smartctl), and replace it if there are any'
  examples: 'HEALTH_ERR 2 scrub errors; Possible data damage: 1 pg inconsistent'
- kind: slow-disk
  pattern: '\d+ slow ops, oldest one blocked for|MDSs? report slow (?:metadata IOs|requests)|Slow OSD heartbeats'
  over: 'HEALTH_OK'
  meaning: 'requests wait for a disk (OSD) that is slow, overloaded or cut off'
  advice: 'The message names the daemon. Look at ceph osd perf, at the network between the nodes, and whether placement groups are inactive, on which requests hang for good'
  examples: ['HEALTH_WARN 30 slow ops, oldest one blocked for 500 sec, osd.1 has slow ops', 'HEALTH_WARN 1 MDSs report slow metadata IOs']
- kind: full
  pattern: '\d+ backfillfull osd'
  over: 'HEALTH_OK'
  meaning: 'a disk of Ceph is so full that no data is moved to it any more'
  advice: 'Add disks before it is full: then all writes stop. quorate claims lists the volumes that nobody uses'
  risk: 'a higher ratio only postpones it'
  examples: 'HEALTH_WARN 1 backfillfull osd(s)'
- kind: login-denied
  pattern: 'handle_auth_bad_method server allowed_methods'
  meaning: 'the monitors of Ceph refuse the key of this daemon or client: it is of an earlier cluster, or was changed'
  advice: 'Compare it with "ceph auth get". If Rook was installed anew on nodes of an old cluster: its data in /var/lib/rook and on the disks still belongs to that one'
  risk: 'clean /var/lib/rook and disks only if nobody needs the old cluster'
  examples: 'monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2]'
- kind: missing-setting
  pattern: 'missing configuration for cluster ID "?{name}'
  meaning: 'the storage class names a cluster of Ceph that the driver does not know ({name})'
  advice: 'clusterID of the storage class has to be the namespace of the CephCluster with Rook (mostly rook-ceph), else an id in the ConfigMap ceph-csi-config'
  examples: 'failed to fetch monitor list using clusterID (ceph): missing configuration for cluster ID "ceph"'
- kind: locked
  pattern: 'rbd image {name} is still being used'
  meaning: 'the image is still mapped on another node, mostly one that went down with the pod'
  advice: 'If that node is off for good, tell Kubernetes so: kubectl taint nodes <node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute. Its volumes are then released'
  risk: 'a volume that two nodes write to is damaged: make sure that the old one is off'
  examples: 'rpc error: code = Internal desc = rbd image replicapool/csi-vol-1 is still being used'
- kind: no-leader
  pattern: 'no mds server is up or the cluster is laggy'
  meaning: 'CephFS has no metadata server that runs'
  advice: 'Look at the pods rook-ceph-mds-..., and with ceph fs status whether one is active'
  examples: 'mount error: no mds server is up or the cluster is laggy'
- kind: unfinished
  pattern: 'deletion (?:of \S+ )?is blocked|will not be deleted until all dependents are removed'
  meaning: 'Rook waits with the deletion, because other objects or volumes still use it'
  advice: 'The message names them: the CephCluster stays until its claims, storage classes and pools are gone. quorate claims shows which are still in use'
  risk: 'a finalizer that is removed by hand leaves data and disks behind'
  examples: 'CephCluster "rook-ceph/rook-ceph" will not be deleted until all dependents are removed: CephBlockPool: [replicapool]'
- kind: harmless
  pattern: 'application not enabled on \d+ pool|pools? have too (?:few|many) placement groups|flag\(s\) set$|have pg_num not a power of two|skipping device "{name}" because it has child|skipping device "{name}" until the admin'
  examples: ['HEALTH_WARN application not enabled on 1 pool(s)', 'HEALTH_WARN 1 pools have too many placement groups', 'HEALTH_WARN noout flag(s) set']
- kind: no-disk
  pattern: 'skipping device "?(?P<name>[\w/-]+)"?(?: that is in use \(not by rook\)|, detected an existing OSD| because it contains a filesystem)'
  meaning: 'Rook takes only empty disks, and this one has partitions, a file system or an earlier OSD ({name})'
  advice: 'Give the node an empty disk. If this one is left from an earlier Ceph and nobody needs its data, empty it (sgdisk --zap-all and the first 100 MB), delete /var/lib/rook on the node if that whole cluster is gone, and restart the operator'
  command: 'kubectl logs -n rook-ceph -l app=rook-ceph-osd-prepare --tail=200 | grep -i skipping'
  risk: 'the disk of the system is skipped, too, and rightly: make sure which one you empty'
  examples: ['cephosd: skipping device sda that is in use (not by rook). fs: , ownPartitions: false', 'cephosd: skipping device "sdc", detected an existing OSD. UUID=56938a4b-4d23-4679-863b-4a6762bc5ffd', 'cephosd: skipping device "sdg" because it contains a filesystem "ext4"']
- kind: refused
  pattern: 'rbd: couldn''t connect to the cluster'
  meaning: 'the node does not reach the monitors of Ceph, or its key is refused'
  advice: 'Compare the monitors that the driver knows with "ceph mon dump", and let the nodes reach them on TCP ports 3300 and 6789'
  examples: "rbd: couldn't connect to the cluster!"
- kind: refused
  pattern: 'rbd: map failed with error .{0,20}\(exit status 110\)'
  meaning: 'the node does not reach the monitors of Ceph in time'
  advice: 'Let the nodes reach the monitors (TCP ports 3300 and 6789) and the OSDs (6800 to 7300), and see whether Ceph is healthy (ceph status)'
  examples: 'rbd: map failed with error an error (exit status 110) occurred while running rbd args'
