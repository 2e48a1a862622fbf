software: Redis
servers: [redis, valkey, keydb, dragonfly]
phrases:
- kind: refused
  pattern: 'not possible to connect to the redis server|RedisConnectionException: (?:No connection|It was not possible)'
  examples: 'StackExchange.Redis.RedisConnectionException: It was not possible to connect to the redis server(s). ConnectTimeout'
- kind: login-denied
  pattern: 'invalid username-password pair|ERR invalid password'
  examples: 'ReplyError: WRONGPASS invalid username-password pair or user is disabled.'
- kind: login-denied
  pattern: 'NOAUTH Authentication required|HELLO must be called with the client already authenticated'
  examples: 'redis.exceptions.AuthenticationError: NOAUTH Authentication required.'
- kind: login-denied
  pattern: 'called without any password configured for the default user|Client sent AUTH, but no password is set'
  meaning: 'the client sends a password, and the server has none'
  advice: 'Give the server the same password (requirepass), or leave it out in the client'
  examples: 'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?'
- kind: no-privilege
  pattern: 'NOPERM (?:this user has|User {user} has) no permissions'
  examples: "NOPERM User app has no permissions to run the 'set' command"
- kind: too-many-connections
  pattern: 'max number of clients reached'
  examples: 'ERR max number of clients reached'
- kind: full
  pattern: 'MISCONF (?:Redis|Valkey|Errors)'
  meaning: 'it cannot write its data to disk, and refuses writes until it can'
  risk: 'what was only in its memory is gone after a restart'
  examples: 'MISCONF Redis is configured to save RDB snapshots, but it''s currently unable to persist to disk.'
- kind: full
  pattern: "command not allowed when used memory > 'maxmemory'" # redis-py 5.2.1 cuts off the code OOM
  risk: 'what was only in its memory is gone after a restart. An eviction policy is for mere caches: it deletes queues and sessions, too'
  examples: ["OOM command not allowed when used memory > 'maxmemory'.", "command not allowed when used memory > 'maxmemory'."]
- kind: no-leader
  pattern: 'CLUSTERDOWN (?!Hash slot not served)|MASTERDOWN Link with MASTER is down|No master found for|All sentinels are unreachable'
  examples: ['CLUSTERDOWN The cluster is down', 'redis.sentinel.MasterNotFoundError: No master found for ''mymaster''']
- kind: refused
  pattern: 'LOADING (?:Redis|Valkey) is loading the dataset in memory'
  routine: true
  examples: 'LOADING Redis is loading the dataset in memory'
- kind: unresolved
  pattern: 'Error connecting to Redis on {host}:{port} \((?:SocketError|Socket::ResolutionError)\)'
  examples: 'Redis::CannotConnectError: Error connecting to Redis on cache:6379 (SocketError)'
- kind: refused
  pattern: 'Error connecting to Redis on {host}:{port}'
  examples: 'Redis::CannotConnectError: Error connecting to Redis on cache:6379 (Errno::ECONNREFUSED)'
- kind: refused
  pattern: 'RedisConnection(?:Failure)?Exception: Unable to connect to (?:Redis|\[?{host}[:/]{port})'
  examples: 'io.lettuce.core.RedisConnectionException: Unable to connect to cache:6379'
- kind: refused
  pattern: 'Error \d+ connecting to {host}:{port}\. Connection refused'
  examples: 'redis.exceptions.ConnectionError: Error 111 connecting to cache:6379. Connection refused.'
- kind: old-data
  pattern: "Can't handle RDB format version"
  meaning: 'its data was written by a newer Redis, or by another one of its kind, such as Valkey or KeyDB'
  advice: 'Go back to the image that wrote the data: Redis reads only files of its own version and older ones'
  examples: "# Can't handle RDB format version 12"
- kind: corrupt
  pattern: 'Short read or OOM loading DB|Wrong signature trying to load DB|Internal error in RDB reading'
  examples: 'Wrong signature trying to load DB from file'
- kind: not-permitted
  pattern: "(?:Can't open the append-only (?:file|dir {file})|Failed opening the (?:temp )?RDB file {name}).*Permission denied"
  examples: "Can't open the append-only file: Permission denied"
