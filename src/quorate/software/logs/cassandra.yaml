software: Cassandra
servers: [cassandra, scylla]
phrases:
- kind: fixed-layout
  pattern: 'Cannot change the number of tokens from {expected} to (?P<value>\d+)'
  examples: 'org.apache.cassandra.exceptions.ConfigurationException: Cannot change the number of tokens from 256 to 16'
- kind: login-denied
  pattern: 'Provided username {user} and/or password are incorrect|Bad credentials'
  examples: 'AuthenticationFailed: Provided username app and/or password are incorrect'
- kind: refused
  pattern: 'NoHostAvailable|AllNodesFailedException|Could not reach any contact point'
  examples: 'cassandra.cluster.NoHostAvailable: (''Unable to connect to any servers'', {})'
- kind: no-leader
  pattern: 'Unable to gossip with any (?:seeds|peers)|Cannot achieve consistency level|Not enough replicas available for query'
  examples: 'java.lang.RuntimeException: Unable to gossip with any seeds'
- kind: other-cluster
  pattern: 'Saved cluster name .{1,60} != configured name'
  examples: 'Saved cluster name Test Cluster != configured name orders'
- kind: old-data
  pattern: 'Detected unreadable sstables|Fatal exception during initialization.*incompatible'
  examples: 'Detected unreadable sstables /var/lib/cassandra/data/x, please check NEWS.txt and ensure that you have upgraded through all required intermediate versions'
- kind: not-a-member
  meaning: 'the address of a dead member is still registered in the ring'
  advice: 'Let it take the place of the dead member: start it once with -Dcassandra.replace_address_first_boot=<that address>. Or remove the dead member first (nodetool removenode with its host id)'
  risk: 'make sure that the member with this address is really gone'
  pattern: 'A node with address \S+ already exists, cancelling join'
  examples: 'java.lang.RuntimeException: A node with address /10.244.1.7:7000 already exists, cancelling join. Use cassandra.replace_address if you want to replace this node.'
- kind: corrupt
  pattern: 'CommitLogReplayException|CorruptSSTableException'
  examples: 'org.apache.cassandra.db.commitlog.CommitLogReplayer$CommitLogReplayException: Could not read commit log descriptor in file'
- kind: missing-data
  pattern: "Keyspace '?{name}'? does not exist"
  examples: "InvalidRequest: Keyspace 'shop' does not exist"
- kind: not-permitted
  pattern: 'Insufficient permissions on directory {file}'
  examples: 'Insufficient permissions on directory /var/lib/cassandra/data'
- kind: invalid-setting
  pattern: "Cannot start node if snitch's (?:data center|rack)"
  meaning: 'its data was written under another name of the data center or rack than the one that it gets now'
  advice: 'If the new name is a mistake, set the old one again'
  steps:
    rebuild: 'If the old one was (such as a variable that was not replaced), a node without data that is needed can begin again with an empty volume; any other has to leave the ring first (nodetool decommission)'
  risk: 'cassandra.ignore_dc=true lets it start, but its replicas are then placed otherwise'
  examples: "Cannot start node if snitch's data center (dc2) differs from previous data center (dc1)."
- kind: not-a-member
  pattern: 'Bootstrap Token collision|Other bootstrapping/leaving/moving nodes detected|This node was decommissioned and will not rejoin'
  examples: ['java.lang.RuntimeException: Bootstrap Token collision between /10.0.0.1 and /10.0.0.2', 'This node was decommissioned and will not rejoin the ring']
- kind: unresolved
  pattern: 'Seed provider couldn''t lookup host {host}'
  examples: 'Seed provider couldn''t lookup host cassandra-0.cassandra'
- kind: no-leader
  pattern: 'A node required to move the data consistently is down \(/?{host}\)'
  meaning: 'another member of the ring is down, or gone for good, whose data it needs to join'
  advice: 'See in nodetool status, on a member that runs, which one has this address. If its pod exists, bring it back. If it is gone for good, remove it from the ring first (nodetool removenode with its host id)'
  risk: 'consistent.rangemovement=false lets it join, but it may then lack writes'
  examples: 'java.lang.RuntimeException: A node required to move the data consistently is down (/10.4.3.44). If you wish to move the data from a potentially inconsistent replica, restart the node with -Dcassandra.consistent.rangemovement=false'
- kind: unresolved
  pattern: 'The seed provider lists no seeds'
  examples: 'org.apache.cassandra.exceptions.ConfigurationException: The seed provider lists no seeds.'
- kind: node-setup
  pattern: 'Could not setup Async I/O'
  meaning: 'the node allows fewer asynchronous requests to disks than Scylla needs'
  advice: 'Raise fs.aio-max-nr on the node (sysctl -w fs.aio-max-nr=1048576, and in /etc/sysctl.d), or give Scylla fewer CPUs (--smp)'
  examples: 'Could not setup Async I/O: Resource temporarily unavailable. The most common cause is not enough request capacity in /proc/sys/fs/aio-max-nr.'
- kind: unresolved
  pattern: "invalid value in 'seeds': '{host}'"
  examples: "init - Bad configuration: invalid value in 'seeds': 'ring-0.ring.shop.svc.cluster.local': std::system_error (error C-Ares:4, Not found)"
- kind: no-leader
  pattern: 'Operation timed out - received only \d+ responses|Coordinator node timed out waiting for replica nodes'
  routine: true
  meaning: 'the members that have the data do not answer in time: one is down, or all are busy'
  advice: 'See nodetool status and nodetool tpstats on a member: down members, long garbage collections or a slow disk. A query that reads a whole table is the other reason'
  examples: ['org.apache.cassandra.exceptions.WriteTimeoutException: Operation timed out - received only 0 responses.', "ReadTimeout: Error from server: code=1200 [Coordinator node timed out waiting for replica nodes' responses]"]
