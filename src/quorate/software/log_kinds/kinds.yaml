# The kinds of phrases in ../logs.
#
# meaning  what a message of this kind says
# advice   what to do about it; only for kinds that no cause of their own is about

refused:
  meaning: nothing listens where it connects to, or nothing answers
  advice: >-
    Check that the server runs, that it listens on this port, and that no NetworkPolicy or firewall is between them
unresolved:
  meaning: a host name has no address
login-denied:
  meaning: a server refuses its user, password or token
signature:
  meaning: it refuses tokens, as they were signed with another key than the one it has
forbidden:
  meaning: the Kubernetes API refuses its service account
no-privilege:
  meaning: a server lets its user in, but does not allow what it wants to do
too-many-connections:
  meaning: a server takes no further connection
pool-empty:
  meaning: all connections of its own pool are in use
  advice: Look for slow queries and connections that are not given back, before you enlarge the pool
connection-gone:
  meaning: its connection was closed, and it does not open a new one
gave-up:
  meaning: it has stopped to try to connect
leak:
  meaning: it does not give back its connections
deadlock:
  meaning: its threads wait for each other for ever
server-error:
  meaning: a server answers with an error of its own
  advice: Read the log of that server at the same time
read-only:
  meaning: >-
    a server takes no writes: it is a copy, or set to read-only
  advice: >-
    Let it write to the server that takes writes: the primary
full:
  meaning: a server has no memory or disk left for further data, and refuses it
  advice: Give the server more memory or disk, and find out what fills it
certificate:
  meaning: a certificate has expired, has another name or an unknown authority
tls-mismatch:
  meaning: one side speaks TLS and the other does not
auth-method:
  meaning: a server wants another way to log in than its client knows
no-leader:
  meaning: the members of a group do not agree on a leader, or too few of them are there
  advice: Bring back enough members of the group for a majority
no-bootstrap:
  meaning: all members of its group were stopped, and none may start the group again by itself
dns-loop:
  meaning: the DNS server forwards its questions to itself
  advice: >-
    Let it ask the real name servers of the network: in forward of its Corefile, or in a resolv.conf without 127.0.0.53
    for the kubelets (resolvConf; with systemd-resolved /run/systemd/resolve/resolv.conf). Then restart it
not-a-member:
  meaning: the other members of its group do not know it, or know it with data that it no longer has
  advice: >-
    While the other members have a majority: remove this member from the group with the tool of the software, and add it
    again, so that it copies the data of the others. It must join an existing group, not found a new one
not-empty:
  meaning: the place for its new data is not empty
  advice: >-
    Let it create its data in a folder of its own on the volume (subPath of the volumeMount; for PostgreSQL also
    PGDATA): the root of a new file system contains lost+found. If it is data of an earlier installation, decide whether
    that is still needed before anything is removed
left-behind:
  meaning: >-
    it can no longer follow the others: the changes that it lacks are gone, or its data has another history
  advice: >-
    Once another member is known to have all the data: let this one copy it again, with the tool of the software or its
    operator
copy-failed:
  meaning: the copy of the data from another member fails
  advice: >-
    Read the log of the member that gives the data at the same time: it says why. Check the user, the free disk and the
    ports for the copy
not-set-up:
  meaning: it, or the group that it belongs to, is not initialised or not unsealed
  advice: >-
    Run the initialisation of the software once, or unseal it. Where a Job, an init container or an operator does so,
    look why that has failed
missing-data:
  meaning: a database, table, topic or bucket does not exist
  advice: Create it, or correct its name where it is configured
migration:
  meaning: the schema of a database is not yet that of the application
locked:
  meaning: another process holds a lock
old-data:
  meaning: the data is of another version of the software
corrupt:
  meaning: the data is damaged
disk-full:
  meaning: no space is left
disk-fails:
  meaning: a disk cannot be read or written
  advice: >-
    Look at the kernel messages of the node (dmesg) and at the storage behind the volume, before anything is repaired
slow-disk:
  meaning: its disk is too slow
  advice: Give it a disk of its own with low latency (SSD)