- kind: port-taken
  pattern: '(?:Could not create server TCP listening socket|Warning: Could not create server TCP listening socket) \S*?:{port}: bind: Address already in use'
  examples: '# Warning: Could not create server TCP listening socket *:6379: bind: Address already in use'
- kind: invalid-setting
  pattern: 'FATAL CONFIG FILE ERROR|Bad directive or wrong number of arguments'
  examples: '*** FATAL CONFIG FILE ERROR (Redis 7.2.4) ***'
- kind: not-empty
  pattern: '\[ERR\] Node {host}:{port} is not empty'
  meaning: 'this node already knows other nodes, or has keys, so no cluster can be founded with it'
  advice: 'If the cluster exists already, add this node to it (redis-cli --cluster add-node) instead of creating one. Only a node whose data nobody needs may be reset (CLUSTER RESET)'
  examples: '[ERR] Node 10.0.0.1:6379 is not empty. Either the node already knows other nodes (check with CLUSTER NODES) or contains some key in database 0.'
- kind: unresolved
  pattern: 'Failed to resolve hostname ''{host}''|Can''t resolve master hostname'
  examples: '# Failed to resolve hostname ''cache-node-0.cache-headless.shop.svc.cluster.local'''
- kind: no-leader
  pattern: 'Not all 16384 slots are covered|\+(?:tilt|odown) |Cluster state changed: fail|-failover-abort-(?:no-good-slave|not-elected)'
  examples: ['[ERR] Not all 16384 slots are covered by nodes.', '# Cluster state changed: fail']
- kind: corrupt
  pattern: 'corrupted cluster config file'
  examples: 'Unrecoverable error: corrupted cluster config file "nodes.conf".'
- kind: locked
  pattern: 'already used by a different Redis Cluster node'
  meaning: 'two nodes of the cluster use the same folder for nodes.conf'
  advice: 'Give each of them a claim of its own (volumeClaimTemplates), and see whether an earlier pod still runs'
  examples: 'Sorry, the cluster configuration file nodes.conf is already used by a different Redis Cluster node.'
- kind: full
  pattern: 'background save (?:error|terminated by signal)|Can.t save in background: fork: Cannot allocate memory'
  risk: 'what was only in its memory is gone after a restart'
  examples: '# Can''t save in background: fork: Cannot allocate memory'
- kind: tls-mismatch
  pattern: 'Protocol error, got "\\x15"|SSL_connect failed'
  examples: ['Error: Protocol error, got "\x15" as reply type byte', 'Could not connect to Redis at cache:6379: SSL_connect failed: wrong version number']
- kind: no-privilege
  pattern: 'NOPERM|has no permissions to (?:run the|access)'
  examples: 'ReplyError: NOPERM No permissions to access a key'
- kind: left-behind
  pattern: '(?:MASTER aborted replication with an error|Unable to AUTH to (?:MASTER|PRIMARY)|Error reply to PING from master): ''?-?{name}'
  over: 'sync: Finished with success|Successful partial resynchronization'
  meaning: 'its master refuses it'
  advice: 'Give the copy the password of its master (masterauth, masteruser)'
  examples: "MASTER aborted replication with an error: NOAUTH Authentication required."
- kind: full
  pattern: "Can't save in background: fork: Cannot allocate memory"
  over: 'Background saving terminated with success'
  meaning: 'it has no memory left to save its data, so it refuses writes'
  advice: 'Raise its memory limit well above maxmemory, or lower maxmemory: a save needs memory of its own'
  risk: 'a restart before a save succeeds loses what was written since the last one'
  examples: "Can't save in background: fork: Cannot allocate memory"
- kind: connection-gone
  pattern: 'ClientClosedError|redis: client is closed|Error: Connection is closed\.'
  examples: ['ClientClosedError: The client is closed', 'redis: client is closed', 'Error: Connection is closed.']
- kind: read-only-files
  pattern: '(?:Failed opening|Can''t open|Error (?:opening|writing)|Write error).{0,120}: Read-only file system'
  over: 'Background saving terminated with success'
  meaning: 'the volume of its data is mounted read-only, as after an error of its disk'
  advice: 'Look at the kernel messages of the node (dmesg) and at the storage behind the volume'
  steps:
    restart-pod: 'Once that is well, delete the pod: the volume is then checked and mounted again'
  risk: 'what was written since the last save is only in memory: while another member has it, begin with the replicas'
  examples: 'Failed opening the RDB file dump.rdb (in server root dir /data) for saving: Read-only file system'
