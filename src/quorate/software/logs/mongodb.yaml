software: MongoDB
servers: [mongo, mongodb]
phrases:
- kind: login-denied
  pattern: 'MongoServerError: Authentication failed|AuthenticationFailed|bad auth ?: authentication failed|auth error: .*Authentication failed|SCRAM authentication failed|Exception authenticating MongoCredential'
  examples: ['MongoServerError: Authentication failed.', 'pymongo.errors.OperationFailure: Authentication failed., code: 18, codeName: AuthenticationFailed']
- kind: login-denied
  pattern: 'Could not find user "{user}" for db'
  examples: 'UserNotFound: Could not find user "app" for db "admin"'
- kind: login-denied
  pattern: 'command \w+ requires authentication'
  examples: 'MongoServerError: command find requires authentication'
- kind: no-privilege
  pattern: 'not authorized on {name} to execute command'
  examples: 'MongoServerError: not authorized on shop to execute command { find: "orders" }'
- kind: other-release
  pattern: 'Unsupported OP_QUERY command|reports (?:a )?(?:maximum|minimum)? ?wire version {version}, but this version of .*? (?:requires|only supports up to)|Server at \S+ reports (?:wire|maximum wire) version'
  meaning: the driver of its program is too old or too new for the version of MongoDB
  advice: Pin MongoDB to a version that the driver understands, or put a driver that fits it into the application. Do not let the data be changed by further versions until then
  examples: ["Query failed with error code 352 and error message 'Unsupported OP_QUERY command: find. The client driver may require an upgrade.", 'MongoCompatibilityError: Server at mongo:27017 reports maximum wire version 6, but this version of the Node.js Driver requires at least 8 (MongoDB 4.2)']
- kind: read-only
  pattern: 'NotWritablePrimary|not primary(?! found)|not master'
  meaning: 'it writes to a member of the replica set that is not the primary, as a Service in front of all members leads to any of them'
  advice: 'Give its connection string the replica set, so that the driver finds the primary itself: mongodb+srv://SERVICE/..., or all members and replicaSet=NAME'
  examples: 'MongoServerError: not primary'
- kind: no-leader
  pattern: 'ReplicaSetNoPrimary|No (?:primary detected|replica set members match selector)|no primary (?:found|available)'
  examples: ['No replica set members match selector "Primary()"', 'MongoServerSelectionError: topology type: ReplicaSetNoPrimary']
- kind: too-many-connections
  pattern: 'connection refused because (?:there are )?too many open connections'
  examples: 'connection refused because too many open connections: 819'
- kind: old-data
  advice: 'Go back to the version that wrote the data, set the featureCompatibilityVersion to that version on the primary (setFeatureCompatibilityVersion), and then upgrade again, one major version at a time'
  pattern: 'featureCompatibilityVersion|Wrong mongod version|This version of MongoDB is too recent to start up on the existing data files'
  examples: ['UPGRADE PROBLEM: Found an invalid featureCompatibilityVersion document', 'Wrong mongod version']
- kind: locked
  pattern: 'Another mongod instance is already running on the {file} directory'
  examples: 'DBPathInUse: Unable to lock the lock file: /data/db/mongod.lock (Resource temporarily unavailable). Another mongod instance is already running on the /data/db directory'
- kind: not-permitted
  pattern: 'Unable to create/open the lock file: {file} \(Permission denied\)|Attempted to create a lock file on a read-only directory: \S+'
  examples: 'IllegalOperation: Unable to create/open the lock file: /data/db/mongod.lock (Permission denied)'
- kind: too-open
  pattern: 'permissions on {file} are too open'
  examples: 'permissions on /etc/keyfile are too open'
- kind: missing-file
  pattern: 'Data directory {file} not found'
  examples: 'NonExistentPath: Data directory /data/db not found. Create the missing directory or specify another path'
- kind: old-processor
  pattern: 'requires a CPU with AVX support|requires ARMv8\.2'
  examples: 'WARNING: MongoDB 5.0+ requires a CPU with AVX support, and your current system does not appear to have that!'
- kind: corrupt
  pattern: 'WiredTiger.*(?:corrupt|WT_PANIC|checksum error|file contains invalid data)'
  examples: 'WiredTiger error: file:collection-7.wt, WT_SESSION.open_cursor: read checksum error for 4096B block'