no-disk:
  meaning: the node has no empty disk for it
  advice: >-
    Give the node a disk without partitions and file systems, or correct the filter for devices. Only wipe a disk whose
    data nobody needs
not-permitted:
  meaning: it may not use a file
  advice: >-
    Let the user that it runs as own the file: fsGroup or runAsUser in its securityContext. NFS, SMB and hostPath
    volumes ignore fsGroup: change the owner where they are kept. For files that may be lost an emptyDir will do, never
    for data
too-open:
  meaning: others may read a file or directory that must be its own, so it refuses it
  advice: >-
    Let only its own user read it: defaultMode 0400 of the mounted Secret, or chmod in an init container. fsGroup opens
    a volume to a group at each mount, unless fsGroupChangePolicy is OnRootMismatch
low-port:
  meaning: it may not listen on a port below 1024
  advice: Let it listen on a port above 1023, as its user is not root, and change the targetPort of its Service
read-only-files:
  meaning: the file system is mounted read-only
  advice: >-
    If readOnlyRootFilesystem is set: mount an emptyDir where it writes. If it is the volume of its data, that has
    turned read-only after an error: look at the kernel messages of the node (dmesg) and at the storage behind the
    volume; then delete the pod, so that it is mounted again
missing-setting:
  meaning: a setting, variable or key that it needs is missing
invalid-setting:
  meaning: a flag, setting or configuration file is not valid
missing-file:
  meaning: a file, library or module does not exist
port-taken:
  meaning: another process listens on the port
exec-format:
  meaning: the program is of another architecture
old-processor:
  meaning: the program needs a newer processor
wrong-runtime:
  meaning: the program needs another version of its runtime or of a library
out-of-memory:
  meaning: its runtime has no memory left
memory-limit:
  meaning: it was killed, as its container reached its memory limit
