# The kinds of phrases in ../logs.
#
# meaning  what a message of this kind says
# advice   what to do about it, unless the phrase or the cause knows better
# steps    the sentences that restart, scale or delete something, by their operation (../operations.py); the gate decides on them
# risk     what to be careful of
#
# For diagnose/logs/faults.py, which follows a message to the object at fault:
#
# about     `call` if it is about a server that the program calls; `server` if that server is also where the remedy begins
# summary   the cause in a sentence, with {client}, {server} and {user}
# settings  a pattern for the names of the settings that decide it: the server's if it is about `server`, else the program's
# changes   a pattern for the changes of a server that can make its clients say so
# fix, risk what its cause advises, with the same names, where the phrase has no advice of its own

refused:
  meaning: connection refused or timed out
  advice: >-
    Check that the server runs, that it listens on this port, and that no NetworkPolicy or firewall is between them
  about: call
  summary: "{client} cannot connect to {server}"
  changes: 'port|bind|listen|address|auth|pass|tls|ssl|protected|secur(?!ityContext)'
unresolved:
  meaning: DNS lookup failed
login-denied:
  meaning: authentication failed
  about: call
  summary: "{server} refuses the login of {user}"
  changes: 'auth|pass|pwd|(?<!runAs)user|acl|secur(?!ityContext)|cred|login|secret|token|\bimage\b'
  fix: >-
    Find out whether the password of {user} was changed in {server} or where {client} takes it from, and correct the one
    that is wrong: {client} reads it at its start. Most databases read their password only when they start with an empty volume:
    if only the setting was changed, put the old password back, or give the user the new one in the database
  risk: "a new volume would lose the data: do not delete the PVC for this"
signature:
  meaning: token signature verification failed
  summary: it refuses tokens, as they were signed with another key
  fix: >-
    Compare the key that signs the tokens with the one that checks them
  steps:
    restart: Restart what has read it before it was changed
forbidden:
  meaning: the Kubernetes API denies its service account (Forbidden)
  fix: Allow it with a role and a binding, or name the right serviceAccountName in the pod template
  risk: "grant no more than it needs: not cluster-admin"
no-privilege:
  meaning: permission denied by a server
  about: server
  summary: "{server} lets {client} in, but the rights of {user} do not suffice"
  changes: 'auth|pass|pwd|(?<!runAs)user|acl|secur(?!ityContext)|cred|login|secret|token|\bimage\b'
  fix: >-
    Grant {user} the right in {server}. Which rights it may have is for the owner of the data to decide
  risk: nothing has to be restarted
too-many-connections:
  meaning: too many connections to a server
  about: server
  summary: "{server} takes no further connections"
  settings: 'max.?(?:user.|client.|incoming.?)?conn|max.?client|connection.?limit'
  fix: >-
    See at the server who holds them (pg_stat_activity, SHOW PROCESSLIST, CLIENT LIST): a client that holds far more than it needs has a leak. Else let each pod open fewer
    and close idle ones, run fewer pods (with an autoscaler, lower its maxReplicas), or put a pooler between them; or
    let the server take more, if its memory suffices for that
  risk: a server that takes more connections may have to be restarted, which ends the present ones
pool-empty:
  meaning: its connection pool is exhausted
  advice: Look for slow queries and connections that are not given back, before you enlarge the pool
  about: call
connection-gone:
  meaning: its connection was closed, and it does not reconnect
  about: call
  summary: it still uses a connection to {server} that was closed
  fix: >-
    {client} does not connect to {server} again by itself: its developers should let it reconnect
  steps:
    restart: Restart the client, not the server
gave-up:
  meaning: it has stopped retrying to connect
  about: call
  summary: it has stopped trying to connect to {server}
  fix: >-
    {client} does not connect to {server} again by itself: its developers should let it reconnect
  steps:
    restart: Restart the client, not the server
leak:
  meaning: connection leak
  fix: >-
    Close the connections where the stack trace of the leak says, whatever happens there. Until then a restart gives
    them back; a larger pool only delays it
deadlock:
  meaning: thread deadlock
  summary: its threads wait for each other for ever
  fix: >-
    A deadlock does not end by itself: its developers should take the locks in the same order everywhere
  steps:
    restart: Restart it
  risk: keep the thread dump in its log before the restart
server-error:
  meaning: a server returns an internal error
  advice: Read the log of that server at the same time
  about: call
read-only:
  meaning: a server is a replica or read-only, and rejects writes
  advice: >-
    Let it write to the server that takes writes: the primary
  about: call
  summary: "{server} takes no writes of {client}"
  changes: 'replicaof|slaveof|read.?only'
