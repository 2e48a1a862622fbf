software: ClickHouse
servers: [clickhouse, clickhouse-server]
phrases:
- kind: login-denied
  pattern: '{user}: Authentication failed: password is incorrect,? or there is no user with such name'
  examples: 'Code: 516. DB::Exception: app: Authentication failed: password is incorrect, or there is no user with such name. (AUTHENTICATION_FAILED)'
- kind: refused
  pattern: 'Connection refused \({host}:{port}\)'
  examples: 'Code: 210. DB::NetException: Connection refused (events:9000). (NETWORK_ERROR)'
- kind: unresolved
  pattern: 'Not found address of host: {host}|Cannot resolve any of provided ZooKeeper hosts due to DNS error'
  examples: 'Code: 198. DB::Exception: Not found address of host: events. (DNS_ERROR)'
- kind: too-many-connections
  pattern: 'Too many simultaneous queries'
  examples: 'Code: 202. DB::Exception: Too many simultaneous queries. Maximum: 100. (TOO_MANY_SIMULTANEOUS_QUERIES)'
- kind: read-only
  pattern: 'Table is in readonly mode'
  examples: 'Code: 242. DB::Exception: Table is in readonly mode: replica_path=/clickhouse/x. (TABLE_IS_READ_ONLY)'
- kind: missing-data
  pattern: "Database `?{name}`? (?:doesn't|does not) exist"
  examples: "Code: 81. DB::Exception: Database shop does not exist. (UNKNOWN_DATABASE)"
- kind: locked
  pattern: 'Cannot lock file {file}\. Another server instance in same directory is already running'
  examples: 'Code: 76. DB::Exception: Cannot lock file /var/lib/clickhouse/status. Another server instance in same directory is already running.'
- kind: out-of-memory
  pattern: 'Memory limit \((?:total|for query)\) exceeded'
  examples: 'Code: 241. DB::Exception: Memory limit (total) exceeded: would use 3.60 GiB'
- kind: not-permitted
  pattern: 'Effective user of the process \([^)]*\) does not match the owner of the data'
  examples: 'Effective user of the process (clickhouse) does not match the owner of the data (root).'
- kind: harmless
  pattern: 'Listen \[::1?\]:\d+ failed.*your host has disabled IPv6'
  examples: 'Listen [::]:8123 failed: Poco::Exception. Code: 1000, e.code() = 0, DNS error: EAI: -9. If it is an IPv6 or IPv4 address and your host has disabled IPv6 or IPv4, then consider to specify not disabled IPv4 or IPv6 address to listen in <listen_host>'
- kind: full
  pattern: 'Too many parts \(\d+'
  meaning: 'rows come in with too many small inserts, so that it cannot merge them in time'
  advice: 'Insert fewer and larger blocks (some thousand rows, or async_insert=1), and partition by month rather than by day or id. Raising parts_to_throw_insert only postpones it'
  examples: "Code: 252. DB::Exception: Too many parts (300 with average size of 1.50 MiB) in table 'shop.events'. Merges are processing significantly slower than inserts."
- kind: disk-full
  pattern: 'Cannot reserve [\d.]+ \w+, not enough space'
  examples: 'Code: 243. DB::Exception: Cannot reserve 1.00 MiB, not enough space. (NOT_ENOUGH_SPACE)'
- kind: not-a-member
  pattern: 'Replica {file} already exists'
  meaning: 'the keeper still knows a replica of this name'
  advice: 'If the old replica is gone for good, remove it from the keeper on another one (SYSTEM DROP REPLICA), and create the table again. Else two servers have the same macro {replica}: give each its own'
  examples: 'Code: 253. DB::Exception: Replica /clickhouse/tables/01/events/replicas/r1 already exists. (REPLICA_ALREADY_EXISTS)'
