software: etcd
servers: [etcd]
phrases:
- kind: no-leader
  pattern: 'etcdserver: (?:no leader|request timed out, possibly due to)|raft: .* lost leader'
  examples: 'etcdserver: no leader'
- kind: full
  pattern: 'mvcc: database space exceeded'
  meaning: 'etcd takes no more writes, as its database has reached its quota'
  advice: 'Save a snapshot first. Then compact the history, defragment one member after the other, and disarm the alarm (etcdctl compact, defrag, alarm disarm). See what fills it; --quota-backend-bytes may be at most 8 GiB'
  risk: 'a member does not answer while it is defragmented; a restart does not help'
  examples: 'etcdserver: mvcc: database space exceeded'
- kind: not-a-member
  pattern: 'has already been bootstrapped'
  meaning: 'the others know this member, but it starts without its data: its volume is new, empty or only an emptyDir'
  advice: 'Keep its data on a claim, or this happens with each new pod'
  steps:
    rebuild: 'While the others have a majority: remove it (etcdctl member remove with its ID), add it again (member add), and let it start with ETCD_INITIAL_CLUSTER_STATE=existing'
  risk: 'do not start all members anew to get rid of this: the data of the others is the only one'
  examples: 'discovery failed: member 8e9e05c52164694d has already been bootstrapped'
- kind: not-a-member
  pattern: 'the member has been permanently removed from the cluster'
  meaning: 'this member was removed from the cluster, and starts with the data that it had before'
  advice: 'Find out whether it was removed on purpose (etcdctl member list)'
  steps:
    rebuild: 'While the others have a majority: add it again (etcdctl member add), empty the data directory of this member only (or delete its claim and pod), and let it start with ETCD_INITIAL_CLUSTER_STATE=existing'
  risk: 'never remove the data of a second member as well'
  examples: 'E | etcdserver: the member has been permanently removed from the cluster'
- kind: not-a-member
  pattern: 'member count is unequal|failed to find local etcd member|unmatched member while checking PeerURLs'
  examples: ['error validating peerURLs: member count is unequal']
- kind: not-a-member
  pattern: 'request cluster ID mismatch'
  examples: ['request sent was ignored by remote peer due to cluster ID mismatch; request cluster ID mismatch']
- kind: old-data
  pattern: 'cluster cannot be downgraded'
  examples: 'cluster cannot be downgraded (current version: 3.4.3 is lower than determined cluster version: 3.5)'
- kind: corrupt
  pattern: 'walpb: crc mismatch|failed to find database snapshot file|failed to recover v3 backend from snapshot|wal: max entry size limit exceeded'
  examples: 'failed to recover v3 backend from snapshot'
- kind: login-denied
  pattern: 'authentication failed, invalid user ID or password'
  examples: 'etcdserver: authentication failed, invalid user ID or password'
- kind: clock
  pattern: 'prober found high clock drift|the clock difference against peer \S+ is too high'
  examples: 'the clock difference against peer 91bc3c398fb3c146 is too high [4.2s > 1s]'
- kind: corrupt
  pattern: 'panic: (?:freepages|page \d+ already freed|invalid freelist page|assertion failed: Page)'
  examples: 'panic: freepages: failed to get all reachable pages (page 37: multiple references)'
- kind: slow-disk
  pattern: 'slow fdatasync|likely overloaded from slow disk|leader is overloaded likely from slow disk'
  examples: ['slow fdatasync', 'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk']
- kind: slow-disk
  pattern: 'apply request took too long'
  routine: true
  examples: 'apply request took too long'
- kind: invalid-setting
  pattern: 'error verifying flags'
  examples: 'etcdmain: error verifying flags, --election-timeout[1000ms] should be at least as 5 times as --heartbeat-interval[5000ms]'
- kind: full
  pattern: 'alarm:? ?NOSPACE|alarm raised.*NOSPACE'
  examples: 'alarm:NOSPACE'
- kind: invalid-setting
  pattern: 'URL IP and DNS lookup mismatch|--initial-cluster (?:has|must include|must) '
  examples: 'error setting up initial cluster: --initial-cluster has etcd-0=http://10.0.0.1:2380 but missing from --initial-advertise-peer-urls'
- kind: invalid-setting
  pattern: 'error verifying flags'
  examples: 'etcdmain: error verifying flags, --election-timeout[1000ms] should be at least as 5 times as --heartbeat-interval[5000ms]'