full:
  meaning: a server is out of memory or disk, and rejects writes
  advice: Give the server more memory or disk, and find out what fills it
  about: server
  summary: "{server} is full and refuses writes"
  settings: '(?:^|[._-])(?:max[_-]?memory|memory[_-]limit|disk_free_limit(?:\.\w+)?|vm_memory_high_watermark(?:\.\w+)?|quota.backend.bytes)$'
  fix: >-
    Let it hold more, by its limit and the memory or disk below it, and find out what fills it: keys that never expire,
    messages that no client consumes, old indices
certificate:
  meaning: a certificate has expired, or has the wrong name or an unknown authority
  about: call
  summary: the certificate of {server} is not accepted
  fix: See until when and for which names it is valid, and whether {client} knows the authority that signed it
  risk: "do not turn the verification off: then anybody can answer in the server's place"
tls-mismatch:
  meaning: "TLS mismatch: only one side uses TLS"
  about: call
  summary: "{client} wants TLS, and {server} does not speak it on this port"
  settings: '^(?!.*(?:cert|key|ca|store|crt|pem|password|cipher|file|path|dir)s?$).*(?:ssl|tls|secure_transport|encrypt|security[._]protocol)'
  fix: Let {client} connect in the way that {server} wants
auth-method:
  meaning: the client does not support the server's authentication method
  about: call
  summary: "{server} and {client} have no login method in common"
  settings: 'auth\w*[._-]?(?:method|plugin|mech)|sasl|password_encryption|scram|mechanism'
  fix: Let {client} log in in a way that {server} offers, or give it a newer driver
no-leader:
  meaning: no leader is elected, or quorum is lost
  advice: Bring back enough members of the group for a majority
  about: call
no-bootstrap:
  meaning: all members were stopped, and the cluster needs a manual bootstrap
dns-loop:
  meaning: DNS forwarding loop
  advice: >-
    Let it ask the real name servers of the network: in forward of its Corefile, or in a resolv.conf without 127.0.0.53
    for the kubelets (resolvConf; with systemd-resolved /run/systemd/resolve/resolv.conf)
  steps:
    restart: Then restart it
not-a-member:
  meaning: it is not a member of the cluster, or has lost its member data
  risk: >-
    a change of the template restarts the members that serve: set the update strategy to OnDelete first
  advice: It must join the existing group, not found a new one
  steps:
    rebuild: >-
      While the other members have a majority: remove this member from the group with the tool of the software, and add it
      again, so that it copies the data of the others
not-empty:
  meaning: its data directory is not empty
  risk: >-
    remove nothing from the volume without a look
  advice: >-
    Let it create its data in a folder of its own on the volume (subPath of the volumeMount; for PostgreSQL also
    PGDATA): the root of a new file system contains lost+found. If it is data of an earlier installation, decide whether
    that is still needed before anything is removed
left-behind:
  meaning: "replication cannot resume: the changes that it needs are gone, or its data has diverged"
  advice: It does not catch up by itself
  steps:
    rebuild: Let it copy the data again, with the tool of the software or its operator
copy-failed:
  meaning: the initial sync from another member fails
  advice: >-
    Read the log of the member that gives the data at the same time: it says why. Check the user, the free disk and the
    ports for the copy
not-set-up:
  meaning: it or its cluster is not initialized or not unsealed
  advice: >-
    Run the initialisation of the software once, or unseal it. Where a Job, an init container or an operator does so,
    look why that has failed
missing-data:
  meaning: a database, table, topic or bucket does not exist
  advice: Create it, or correct its name where it is configured
  about: call
  summary: "{server} lacks the data that {client} asks for"
  changes: '\bimage\b|database|(?:^|[ _-])db(?:$|[ _-])|init|schema|data|volume|mount|auto.?create'
migration:
  meaning: a database migration is pending
  about: call
  summary: "{server} lacks the tables that {client} asks for"
  changes: '\bimage\b|database|(?:^|[ _-])db(?:$|[ _-])|init|schema|data|volume|mount|auto.?create'
locked:
  meaning: another process holds a lock
  about: call
  fix: >-
    Find out who has the lock and whether it still works. If it does, let it finish; if it hangs or sits idle in a
    transaction, end it; if it is gone,
    release its lock where it is kept
  risk: a lock that is taken from a process at work can damage the data
old-data:
  meaning: the data is from an incompatible software version
  advice: >-
    Go back to an image of the version that wrote the data. Then update as the software requires it, with its upgrade
    program, version by version, or with a dump that the new version reads
  risk: >-
    the data is whole: do not delete the PVC, and copy the volume before an upgrade