- kind: left-behind
  pattern: "local set of parts of table {name} doesn't look like the set of parts in ZooKeeper"
  meaning: 'the data of this replica and what the keeper knows of it differ too much, so it does not load the table'
  advice: 'Make sure that another replica has the data'
  steps:
    rebuild: 'Then let this one take over what the keeper says: create the file flags/force_restore_data in its data directory, and start it again'
  examples: "DB::Exception: The local set of parts of table shop.events doesn't look like the set of parts in ZooKeeper: 65.88 million rows of 85.04 million total rows in filesystem are suspicious."
- kind: corrupt
  pattern: 'Suspiciously (?:many|big size) \(.{1,60}\) (?:of all )?broken parts to remove'
  examples: 'Code: 231. DB::Exception: Suspiciously many (171 parts, 0.00 B in total) broken parts to remove while maximum allowed broken parts count is 100.'
- kind: missing-setting
  pattern: "No macro '{variable}' in config"
  meaning: 'the macro of its shard or replica is not set ({variable})'
  advice: 'Set <macros> with shard and replica in the configuration of each server; an operator does so for each pod'
  examples: "Code: 62. DB::Exception: No macro 'replica' in config while processing substitutions in '/clickhouse/tables/{shard}/x'"
- kind: harmless
  pattern: 'get_mempolicy: Operation not permitted'
  examples: 'get_mempolicy: Operation not permitted'
- kind: unresolved
  pattern: 'Host not found: {host}'
  examples: 'ClickhouseWriterError: [210] Host not found: events-0.events-headless.shop.svc.cluster.local (events-0.events-headless.shop.svc.cluster.local:9000)'
- kind: refused
  pattern: 'All connection tries failed while connecting to ZooKeeper'
  meaning: 'ClickHouse reaches none of its keepers (ZooKeeper)'
  advice: 'Look whether the pods of the keeper run and have a majority, and compare <zookeeper> in its configuration with their Service. Replicated tables are read-only until then'
  examples: 'Code: 999. Coordination::Exception: All connection tries failed while connecting to ZooKeeper. nodes: 10.0.0.1:2181'
- kind: missing-setting
  pattern: "There is no Zookeeper configuration in server config|Can't create replicated table without ZooKeeper"
  meaning: 'replicated tables need a keeper (ZooKeeper), and none is configured'
  advice: 'Set <zookeeper> in its configuration to ClickHouse Keeper or ZooKeeper; with the operator spec.configuration.zookeeper'
  examples: 'Code: 225. DB::Exception: There is no Zookeeper configuration in server config. (NO_ZOOKEEPER)'
- kind: missing-data
  pattern: 'Table {name} (?:does not|doesn''t) exist\. \(UNKNOWN_TABLE\)'
  examples: 'Code: 60. DB::Exception: Table shop.events does not exist. (UNKNOWN_TABLE)'
- kind: unfinished
  pattern: 'is executing longer than distributed_ddl_task_timeout|There are \d+ unfinished hosts'
  meaning: 'a change of tables with ON CLUSTER waits for a server that does not run it'
  advice: 'See system.distributed_ddl_queue for the hosts that are missing: a pod that does not run, or a host whose name in system.clusters is not the one that it knows of itself. It goes on in the background'
  examples: 'Code: 159. DB::Exception: Watching task /clickhouse/task_queue/ddl/query-0000000012 is executing longer than distributed_ddl_task_timeout (=180) seconds. There are 1 unfinished hosts (0 of them are currently active)'
- kind: missing-setting
  pattern: 'Requested cluster ''{name}'' not found'
  meaning: 'no cluster of this name is configured ({name})'
  advice: 'SELECT cluster FROM system.clusters lists the names: use one of them in ON CLUSTER or the engine Distributed, or add it to remote_servers'
  examples: "Code: 170. DB::Exception: Requested cluster 'events' not found. (BAD_GET)"