- kind: refused
  pattern: 'MongoSocketOpenException|MongoTimeoutException.*address={host}:{port}|ServerSelectionTimeoutError: {host}:{port}|^(?:panic: )?no reachable servers'
  examples: ['panic: no reachable servers', 'com.mongodb.MongoSocketOpenException: Exception opening socket', 'pymongo.errors.ServerSelectionTimeoutError: docs:27017: timed out']
- kind: not-a-member
  pattern: 'Locally stored replica set configuration (?:does not have a valid entry|is not valid)|maps to this node|NodeNotFound|(?:our|my) (?:replica set )?config is invalid or we are not a member'
  examples: ['Locally stored replica set configuration does not have a valid entry for the current node; waiting for reconfig or remote heartbeat', 'No host described in new configuration with {version: 5, term: 3} for replica set rs0 maps to this node']
- kind: not-set-up
  pattern: 'no replset config has been received|NotYetInitialized'
  routine: true
  examples: 'MongoServerError: no replset config has been received'
- kind: old-data
  pattern: 'Failed to start up WiredTiger under any compatibility version|unsupported WiredTiger file version'
  over: 'WiredTiger metadata corruption detected|Terminating\..*Permission denied'
  examples: 'Failed to start up WiredTiger under any compatibility version. This may be due to an unsupported upgrade or downgrade.'
- kind: corrupt
  pattern: 'WT_ERROR: non-specific WiredTiger error|WT_TRY_SALVAGE|Detected unclean shutdown.*repair|Fatal assertion.*(?:28595|50853|50854)'
  examples: 'WiredTiger error: WT_ERROR: non-specific WiredTiger error'
- kind: login-denied
  pattern: 'Checking authorization failed|(?<!pooler error: )SASL (?:conversation|authentication) (?:error|failed)|storedKey mismatch'
  examples: 'SASL authentication failed: storedKey mismatch'
- kind: tls-mismatch
  pattern: 'server is configured to only allow (?:SSL|TLS) connections|SSLHandshakeFailed'
  examples: 'SSLHandshakeFailed: The server is configured to only allow SSL connections'
- kind: auth-method
  pattern: '(?:Unsupported|unsupported) (?:SASL )?mechanism|MechanismUnavailable|mechanism .{0,30}not (?:supported|enabled) by (?:the )?server|unable to authenticate using mechanism'
  examples: ['MongoServerError: Unsupported mechanism SCRAM-SHA-1', 'connection() error occurred: auth error: unable to authenticate using mechanism "SCRAM-SHA-1"']
- kind: no-privilege
  pattern: 'user is not allowed to do action \[\w+\] on \[{name}'
  examples: 'MongoServerError: user is not allowed to do action [find] on [shop.orders]'
- kind: refused
  pattern: 'connection \d+ to {host}:{port} closed'
  examples: 'MongoNetworkError: connection 1 to docs-db:27017 closed'
- kind: left-behind
  pattern: 'too stale to (?:catch up|use)|is too stale|RS102'
  over: 'transition to (?:primary|secondary)|"newState":"SECONDARY"'
  meaning: 'the other members no longer have the part of the oplog that it needs next, so it stays behind for good'
  advice: 'It needs an initial sync. Enlarge the oplog, so that this does not happen again'
  steps:
    rebuild: 'Let it copy all data again: stop this member, and start it with an empty data directory while a majority of the others runs'
  examples: 'We are too stale to use mongo-1.mongo:27017 as a sync source'
- kind: other-cluster
  pattern: 'replica set IDs do not match, ours: {name}; remote node''s: {holder}'
  meaning: 'it belongs to another replica set of the same name: somebody initiated it on its own'
  advice: 'Find out which members have the data that counts'
  steps:
    rebuild: 'If the data of the others counts, start this one with an empty data directory, and add it to the replica set'
  risk: 'keep the volumes of both until you know which data counts'
  examples: 'replica set IDs do not match, ours: 65f1c2a4; remote node''s: 66a0b913'
- kind: not-a-member
  pattern: 'No host described in new configuration .*maps to this node|our replica set config(?:uration)? is invalid or does not include us|does not include us'
  meaning: 'the configuration of the replica set does not name its present address'
  advice: 'On the primary, correct the address of this member in the configuration of the replica set (rs.reconfig); pods need their DNS names there, not their IPs'
  examples: 'NodeNotFound: No host described in new configuration with {version: 3, term: 2} for replica set rs0 maps to this node'
- kind: other-release
  pattern: 'reports (?:maximum |minimum )?wire version \d+, but this version of .{1,40} requires'
  advice: 'Use a driver that knows the version of the server, or upgrade the server'
  examples: 'Server at docs:27017 reports wire version 6, but this version of PyMongo requires at least 7 (MongoDB 4.0).'