- kind: full
  pattern: 'alarm (?:raised|NOSPACE)|"alarm":"NOSPACE"|NOSPACE alarm'
  over: 'alarm disarmed|disarm'
  meaning: 'its database has reached its quota, so it takes no writes'
  advice: 'Compact its history and defragment each member, one after the other. Then raise the quota if it is too small, and disarm the alarm (etcdctl alarm disarm)'
  risk: 'a member does not answer while it is defragmented; a restart does not clear the alarm'
  examples: 'alarm raised: NOSPACE'
- kind: not-a-member
  pattern: "bad member ID arg|Member ID wasn't properly stored"
  meaning: 'the file in which its start script keeps the ID of this member is empty, as after a hard stop of its node'
  advice: 'While the other members have a majority: take its ID from etcdctl member list, and write it into the file member_id in its data'
  steps:
    rebuild: 'Or remove this member (etcdctl member remove), delete only its own claim and pod, and let it join again with ETCD_INITIAL_CLUSTER_STATE=existing'
  risk: 'never do so with several members at once, or while the others have no majority'
  examples: ['Error: bad member ID arg (strconv.ParseUint: parsing "": invalid syntax), expecting ID in Hex', "Member ID wasn't properly stored, the member will try to join the cluster by it's own"]
- kind: tls-mismatch
  pattern: 'rejected connection .*first record does not look like a TLS handshake'
  meaning: 'a client or member calls it without TLS, which it demands'
  advice: 'The line has the address of the client (kubectl get pods -A -o wide). Let it call https:// and give it the certificates; the same holds for probes and for scrapers of metrics'
  examples: 'I | embed: rejected connection from "10.244.1.7:36964" (error "tls: first record does not look like a TLS handshake", ServerName "")'
- kind: certificate
  pattern: 'rejected connection .*remote error: tls: (?:bad certificate|unknown certificate)'
  meaning: 'a client or member does not trust its certificate'
  advice: 'The line has the address of the client (kubectl get pods -A -o wide). Give it the authority that signed the certificate of etcd, and call etcd by a name or address that is in the certificate'
  examples: 'I | embed: rejected connection from "10.244.1.7:36966" (error "remote error: tls: bad certificate", ServerName "")'
- kind: harmless
  pattern: 'rejected connection .*"?error"?[ :]+"?EOF'
  examples: 'rejected connection from "10.0.0.9:51924" (error "EOF", ServerName "")'
- kind: no-leader
  pattern: 're-configuration failed due to not enough started members'
  meaning: 'a member was added that has not started yet, so no further change is allowed'
  advice: 'Start that member first, or remove it again (etcdctl member list, member remove): it counts for the majority'
  examples: 'etcdserver: re-configuration failed due to not enough started members'
- kind: too-large
  pattern: 'etcdserver: request is too large'
  meaning: 'an object is larger than etcd takes (1.5 MB)'
  advice: 'Make it smaller: split a large ConfigMap or Secret, or keep the data on a volume. If it is a Helm release, leave large files out of the chart (.helmignore)'
  examples: 'etcdserver: request is too large'
- kind: harmless
  pattern: 'etcdserver: mvcc: required revision has been compacted|etcdserver: leader changed'
  meaning: 'etcd has tidied its history or changed its leader, and the client asks again'
  examples: ['etcdserver: mvcc: required revision has been compacted', 'etcdserver: leader changed']
- kind: invalid-setting
  pattern: 'couldn''t find local name "{value}" in the initial cluster configuration'
  meaning: 'the name of this member ({value}) is not in its list of first members'
  advice: 'Let --name and an entry of --initial-cluster be the same, such as the name of the pod. "default" means that no name was given'
  examples: "couldn't find local name \"default\" in the initial cluster configuration"
- kind: no-leader
  pattern: 'could not retrieve cluster information from the given URLs'
  meaning: 'it is to join a cluster, and reaches no member of it'
  advice: 'See whether the members in --initial-cluster run, and whether port 2380 is open. For the first start of a new cluster --initial-cluster-state has to be new'
  risk: 'with "new" beside a cluster that exists it would found a second one'
  examples: 'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs'
- kind: certificate
  pattern: 'tls: \\?"(?P<name>[\w.:-]+)\\?" does not match any of DNSNames'
  meaning: 'the certificate of another member does not have the name or address from which it comes ({name})'
  advice: 'Create the certificates of the members with all their names (*.SERVICE.NAMESPACE.svc and the pods) and addresses, and see whether the address leads back to the name in the DNS'
  examples: 'rejected connection from "10.0.0.9:51924" (error "tls: \"10.0.0.9\" does not match any of DNSNames [\"etcd-0\"]", ServerName "")'