corrupt:
  meaning: the data is corrupt
  advice: >-
    If the application is still recovering, let it finish. If the data is damaged, copy the volume first.
    Without peers, restore a snapshot
  steps:
    rebuild: Let the member copy the data of its peers again
  risk: >-
    with an empty volume the member has lost acknowledged writes
disk-full:
  meaning: no space left on device
  advice: >-
    Give it a PVC, or a larger one, where it writes, or free space with the means of the application
  risk: >-
    delete none of its files by hand
disk-fails:
  meaning: disk I/O error
  advice: >-
    Look at the kernel messages of the node (dmesg) and at the storage behind the volume, before anything is repaired
slow-disk:
  meaning: its disk is too slow
  advice: Give it a disk of its own with low latency (SSD)
no-disk:
  meaning: the node has no empty disk for it
  advice: >-
    Give the node a disk without partitions and file systems, or correct the filter for devices. Only wipe a disk whose
    data is not needed
not-permitted:
  meaning: permission denied on a file
  advice: >-
    Let the user that it runs as own the file: fsGroup or runAsUser in its securityContext. NFS, SMB and hostPath
    volumes ignore fsGroup: change the owner where they are kept. For files that may be lost an emptyDir will do, never
    for data
too-open:
  meaning: the permissions of a file or directory are too open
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
    volume: only a new pod mounts it again
missing-setting:
  meaning: a required setting, variable or key is missing
  summary: a setting is missing
  fix: Give it the setting that the log names
invalid-setting:
  meaning: a flag, setting or configuration file is invalid
  summary: a setting is not valid
  fix: Correct the setting that the log names
missing-file:
  meaning: a file, library or module does not exist
  fix: Correct the path, build an image that has the file, or mount it
port-taken:
  meaning: the port is already in use
exec-format:
  meaning: the binary is for another architecture
old-processor:
  meaning: the program needs a newer processor
wrong-runtime:
  meaning: the program needs another version of its runtime or of a library
  fix: Build the image on the runtime that the program was made for
out-of-memory:
  meaning: its runtime is out of memory
memory-limit:
  meaning: it was OOM-killed at its container's memory limit