- kind: no-leader
  pattern: 'Coordination::Exception.{0,40}(?:Session expired|Connection loss|Operation timeout)|ZooKeeper session has (?:been )?expired|Keeper(?:Exception)?: (?:Session expired|Connection loss)'
  routine: true
  meaning: 'the connection to its keepers (ZooKeeper) was lost'
  advice: 'It connects again by itself. If it goes on: look whether a majority of the keepers runs, and whether their disk and memory suffice'
  examples: 'Code: 999. Coordination::Exception: Session expired (Session expired). (KEEPER_EXCEPTION)'
- kind: missing-data
  pattern: 'No active replica has part {name}'
  meaning: 'a part of a table is on no replica that runs ({name})'
  advice: 'Bring the replica back that had it. Only if it is gone for good, and the rows may be missing: look at system.replication_queue, and restart the replica (SYSTEM RESTART REPLICA)'
  examples: 'Code: 234. DB::Exception: No active replica has part all_0_0_0 or covering part. (NO_REPLICA_HAS_PART)'
- kind: migration
  pattern: 'Table columns structure in ZooKeeper is different from local'
  meaning: 'the table is created with other columns than its other replicas have'
  advice: 'Create it with the same columns as on another replica (SHOW CREATE TABLE there). If it is meant to be another table, give it another path in the keeper'
  examples: 'Code: 122. DB::Exception: Table columns structure in ZooKeeper is different from local table structure.'
- kind: migration
  pattern: 'Table {name} already exists\.'
  meaning: 'it wants to create a table that is there ({name}): an earlier run of the migration was interrupted'
  advice: 'Use CREATE TABLE IF NOT EXISTS, and compare the columns'
  examples: 'Code: 57. DB::Exception: Table shop.events already exists. (TABLE_ALREADY_EXISTS)'
- kind: read-only
  pattern: 'Cannot execute query in readonly mode'
  meaning: 'the profile of its user only allows it to read (readonly = 1)'
  advice: 'Give the application a user with the profile default. Drivers that set options of their own need readonly = 2'
  examples: 'Code: 164. DB::Exception: reports: Cannot execute query in readonly mode. (READONLY)'
- kind: no-room
  pattern: 'Cannot schedule a task: (?:no free thread|failed to start the thread)'
  meaning: 'it gets no further thread: its own limit or that of processes for a pod is reached'
  advice: 'Look for too many queries at once (system.processes), and raise max_thread_pool_size, or podPidsLimit of the kubelet'
  examples: 'Code: 439. DB::Exception: Cannot schedule a task: no free thread (timeout=0) (threads=10000, jobs=10000). (CANNOT_SCHEDULE_TASK)'
- kind: refused
  pattern: 'All connection tries failed\. Log:'
  meaning: 'it reaches none of the other servers of the cluster'
  advice: 'The lines below it name each server with its error. The names in remote_servers have to resolve, and port 9000 to be open between the pods'
  examples: 'Code: 279. DB::NetException: All connection tries failed. Log:'
- kind: harmless
  pattern: 'Linux transparent hugepages are set to|Delay accounting is not enabled|has no CAP_(?:IPC_LOCK|SYS_NICE|NET_ADMIN) capability|Integrity check of the executable skipped|Cannot set max size of core file|not using a fast clock source|preprocessed_configs/\S+: Access to file denied'
  examples: ['Linux transparent hugepages are set to "always". Check /sys/kernel/mm/transparent_hugepage/enabled', 'It looks like the process has no CAP_IPC_LOCK capability, binary mlock will be disabled.', 'Integrity check of the executable skipped because the reference checksum could not be read.']
- kind: not-a-member
  pattern: 'Replica \S.{0,300}? appears to be already active \(host: {host}'
  over: 'Became leader|Replica started'
  meaning: 'the keeper still has a session of this replica: mostly of this server before its restart, else of a second one with the same macro {replica}'
  advice: 'It passes within a minute, when that session has expired. If it stays so: compare the host in the message with this pod, and give each server its own {replica} and {shard}'
  examples: "Couldn't start replication: Replica /clickhouse/tables/0/shop/events/replicas/r1 appears to be already active (host: events-0.events, port: 9009). If you're sure it's not, try again in a minute or remove znode"