- kind: corrupt
  pattern: 'expected sha256 .{1,200}, got'
  meaning: 'the file is no whole snapshot of etcd, or was copied from the folder of its data'
  advice: 'Take the snapshot again if it can be, and check it (etcdutl snapshot status). For a copy of member/snap/db restore with --skip-hash-check'
  examples: 'expected sha256 [12 7], got [99 1]'
- kind: not-empty
  pattern: 'data-dir "?{file}"? not empty or could not be read'
  meaning: 'the folder into which the snapshot is to be restored has data ({file})'
  advice: 'Restore into a new folder (--data-dir), and let etcd use that'
  risk: 'keep the old folder until the cluster runs'
  examples: 'Error: data-dir "/var/lib/etcd" not empty or could not be read'
- kind: no-leader
  pattern: 'failed to publish local member to cluster through raft'
  over: 'published local member|ready to serve client requests'
  meaning: 'etcd has no leader: more than half of its members must run and reach each other'
  advice: 'See which members are missing (etcdctl endpoint status --cluster), and look at their pods and logs first'
  risk: 'add or remove no member, and delete no claim, before there is a leader'
  examples: 'failed to publish local member to cluster through raft'
- kind: no-leader
  pattern: 'etcdserver: unhealthy cluster'
  meaning: 'etcd takes no change of its members now: one of them is away, or came back less than five seconds ago'
  advice: 'Try again after ten seconds. If it stays so, see which members are missing (etcdctl endpoint status --cluster), and look at their pods and logs first'
  risk: 'delete no claim before there is a leader'
  examples: 'Error: etcdserver: unhealthy cluster'
- kind: locked
  pattern: 'fileutil: file already locked'
  meaning: 'another etcd uses the same data'
  advice: 'Look for a second pod or process with this folder or claim: an old one may still be ending'
  risk: 'delete no lock file'
  examples: 'cannot open the WAL: fileutil: file already locked'
- kind: harmless
  pattern: 'rafthttp.{0,40}failed to find (?:member|remote peer) \w+ in cluster|failed to read \w+ on stream .{1,20} \(context canceled\)'
  meaning: 'another member has called it before it knew the list of members, or while it stopped, as always'
  examples: ['2026-12-24 20:37:21.133483 E | rafthttp: failed to find member 11bff47b8baf3ee9 in cluster c14c235c147937a']
- kind: refused
  pattern: 'health check for peer \w+ could not connect: dial tcp {host}:{port}|failed to dial \w+ on stream|prober detected unhealthy status'
  over: 'established (?:a |the )?TCP streaming connection|peer \w+ became active'
  meaning: 'it does not reach another member of its etcd cluster'
  advice: 'See which members are there (etcdctl endpoint status --cluster), and look at the pods and logs of the others. It goes on while more than half of them do, so bring this one back soon'
  risk: 'remove no member before it is clear that its data is lost'
  examples: ['W | rafthttp: health check for peer 2daa54f17ef01167 could not connect: dial tcp 10.0.0.9:2380: connect: connection refused', 'E | rafthttp: failed to dial b71f75320dc06a6c on stream MsgApp v2 (EOF)', '"msg":"prober detected unhealthy status"']
- kind: corrupt
  pattern: 'cannot open database at {file} \(invalid database\)|panic: invalid (?:database|page type)'
  meaning: 'its database file is damaged'
  advice: 'If it is the only one, restore a snapshot (etcdutl snapshot restore)'
  steps:
    rebuild: 'While the others have a majority: remove this member (etcdctl member remove), delete only its own data, add it again (etcdctl member add), and let it copy theirs'
  risk: 'copy the volume first, if no other member and no snapshot has the data'
  examples: 'panic: cannot open database at /var/lib/etcd/member/snap/db (invalid database)'
- kind: no-leader
  pattern: 'is unhealthy: failed to commit proposal'
  meaning: 'etcd has no leader, or does not get its work done: more than half of its members must run and reach each other'
  advice: 'See which members are there (etcdctl endpoint status --cluster), and look at their pods and logs first'
  risk: 'do not found the cluster anew from one member while others may still have newer data'
  examples: 'http://10.0.0.9:2379 is unhealthy: failed to commit proposal: context deadline exceeded'