- kind: connection-gone
  pattern: 'MongoNotConnectedError|Topology is closed|MongoClient after close|Client must be connected before'
  examples: ['MongoTopologyClosedError: Topology is closed', 'pymongo.errors.InvalidOperation: Cannot use MongoClient after close']
- kind: wrong-file-system
  pattern: 'handle-open: open: Operation not permitted'
  meaning: 'WiredTiger cannot use the file system of its volume, as with SMB (Azure Files) and folders that a desktop shares'
  advice: 'Keep the data of MongoDB on a block volume, with XFS or ext4'
  examples: 'WiredTiger error (1) [1:0x7f], connection: __posix_open_file, 667: /data/db/WiredTiger.wt: handle-open: open: Operation not permitted'
- kind: not-a-member
  pattern: 'Mongo\w*Error: getaddrinfo (?:ENOTFOUND|EAI_AGAIN) (?P<host>[\w-]+-\d+(?:\.[\w.-]*\w)?)'
  meaning: 'it cannot resolve the name by which the members of the replica set know each other'
  advice: 'With ?replicaSet= a driver takes the addresses of the members from the configuration of the replica set, not from its own connection string. Let that name them in full (mongodb-0.mongodb-headless.<namespace>.svc.cluster.local), or connect to a single member with directConnection=true instead of replicaSet'
  examples: 'MongoNetworkError: getaddrinfo ENOTFOUND mongodb-0'
- kind: missing-setting
  pattern: 'security\.keyFile is required when authorization is enabled with replica sets'
  meaning: 'a replica set with logins needs a key file, which is the same on all members'
  advice: 'Mount one from a Secret and name it in security.keyFile; the charts take it as auth.replicaSetKey'
  examples: 'BadValue: security.keyFile is required when authorization is enabled with replica sets'
- kind: not-permitted
  pattern: 'Failed to unlink socket file {file}'
  meaning: 'a socket of an earlier run is in its folder, and belongs to another user'
  advice: 'Let /tmp be an emptyDir of its own, so that it begins empty'
  examples: 'Failed to unlink socket file /tmp/mongodb-27017.sock Operation not permitted'
- kind: unresolved
  pattern: 'Could not find address for {host}:{port}'
  over: 'Member is (?:now )?in (?:new )?state.{0,200}(?:PRIMARY|SECONDARY)'
  examples: '{"s":"I","c":"REPL_HB","msg":"Heartbeat failed after max retries","attr":{"error":{"codeName":"HostUnreachable","errmsg":"Error connecting to docs-1.docs:27017 :: caused by :: Could not find address for docs-1.docs:27017: SocketException: Host not found (authoritative)"}}}'
- kind: not-permitted
  pattern: 'Failed to unlink socket file'
  meaning: 'its socket in /tmp was left there by another user: /tmp is kept on a volume or was filled by another container'
  advice: 'Give /tmp an emptyDir of its own, or delete the file mongodb-27017.sock there while MongoDB is stopped'
  examples: '{"s":"E","c":"NETWORK","msg":"Failed to unlink socket file","attr":{"path":"/tmp/mongodb-27017.sock","error":"Operation not permitted"}}'
- kind: missing-setting
  pattern: '(?P<variable>security\.keyFile) is required when security\.authorization is enabled'
  meaning: 'members of a replica set with logins know each other by a common key file (security.keyFile), and none is set'
  advice: 'Mount one file with 6 to 1024 characters of base64 from a Secret in all members, mode 0400, and name it in security.keyFile'
  examples: 'BadValue: security.keyFile is required when security.authorization is enabled with replica sets'
- kind: refused
  pattern: '==> Node {host} did not become available'
  meaning: 'it waits for another member of its replica set, which does not answer'
  advice: 'Look whether that pod runs, and why not: its own log says more. After all were stopped, the members may wait for each other: start them at once (podManagementPolicy: Parallel)'
  examples: 'mongodb 12:01:00.00 ERROR ==> Node docs-0.docs-headless.shop.svc.cluster.local did not become available'
- kind: twice
  pattern: 'E11000 duplicate key error collection: {name}'
  routine: true
  meaning: 'a document with the same value of a unique field exists already ({name})'
  advice: 'This is about the data, not about the server. If the value is null, make the index partial, so that documents without the field do not count'
  examples: 'MongoServerError: E11000 duplicate key error collection: shop.users index: email_1 dup key: { email: null }'