- kind: copy-failed
  pattern: 'Unable to find sufficient sources for streaming range.{0,120}in keyspace {name}'
  meaning: 'a part of the data is only on members that are down, or not at all in that data center, of its keyspace ({name})'
  advice: 'Bring those members back. If the keyspace has a single copy or none in this data center: raise its replication first (ALTER KEYSPACE, then nodetool repair), also for system_auth, system_distributed and system_traces'
  examples: 'java.lang.IllegalStateException: Unable to find sufficient sources for streaming range (1,2] in keyspace system_distributed with RF=1'
- kind: copy-failed
  pattern: 'Error during boo?t?strap: Stream failed|StreamException: Stream failed'
  meaning: 'the new member could not copy its share of the data'
  advice: 'Look in the logs of the other members at the same time: one was restarted, or a disk is full. nodetool bootstrap resume goes on with what is missing'
  examples: ['java.lang.RuntimeException: Error during boostrap: Stream failed', 'org.apache.cassandra.streaming.StreamException: Stream failed']
- kind: not-a-member
  pattern: 'Cannot replace_address .{1,60} because it doesn''t exist in gossip'
  meaning: 'the member whose place it should take is not known to the ring: wrong address, or it was removed already'
  advice: 'Compare the address with nodetool status on a member that runs, and take the option away if the old member is no longer there'
  examples: "Cannot replace_address /10.0.0.1 because it doesn't exist in gossip"
- kind: no-leader
  pattern: 'Unable to contact any seeds'
  meaning: 'it reaches none of the members that it should ask for the ring (seeds)'
  advice: 'Look whether the first pods run, and whether port 7000 (7001 with TLS) is open between them. The names of the seeds need a headless Service with publishNotReadyAddresses: true'
  examples: 'java.lang.RuntimeException: Unable to contact any seeds!'
- kind: invalid-setting
  pattern: 'Invalid yaml\. Please remove properties \[{variable}'
  meaning: 'this version does not know a setting of its cassandra.yaml ({variable})'
  advice: 'Remove it: Cassandra 4 has no start_rpc and Thrift, and 4.1 has other names with units for many settings. Take the cassandra.yaml of the new version as the start'
  examples: 'Invalid yaml. Please remove properties [start_rpc] from your cassandra.yaml'
- kind: too-large
  pattern: 'Scanned over \d+ tombstones|TombstoneOverwhelmingException'
  meaning: 'a query has to read more deleted rows than it may, and is ended'
  advice: 'Do not use a table as a queue. Let clients ask for less at once; repair the table, so that deleted rows can be dropped after gc_grace_seconds (nodetool repair, then compact)'
  risk: 'gc_grace_seconds shorter than the time between repairs brings deleted rows back'
  examples: 'Scanned over 100001 tombstones during query ''SELECT * FROM shop.jobs'' (last scanned row token was 42); query aborted'
- kind: migration
  pattern: 'Column family ID mismatch|Schema version mismatch detected'
  meaning: 'the members disagree about the schema, mostly as two clients created the same table at once'
  advice: 'Let one process alone change the schema. See nodetool describecluster'
  steps:
    restart-server: 'Restart the members with the minority version one by one'
  examples: 'org.apache.cassandra.exceptions.ConfigurationException: Column family ID mismatch (found 1a2b; expected 3c4d)'
- kind: no-room
  pattern: 'insufficient physical memory: needed (?P<value>\d+) available {expected}'
  meaning: 'it is told to use more memory than its container has left'
  advice: 'Let --memory be at least 10 % below the memory limit of the container, or raise that limit (Scylla and Redpanda alike)'
  examples: 'Could not initialize seastar: std::runtime_error (insufficient physical memory: needed 8589934592 available 4294967296)'
- kind: harmless
  pattern: 'Unable to lock JVM memory|jemalloc shared library could not be preloaded|running in degraded mode|Maximum number of memory map areas per process|exceeding specified threshold of|Not marking nodes down due to local pause|perf_event based stall detector'
  examples: ['Unable to lock JVM memory (ENOMEM). This can result in part of the JVM being swapped out, especially with mmapped I/O enabled.', 'Cassandra server running in degraded mode. Is swap disabled? : false,  Address space adequate? : true']
- kind: missing-file
  pattern: 'ConfigurationException\)?:? (?:encountered during startup: )?(?P<name>io\.k8s\.cassandra\.KubernetesSeedProvider)'
  meaning: 'cassandra.yaml names a class that finds the first members by the Kubernetes API ({name}), and the image does not have it or it fails'
  advice: 'Use org.apache.cassandra.locator.SimpleSeedProvider with the name of the first pod as seed (CASSANDRA_SEEDS: cassandra-0.cassandra.<namespace>.svc.cluster.local), or the image that belongs to the example'
  examples: 'org.apache.cassandra.exceptions.ConfigurationException: io.k8s.cassandra.KubernetesSeedProvider'
- kind: unfinished
  pattern: 'Cannot create Driver CQLSession as the driver socket has not been created'
  over: 'Starting listening for CQL clients|Startup complete'
  meaning: 'behind its management API Cassandra itself has not started yet, or does not get through its start'
  advice: 'Read the log of Cassandra, which another container of the pod prints: kubectl logs POD -c server-system-logger. It says whether it still joins the ring, or what stops it'
  examples: 'Cannot create Driver CQLSession as the driver socket has not been created. This should resolve once Cassandra has started and created the socket at /tmp/cassandra.sock'