- kind: not-permitted
  pattern: "Can't open or create append-only (?:dir|file) {file}.*Permission denied"
  examples: "Can't open or create append-only dir appendonlydir: Permission denied"
- kind: corrupt
  pattern: '(?:Bad file format|Unexpected end of file) reading the append only file'
  meaning: 'its append-only file is damaged, as after a hard stop or on a full disk'
  advice: 'Copy the folder of its data first, and see whether the volume is full. redis-check-aof --fix cuts the file at the damaged place, and needs the server to be down. Do not use valkey-check-aof --fix of version 9: it empties a good base file'
  steps:
    stop: 'Scale it to 0, repair the file in a pod that mounts the claim, and scale it up again'
    rebuild: 'Rather than repair the file, let this member copy the data again'
  risk: 'what was written after the damaged place is lost: see what it would cut before you let it'
  examples: 'Bad file format reading the append only file appendonly.aof.1.incr.aof: make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>'
- kind: invalid-setting
  pattern: "Can't resolve instance hostname"
  meaning: 'Sentinel takes an address for its master, and a name only if it is told to resolve names'
  advice: 'Write "sentinel resolve-hostnames yes" and "sentinel announce-hostnames yes" above the line "sentinel monitor" (from version 6.2). If they are there, see whether the name is that of a pod that is ready'
  examples: "Can't resolve instance hostname."
- kind: invalid-setting
  pattern: 'sentinel monitor \S+ +(?:\d{2,5} \d+\b|\d+'')'
  meaning: 'the line "sentinel monitor" names no address of a master: what writes this file, such as an init container, has found none'
  advice: 'Read the log of the init container that writes the configuration: it asks the members for their master, so they must run, be reached by their names, and take its password'
  examples: ">>> 'sentinel monitor shopmaster  6379 2'"
- kind: invalid-setting
  pattern: 'No such master with specified name'
  meaning: 'a line about a master stands above its "sentinel monitor" line, or has another name'
  advice: 'Put "sentinel monitor" first, and give all lines the same name of the master'
  examples: 'No such master with specified name.'
- kind: not-permitted
  pattern: 'Sentinel config file {file} is not writable|Sentinel was not able to save the new configuration on disk'
  meaning: 'Sentinel writes into its own configuration, and a mounted ConfigMap cannot be written'
  advice: 'Copy the file from the ConfigMap into an emptyDir in an init container, and start Sentinel with that copy'
  examples: 'Sentinel config file /etc/redis/sentinel.conf is not writable: Read-only file system. Exiting...'
- kind: no-leader
  pattern: 'cluster_state:fail\b'
  over: 'cluster_state:ok'
  meaning: 'the Redis cluster lacks a master for some of its slots: one is down, or members no longer know each other since a restart, by their new addresses or as nodes.conf was on no volume'
  advice: 'Compare CLUSTER NODES of several members with kubectl get pods -o wide. A member that knows only itself was started without its nodes.conf: switch persistence on, and introduce it again (CLUSTER MEET, then CLUSTER REPLICATE). If all pods have new addresses, introduce the others to one member by CLUSTER MEET. For the future let each announce its pod IP or name (cluster-announce-ip, cluster-announce-hostname)'
  risk: 'no CLUSTER RESET, and delete no nodes.conf: it says which member has which slots'
  examples: 'cluster_state:fail'
- kind: read-only
  pattern: "You can't write against a read only (?:replica|slave)"
  meaning: 'it writes to a copy: the Service that it calls sends to all members, not only to the master'
  advice: 'Let the client ask Sentinel for the master (port 26379), or call a Service that has only the master behind it: in most charts that ends in -master, for redis-ha it is the one of haproxy'
  risk: 'do not set replica-read-only to no: such writes are lost'
  examples: "READONLY You can't write against a read only replica."
- kind: invalid-setting
  pattern: '(?:^|\s|-)MOVED \d+ \S+:\d+'
  meaning: 'the server is a member of a Redis cluster, and its client does not know clusters'
  advice: 'Use the client for clusters of its library (RedisCluster, ClusterClient; redis-cli -c), or run Redis without cluster mode'
  examples: ['(error) MOVED 5798 10.0.0.12:6379', 'redis.exceptions.ResponseError: MOVED 866 10.0.0.5:6379']