too-many-files:
  meaning: it has too many open files
  advice: >-
    Raise the limit of open files (of the node's container runtime, or fs.inotify on the node), or look for files that
    it never closes
too-many-requests:
  meaning: requests are rate-limited by a server
  advice: Wait until it is allowed again, and ask less often; a login or a higher limit may help
  about: server
  summary: "{server} refuses requests of {client}, as it allows only so many"
  settings: 'rps|qps|rate.?limit|limit.?rate|throttl|requests.?per'
  fix: >-
    Raise the limit, unless it is meant to protect the server: then let its clients ask less often
  risk: a server that does not read its files again by itself has to be restarted then
too-large:
  meaning: a request or response is too large
  advice: >-
    Raise the limit where the message comes from, such as nginx.ingress.kubernetes.io/proxy-body-size or
    proxy-buffer-size of an Ingress
  about: call
unreadable-record:
  meaning: it is stuck on an unreadable record of a queue or topic
  advice: Look at that record, and have it put aside, or skip this one record
key-refused:
  meaning: "a provider rejects its API key or token: expired, revoked or invalid"
  summary: a provider refuses the key of {client}
  fix: >-
    Make a new key at the provider, and put it where {client} takes it from
  steps:
    restart: Then restart all that use it
  risk: "what has failed meanwhile may have to be repeated: delete no queue"
missing-object:
  meaning: a required object or kind is not in the cluster
  advice: >-
    Install what the message names, or correct its name; for a kind of object its CustomResourceDefinition, in a version
    that this cluster serves
retired-version:
  meaning: an object uses a removed API version
  advice: >-
    Write the manifest, or take a version of the chart, in the version that the cluster serves (kubectl api-resources),
    such as networking.k8s.io/v1
immutable:
  meaning: an immutable field would have to change
  advice: Let the source of the object keep the old value, or replace the object when its absence does no harm
no-class:
  meaning: an Ingress has no class that the controller serves, so it is ignored
  advice: >-
    Set spec.ingressClassName of the Ingress to a class of the controller (kubectl get ingressclass), or mark that class
    as the default
budget:
  meaning: a PodDisruptionBudget blocks the eviction of a pod
  advice: >-
    Run more replicas than the PDB requires, or let it allow one unavailable pod (maxUnavailable: 1). Keep it: it
    protects the pods
not-verified:
  meaning: the certificate authority's domain validation failed
  advice: >-
    For HTTP-01 the domain has to lead to this cluster's port 80, also from within it. For DNS-01 the record has to
    appear in the public zone
cloud-quota:
  meaning: a cloud quota is exceeded
  advice: Ask the cloud provider for a higher quota, or give back what is no longer needed
no-addresses:
  meaning: pod IP addresses are exhausted, or the node has no pod CIDR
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
  meaning: the node's container runtime is not responding
  advice: >-
    Look at the container runtime of the node: systemctl status containerd, and its log
clock:
  meaning: clock skew between machines
archive:
  meaning: WAL archiving or backups fail, so the log fills the volume and backups have a gap
  advice: >-
    Let it write to its archive again: correct the access, address or command that the message is about. The log is then
    removed by itself. Expand the PVC if the database needs room before that
  risk: >-
    delete no files in pg_wal, and do not switch archiving off: the database or its backups would be lost
other-cluster:
  meaning: the data belongs to a different cluster than its configuration
  advice: >-
    Give it the id that its data has
  risk: >-
    the data is whole: do not delete the PVC, or its file of ids
fixed-layout:
  meaning: its data layout does not match the configured number of members, drives or tokens
  advice: >-
    Go back to the number for which the data is laid out
  risk: >-
    the data is whole: do not delete the PVC
other-release:
  meaning: client and server versions are incompatible
  about: call
  summary: the programs of {client} do not fit the version of {server}
  changes: '\bimage\b'
  fix: Run it from an image whose client programs fit the version of the server
unfinished:
  meaning: a prerequisite task has not finished
  advice: >-
    Let the work that the message names finish first, with the version that began it if need be, and then let this run
    again. Do not skip a version
twice:
  meaning: something that must be unique is duplicated
  advice: >-
    Look for the second one in all ConfigMaps and values that it reads, also those of other charts, and keep one
no-longer-there:
  meaning: "its read position is out of range: the server no longer has it"
  advice: >-
    Decide from where it reads on, the oldest or the newest that the server still has, and set its position (for Kafka
    the offsets of its consumer group) there while it is stopped. What was in between is lost to it; a longer retention
    prevents that
no-room:
  meaning: a configured value exceeds the available capacity
  advice: Lower the value that the message names to what there is room for, or raise the limit that it names
too-slow:
  meaning: its processing exceeds a timeout
  advice: Let it do less at a time, or give it more time, and find out what it waits for
  about: call
no-identity:
  meaning: cloud IAM denies its service account
  summary: the cloud does not let {client} in
  fix: >-
    Give its ServiceAccount an identity in the cloud that trusts it (namespace and name) and may do what the message
    names
  steps:
    restart: >-
      Then replace the pods: they are given it when they are created
  risk: "allow it no more than it needs: what the role of the nodes may do, all their pods may"
wrong-key:
  meaning: its data was encrypted with a different key
  advice: >-
    Give it the key back with which the data was encrypted: from an earlier version or a backup of its Secret, or from
    the file on its volume that the message names. A new key makes all that was encrypted with the old one, such as
    stored credentials, unreadable for good
other-address:
  meaning: it is called by a different address or scheme than it is configured for
  advice: >-
    Configure the address by which its clients call it, and let the proxy in front of it pass on X-Forwarded-Proto and
    X-Forwarded-Host
unknown-host:
  meaning: it rejects requests for a host name that is not allowed
  advice: >-
    Add the name that its clients use to those that it answers to. The kubelet asks by the address of the pod: give its
    probes a Host header
plugin:
  meaning: a plugin is missing or incompatible
  advice: Use an image that has the plugin, in a version that fits
license:
  meaning: its license is not valid
  advice: Renew the license, or correct the Secret or file in which the application looks for it
gpu:
  meaning: no usable GPU, or too little GPU memory
  advice: Check that it requests a GPU, and that its memory and the driver of the node suffice (nvidia-smi)
no-slots:
  meaning: no worker has free slots for its jobs
  advice: >-
    Look whether its workers run and are registered. Then give it more or larger ones, or let its jobs ask for less
program:
  meaning: the program has a bug, or was built or packaged incorrectly
  advice: Go back to the image that ran before, until its developers have corrected this
wrong-file-system:
  meaning: the file system of its volume lacks what it needs, such as links or locks
  advice: >-
    Keep this data on a block volume
no-such-path:
  meaning: the requested path is not found on a server
  advice: Ask for a path that the server has, or let the proxy in front of it cut off or add what differs
not-applied:
  meaning: the declared configuration cannot be applied
  advice: Correct what the message names where it is declared, and apply it again
harmless:
  meaning: the message is harmless