too-many-files:
  meaning: it has too many open files
  advice: >-
    Raise the limit of open files (of the node's container runtime, or fs.inotify on the node), or look for files that
    it never closes
too-many-requests:
  meaning: a server refuses further requests for a while
  advice: Wait until it is allowed again, and ask less often; a login or a higher limit may help
too-large:
  meaning: a request or answer is larger than is allowed
  advice: >-
    Raise the limit where the message comes from, such as nginx.ingress.kubernetes.io/proxy-body-size or
    proxy-buffer-size of an Ingress
unreadable-record:
  meaning: it cannot read a record of a queue or topic, and does not get past it
  advice: Look at that record, and have it put aside, or skip this one record
key-refused:
  meaning: >-
    a provider refuses the key or token of its account: it has expired, was revoked or is not valid
missing-object:
  meaning: an object or a kind of object that it needs is not in the cluster
  advice: >-
    Install what the message names, or correct its name; for a kind of object its CustomResourceDefinition, in a version
    that this cluster serves
retired-version:
  meaning: this cluster no longer serves the version of an API in which an object is written
  advice: >-
    Write the manifest, or take a version of the chart, in the version that the cluster serves (kubectl api-resources),
    such as networking.k8s.io/v1
immutable:
  meaning: a field of an object would have to change that cannot be changed
  advice: Let the source of the object keep the old value, or replace the object when its absence does no harm
no-class:
  meaning: an Ingress names no class that the controller serves, so the controller ignores it
  advice: >-
    Set spec.ingressClassName of the Ingress to a class of the controller (kubectl get ingressclass), or mark that class
    as the default
budget:
  meaning: a disruption budget does not allow the eviction of a pod
  advice: >-
    Run more replicas than the budget demands, or let it allow one unavailable pod (maxUnavailable: 1). Keep it: it
    protects the pods
not-verified:
  meaning: an authority cannot verify that the domain belongs to it
  advice: >-
    For HTTP-01 the domain has to lead to this cluster's port 80, also from within it. For DNS-01 the record has to
    appear in the public zone
cloud-quota:
  meaning: a quota of the cloud account is used up
  advice: Ask the cloud provider for a higher quota, or give back what is no longer needed
no-addresses:
  meaning: no address is left for further pods, or the node has no range of addresses
  advice: >-
    Give the cluster a range for its pods (kubeadm init --pod-network-cidr, or --allocate-node-cidrs and --cluster-cidr
    of the controller manager), or a larger one; in a cloud a subnet with free addresses
no-routes:
  meaning: the network plugin does not exchange routes with the other nodes
  advice: >-
    Let the network plugin use the network card that connects the nodes (Calico: IP_AUTODETECTION_METHOD), and let TCP
    port 179 through between them
no-network:
  meaning: the node has no network plugin, or it is not ready
  advice: Install a network plugin, or look why its pod on this node does not run
node-setup:
  meaning: the node lacks a kernel module, a program or a setting that it needs
  advice: >-
    Install or set what the message names, on all nodes alike (for NFS nfs-common or nfs-utils, for CIFS cifs-utils, for
    iSCSI open-iscsi)
runtime-down:
  meaning: the container runtime of the node does not answer as it should
  advice: >-
    Look at the container runtime of the node: systemctl status containerd, and its log
clock:
  meaning: the clocks of two machines differ
archive:
  meaning: its write-ahead log or its backups cannot be stored, so the log fills the volume and backups have a gap
other-cluster:
  meaning: the data belongs to another cluster than its configuration
fixed-layout:
  meaning: its data is laid out for another number of members, drives or tokens than it is given
other-release:
  meaning: a program does not fit the version of the server that it uses
unfinished:
  meaning: work that has to come first is not finished
  advice: >-
    Let the work that the message names finish first, with the version that began it if need be, and then let this run
    again. Do not skip a version
twice:
  meaning: there is more than one of what may exist only once
  advice: >-
    Look for the second one in all ConfigMaps and values that it reads, also those of other charts, and keep one
no-longer-there:
  meaning: the place from which it wants to read on no longer exists at the server
  advice: >-
    Decide from where it reads on, the oldest or the newest that the server still has, and set its position (for Kafka
    the offsets of its consumer group) there while it is stopped. What was in between is lost to it; a longer retention
    prevents that
no-room:
  meaning: it is set up for more than there is room for
  advice: Lower the value that the message names to what there is room for, or raise the limit that it names
too-slow:
  meaning: it takes longer over its work than it is allowed to
  advice: Let it do less at a time, or give it more time, and find out what it waits for
no-identity:
  meaning: the cloud does not let its service account in
wrong-key:
  meaning: its data was encrypted with another key than the one it gets now
  advice: >-
    Give it the key back with which the data was encrypted: from an earlier version or a backup of its Secret, or from
    the file on its volume that the message names. A new key makes all that was encrypted with the old one, such as
    stored credentials, unreadable for good
other-address:
  meaning: it is called by another address or scheme than the one it is configured for
  advice: >-
    Configure the address by which its clients call it, and let the proxy in front of it pass on X-Forwarded-Proto and
    X-Forwarded-Host
unknown-host:
  meaning: it refuses requests to a host name that it was not told
  advice: >-
    Add the name that its clients use to those that it answers to. The kubelet asks by the address of the pod: give its
    probes a Host header
plugin:
  meaning: a plugin is missing, or does not fit this version
  advice: Use an image that has the plugin, in a version that fits
license:
  meaning: its license is not valid
  advice: Renew the license, or correct the Secret or file in which the application looks for it
gpu:
  meaning: it finds no GPU that it can use, or the GPU has too little memory
  advice: Check that it requests a GPU, and that its memory and the driver of the node suffice (nvidia-smi)
no-slots:
  meaning: no worker has room for its jobs
  advice: >-
    Look whether its workers run and are registered. Then give it more or larger ones, or let its jobs ask for less
program:
  meaning: >-
    the program itself is at fault: it was built or put together wrongly
  advice: Go back to the image that ran before, until its developers have corrected this
wrong-file-system:
  meaning: the file system of its volume lacks what it needs, such as links or locks
no-such-path:
  meaning: a server has nothing at the path that is asked for
  advice: Ask for a path that the server has, or let the proxy in front of it cut off or add what differs
not-applied:
  meaning: what was declared cannot be set up as it is
  advice: Correct what the message names where it is declared, and apply it again
harmless:
  meaning: nothing is wrong, though it sounds so