- kind: login-denied
  pattern: 'DENIED (?:Redis|Valkey) is running in protected mode'
  meaning: 'Redis has no password, so it answers only its own pod'
  advice: 'Set a password (requirepass), and give it to the clients. Or set protected-mode no, if a NetworkPolicy keeps others out'
  examples: '-DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user.'
- kind: slow-disk
  pattern: 'Asynchronous AOF fsync is taking too long'
  examples: 'Asynchronous AOF fsync is taking too long (disk is busy?). Writing the AOF buffer without waiting for fsync to complete, this may slow down Redis.'
- kind: harmless
  pattern: 'WARNING:? (?:The TCP backlog setting|you have Transparent Huge Pages|overcommit_memory is set to 0|Memory overcommit must be enabled)|Failed to write PID file: |server TCP listening socket \S+ bind: (?:Cannot assign requested address|Address not available)'
  examples: ['WARNING overcommit_memory is set to 0! Background save may fail under low memory condition.', 'Failed to write PID file: Permission denied', 'Warning: Could not create server TCP listening socket ::1:6379: bind: Cannot assign requested address']
- kind: invalid-setting
  pattern: '>>> ''(?:slaveof|replicaof) +\d{2,5}'''
  meaning: 'the line that names its master has no address: what writes this file, such as an init container, has found no master'
  advice: 'Read the log of the init container that writes the configuration, and see whether the other members and Sentinel run and answer it'
  examples: ">>> 'replicaof  6379'"
- kind: invalid-setting
  pattern: '>>> ''[a-z-]+ [^'']*'''
  meaning: 'Redis does not understand a line of its configuration'
  advice: 'Correct that line in the ConfigMap or the values that make redis.conf. An option of a newer version is unknown to an older one'
  examples: ">>> 'maxmemory-policy sometimes'"
- kind: refused
  pattern: 'Error condition on socket for SYNC'
  over: 'sync: Finished with success|Successful partial resynchronization'
  meaning: 'this copy does not reach its master'
  advice: 'See whether the pod of the master runs and is ready. If it does, compare its address with the one to which this copy connects: after a failover or a new installation that may be an old one, and a restart of the copy helps. "No route to host" can also be a firewall between the nodes'
  risk: 'do not restart the master while the copies lack data'
  examples: 'Error condition on socket for SYNC: No route to host'
- kind: full
  pattern: 'closed (?:ASAP )?for overcoming of output buffer limits'
  meaning: 'a client or copy does not read as fast as Redis writes to it, so it was cut off'
  advice: 'If it is a copy (flags=S) that never finishes to copy: raise client-output-buffer-limit replica, and repl-backlog-size. If it is a subscriber, let it work faster'
  examples: 'Client id=5 addr=10.0.0.5:41234 laddr=10.0.0.9:6379 flags=S scheduled to be closed ASAP for overcoming of output buffer limits.'
- kind: read-only
  pattern: 'NOREPLICAS Not enough good (?:replicas|slaves)'
  meaning: 'the master takes no writes while fewer copies follow it than min-replicas-to-write asks for'
  advice: 'Bring the copies back: their own log says why they do not follow'
  risk: 'with min-replicas-to-write 0 a failover can lose writes'
  examples: 'NOREPLICAS Not enough good replicas to write.'
- kind: plugin
  pattern: 'ERR unknown command [''`](?P<name>(?:JSON|FT|TS|BF|CF|CMS|TOPK|GRAPH|TDIGEST)\.\w+)'
  meaning: 'the command ({name}) belongs to a module that this Redis does not have'
  advice: 'Use an image with the modules (redis/redis-stack-server, or redis 8 and later)'
  examples: "ERR unknown command 'JSON.SET', with args beginning with: 'a'"
- kind: invalid-setting
  pattern: 'ERR unknown command [''`]?(?P<value>CONFIG|FLUSHALL|FLUSHDB|KEYS|SLAVEOF|REPLICAOF|INFO|EVAL|CLUSTER|CLIENT)\b'
  meaning: 'the command ({value}) was switched off or renamed in the configuration of this Redis'
  advice: 'See rename-command in redis.conf; the charts of Bitnami list what is off in master.disableCommands (FLUSHALL, FLUSHDB). Managed services often lack CONFIG: tell the client so'
  examples: 'ERR unknown command `FLUSHALL`, with args beginning with:'
- kind: program
  pattern: 'CROSSSLOT Keys in request|access(?:ed)? (?:a )?(?:non local key|keys that don''t hash to the same slot)'
  meaning: 'one command names keys that different members of the Redis cluster have'
  advice: 'Let the application name them one by one, or give keys that belong together the same part in braces ({order:7}:items). If it cannot, run Redis without cluster mode'
  examples: "CROSSSLOT Keys in request don't hash to the same slot"
- kind: too-slow
  pattern: 'BUSY (?:Redis|Valkey) is busy running a script'
  meaning: 'a script runs for so long that Redis answers nobody else'
  advice: 'End it with SCRIPT KILL, which works as long as it has written nothing. Then let the application do less in one script'
  risk: 'SHUTDOWN NOSAVE loses what was written since the last save'
  examples: 'BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.'
- kind: no-leader
  pattern: 'NOQUORUM \d+ usable Sentinels?|NOGOODSLAVE No suitable replica|-failover-abort-no-good-slave'
  meaning: 'Sentinel cannot make another member the master: too few Sentinels reach each other, or no copy is up to date'
  advice: 'Ask a Sentinel what it sees (SENTINEL CKQUORUM, SENTINEL REPLICAS with the name of the master). Old addresses of pods stay in its list after all were started anew: SENTINEL RESET clears it, one Sentinel after the other, while the master is up'
  examples: 'NOQUORUM 1 usable Sentinels. Not enough available Sentinels to reach the specified quorum for this master.'
- kind: missing-data
  pattern: 'ERR No such master with that name'
  meaning: 'Sentinel calls its master by another name than this client'
  advice: 'Give the client the name from the line "sentinel monitor" (the charts of Bitnami: mymaster, or sentinel.masterSet)'
  examples: 'ERR No such master with that name'
- kind: no-leader
  pattern: '\[ERR\] Nodes don''t agree about configuration'
  meaning: 'the members of the Redis cluster have different ideas of who has which slots: it is still forming, or some members do not reach each other'
  advice: 'Wait a minute, and check again (redis-cli --cluster check). If it stays so, see whether port 16379 is open between all members'
  risk: 'no redis-cli --cluster fix while members are missing: it would give their slots to others, without the data'
  examples: "[ERR] Nodes don't agree about configuration!"
- kind: no-leader
  pattern: 'Waiting for the cluster to join\s*\.{10}'
  meaning: 'the members of the new Redis cluster do not find each other'
  advice: 'Open the port of the cluster bus between them: that of Redis plus 10000, mostly 16379. It also has to be in the NetworkPolicy. The addresses given to --cluster create must be those of the pods'
  examples: 'Waiting for the cluster to join ..............................'
- kind: no-room
  pattern: 'Redis Cluster requires at least 3 master nodes'
  meaning: 'the Redis cluster is to begin with fewer than three masters'
  advice: 'Give --cluster create at least three addresses, with one copy each (--cluster-replicas 1) six. For less, run Redis with Sentinel'
  examples: '*** Redis Cluster requires at least 3 master nodes.'
- kind: invalid-setting
  pattern: 'This instance has cluster support disabled'
  meaning: 'the client is one for Redis clusters, and this Redis is none'
  advice: 'Use the ordinary client of its library, or start Redis with cluster-enabled yes'
  examples: 'ERR This instance has cluster support disabled'
- kind: harmless
  pattern: 'Possible SECURITY ATTACK detected'
  meaning: 'something speaks HTTP to the port of Redis, such as a probe, a scanner or Prometheus'
  examples: 'Possible SECURITY ATTACK detected. It looks like somebody is sending POST or Host: commands to Redis.'
- kind: harmless
  pattern: 'Failed to configure LOCALE for invalid locale name|MASTER <-> (?:REPLICA|SLAVE) sync started|Aborting rdb channel sync|Next failover delay: I will not start a failover before|DB saved on disk'
  examples: 'Next failover delay: I will not start a failover before Thu Dec 24 09:12:01 2026'
- kind: wrong-runtime
  pattern: '<?jemalloc>?: Unsupported system page size'
  meaning: 'the kernel of the node has larger memory pages than this image was built for (16 or 64 KB, as on a Raspberry Pi 5 and some ARM servers)'
  advice: 'Use an image that was built for them, or a kernel with pages of 4 KB (Raspberry Pi: kernel=kernel8.img in config.txt)'
  examples: '<jemalloc>: Unsupported system page size'
- kind: refused
  pattern: 'MASTER timeout: no data nor PING received|Unable to connect to MASTER'
  over: 'sync: Finished with success|Successful partial resynchronization'
  meaning: 'this copy does not reach its master'
  advice: 'See whether the pod of the master runs and is ready, and whether this copy still has an old address of it (INFO replication, master_host). Then look for a NetworkPolicy'
  risk: 'do not restart the master while the copies lack data'
  examples: 'Unable to connect to MASTER: Invalid argument'
- kind: left-behind
  pattern: 'Timeout connecting to the MASTER'
  over: 'sync: Finished with success|Successful partial resynchronization|MASTER MODE enabled'
  meaning: 'this copy does not reach its master'
  advice: 'See whether the pod of the master runs and is ready, and whether this copy still has an old address of it (INFO replication, master_host). Then look for a NetworkPolicy'
  risk: 'do not restart the master while the copies lack data'
  examples: 'Timeout connecting to the MASTER...'
- kind: refused
  pattern: 'RedisCommandTimeoutException|RedisTimeoutException: Timeout|Timeout performing \w+ .{0,160}(?:inst|mgr|qs|qu): '
  meaning: 'Redis does not answer in time, or the client has no thread left to read its answer'
  advice: 'Look at SLOWLOG GET and the CPU limit of Redis. If Redis is idle, the client is short of threads or CPU (StackExchange: "busy" above "min" in the message). A connection that a firewall has dropped shows the same after idle times: set keep-alive'
  examples: ['io.lettuce.core.RedisCommandTimeoutException: Command timed out after 1 minute(s)', 'Timeout performing GET orders (5000ms), next: GET x, inst: 0, qu: 0, qs: 3']
- kind: pool-empty
  pattern: 'redis: connection pool timeout|JedisExhaustedPoolException|Could not get a resource from the pool'
  examples: 'redis: connection pool timeout'
- kind: invalid-setting
  pattern: '>>> ''sentinel known-\S+ |Wrong hostname or port for sentinel|Duplicate runid for sentinel'
  meaning: 'the file that Sentinel has written for itself lists another member twice, or with an address that it cannot use'
  advice: 'A new pod makes the file anew from its template, and Sentinel finds the others through the master'
  steps:
    restart-pod: 'Delete the pod instead of letting its container start again'
  risk: 'one pod at a time, while the other Sentinels and the master run'
  examples: ['Wrong hostname or port for sentinel.', ">>> 'sentinel known-sentinel shopmaster 10.0.0.10 26379 2156b04daef7'"]
- kind: not-set-up
  pattern: 'CLUSTERDOWN Hash slot not served'
  meaning: 'no member of the Redis cluster has the slot of its key: the cluster was never formed, or the members with these slots are gone'
  advice: 'Ask a member (redis-cli CLUSTER INFO). If cluster_slots_assigned is 0, form the cluster once: redis-cli --cluster create with the addresses of all pods; charts have a Job for it. If it was formed before, bring the missing members back with their volumes'
  risk: 'do not form a cluster anew that has data'
  examples: '(error) CLUSTERDOWN Hash slot not served'
- kind: invalid-setting
  pattern: 'ERR SELECT is not allowed in cluster mode'
  meaning: 'its client asks for a database with a number, and a Redis cluster has only number 0'
  advice: 'Set the database in its address or settings to 0, and keep data of different applications apart by a prefix of the keys, or run Redis without cluster mode'
  examples: 'ERR SELECT is not allowed in cluster mode'
- kind: missing-file
  pattern: 'Failed to load (?:certificate|private key|CA certificate\(s\)): {file}: .*No such file'
  examples: '# Failed to load certificate: /tls/tls.crt: error:80000002:system library::No such file or directory'
