# What MongoDB, its drivers and its replica sets say about connection strings, keys and queries.
software: MongoDB
servers: [mongo, mongodb]
phrases:
- kind: missing-file
  pattern: 'exec: "mongo": executable file not found|\bmongo: (?:command )?not found'
  meaning: 'the shell mongo is no longer in the images since MongoDB 6: it is called mongosh'
  advice: 'Let the probe or script call mongosh instead of mongo, such as mongosh --quiet --eval "db.adminCommand(''ping'')"'
  examples: ['OCI runtime exec failed: exec failed: unable to start container process: exec: "mongo": executable file not found in $PATH: unknown', 'sh: mongo: command not found']
- kind: missing-setting
  pattern: 'Transaction numbers are only allowed on a replica set member|(?:\$changeStream|change ?stream\w*) .{0,20}only supported on (?:replica sets|a replica set)'
  meaning: 'it uses transactions or change streams, which a single MongoDB without a replica set does not have'
  advice: 'Run MongoDB as a replica set, which may have a single member: --replSet rs0, then rs.initiate() once, and ?replicaSet=rs0 in the connection string (architecture: replicaset in the chart of Bitnami)'
  examples: ['MongoServerError: Transaction numbers are only allowed on a replica set member or mongos', 'The $changeStream stage is only supported on replica sets']
- kind: invalid-setting
  pattern: 'does not support (?P<variable>retryable writes)\. Please add retryWrites=false'
  meaning: 'the driver repeats writes, which this server cannot, such as a single MongoDB with an old engine, DocumentDB or Cosmos DB'
  advice: 'Add retryWrites=false to the connection string'
  examples: 'MongoServerError: This MongoDB deployment does not support retryable writes. Please add retryWrites=false to your connection string.'
- kind: invalid-setting
  pattern: 'Password contains unescaped characters|(?:username and password|credentials) must be (?:escaped|URL encoded)|must be percent-encoded|unescaped (?:@|colon|slash|at-sign)\b.{0,40}(?:user|password|credential)'
  meaning: 'the password in the connection string has characters such as @ : / %, which end it there'
  advice: 'Write them percent-encoded in the connection string (@ as %40, : as %3A, / as %2F, % as %25), or choose a password of letters and digits'
  examples: ['MongoParseError: Password contains unescaped characters', 'pymongo.errors.InvalidURI: Username and password must be escaped according to RFC 3986, use urllib.parse.quote_plus']
- kind: missing-setting
  pattern: 'Invalid scheme, expected connection string to start with|The connection string is invalid\. Connection strings must start with|error parsing uri: scheme must be'
  meaning: 'its connection string is empty, or has something before mongodb://, mostly a quotation mark or a line break from the Secret'
  advice: 'Look at the value that the container gets (kubectl exec ... -- printenv). In the Secret encode it with printf %s, not echo, and without quotation marks'
  examples: ['MongoParseError: Invalid scheme, expected connection string to start with "mongodb://" or "mongodb+srv://"', 'error parsing uri: scheme must be "mongodb" or "mongodb+srv"']
- kind: unresolved
  pattern: 'querySrv E\w+ _mongodb\._tcp\.{host}'
  meaning: 'the DNS gives no SRV record for this name ({host}), which mongodb+srv:// needs'
  advice: 'For a MongoDB in the cluster use mongodb:// with the names of its pods. For one outside let the DNS of the cluster forward to a server that answers SRV queries, or take the long form of the connection string, with the names of all members'
  examples: 'Error: querySrv ENOTFOUND _mongodb._tcp.cluster0.ab1cd.mongodb.net'
- kind: refused
  pattern: 'Server selection timed out after \d+ ?ms|Timed out after \d+ ms while waiting (?:for a server|to connect)|server selection (?:error|timeout).{0,40}current topology|No suitable servers found'
  meaning: 'the driver finds no server of the kind that it wants: none answers, or, with replicaSet in the connection string, the names of the members lead nowhere from here'
  advice: 'The same message names the servers and their errors (connection refused, not found, authentication). If only the first address works, use the full names of the members in the configuration of the replica set, or directConnection=true for a single server'
  examples: ['MongoServerSelectionError: Server selection timed out after 30000 ms', 'com.mongodb.MongoTimeoutException: Timed out after 30000 ms while waiting for a server that matches WritableServerSelector', 'server selection error: server selection timeout, current topology: { Type: Unknown, Servers: [] }']
- kind: refused
  pattern: 'Operation `{name}(?:\(\))?` buffering timed out'
  meaning: 'Mongoose has no connection, and has waited in vain for one'
  advice: 'Look for the error of mongoose.connect before it: the address, the login, or a connection that the program never opened (await it at the start)'
  examples: 'MongooseError: Operation `users.findOne()` buffering timed out after 10000ms'
- kind: pool-empty
  pattern: 'Timed out while checking out a connection from connection pool|MongoWaitQueueTimeoutError|WaitQueueTimeoutError'
  examples: 'MongoWaitQueueTimeoutError: Timed out while checking out a connection from connection pool'
- kind: no-room
  pattern: 'Sort exceeded memory limit|Exceeded memory limit for \$\w+'
  meaning: 'a query sorts or groups more than fits into its memory (100 MB), as it finds no index that gives the order'
  advice: 'Create an index on the fields of the sort; allowDiskUse lets a single report use the disk instead'
  examples: ["Executor error during find command :: caused by :: Sort exceeded memory limit of 104857600 bytes, but did not opt in to external sorting", "Exceeded memory limit for $group, but didn't allow external sort. Pass allowDiskUse:true to opt in."]
- kind: too-large
  pattern: 'BSONObj size: \d+ \(0x\w+\) is invalid|object to insert too large'
  meaning: 'a document is larger than the 16 MB that MongoDB takes'
  advice: 'Keep large contents in files or object storage (or GridFS), and lists that grow for ever in documents of their own'
  examples: 'BSONObj size: 17000000 (0x1036640) is invalid. Size must be between 0 and 16793600(16MB)'
- kind: no-longer-there
  pattern: 'Resume of change ?stream was not possible|ChangeStreamHistoryLost'
  meaning: 'what reads the changes was away for longer than the oplog reaches back'
  advice: 'Let it take a new snapshot, from which it then goes on, and enlarge the oplog (replSetResizeOplog, or storage.oplogMinRetentionHours)'
  examples: 'Resume of change stream was not possible, as the resume point may no longer be in the oplog.'
- kind: no-longer-there
  pattern: 'cursor id \d+ not found'
  meaning: 'the server has closed a cursor: it was not read for 10 minutes, or the next request went to another server'
  advice: 'Let the program fetch smaller batches, and let each client speak to one mongos or member, not to a load balancer in front of several'
  examples: 'CursorNotFound: cursor id 7293847 not found'
- kind: twice
  pattern: 'An existing index has the same name as the requested index'
  meaning: 'an index of this name exists with other fields or options, from an earlier version of the application'
  advice: 'Compare both (db.COLLECTION.getIndexes()), and drop the old one when the application no longer needs it, in a quiet hour'
  examples: 'IndexKeySpecsConflict: An existing index has the same name as the requested index. When index names are not specified, they are auto generated and can cause conflicts.'
- kind: refused
  pattern: 'quorum check failed because not all proposed set members responded affirmatively: {host}:{port}'
  meaning: 'a member that the configuration names does not answer ({host}), so the replica set does not take it'
  advice: 'Let all its pods run first (podManagementPolicy: Parallel, or add the members one by one with rs.add), under names that resolve before they are ready: publishNotReadyAddresses: true in the headless Service. All need the same key file and the same --replSet'
  examples: 'replSetInitiate quorum check failed because not all proposed set members responded affirmatively: mongo-1.mongo:27017 failed with Error connecting to mongo-1.mongo:27017 (10.0.0.7:27017) :: caused by :: Connection refused'
- kind: invalid-setting
  pattern: 'set name that differs from command line set name'
  meaning: 'the name of the replica set in rs.initiate is not that of its option --replSet'
  advice: 'Use the same name in both, and in ?replicaSet= of the clients'
  examples: 'Rejecting initiate with a set name that differs from command line set name, initiate set name: rs0, command line set name: rs1'
- kind: invalid-setting
  pattern: 'Either all host names in a replica set configuration must be localhost references'
  meaning: 'the first member is in the configuration as localhost, and others cannot be added to that'
  advice: 'Give it its name in the DNS first, on the primary: c = rs.conf(); c.members[0].host = "mongo-0.mongo:27017"; rs.reconfig(c)'
  examples: 'Either all host names in a replica set configuration must be localhost references, or none must be; found 1 out of 2'
- kind: read-only
  pattern: 'replSetReconfig should only be run on (?:a writable )?PRIMARY'
  meaning: 'the replica set is changed only on its primary, and this member is none'
  advice: 'Run it on the member that rs.status() names as PRIMARY. If there is none: bring back a majority of the members first'
  risk: 'force: true can lose writes, and is meant only for members that are gone for good'
  examples: 'NotWritablePrimary: replSetReconfig should only be run on a writable PRIMARY. Current state SECONDARY;'
- kind: copy-failed
  pattern: 'Initial sync attempt failed|Initial sync failed, shutting down now|retries have been exhausted for initial sync'
  over: 'Initial sync done|initial sync completed'
  meaning: 'this member cannot copy the data of another one'
  advice: 'Read the error in the same line: mostly the other member was restarted, or its oplog is shorter than the copy takes (OplogStartMissing); enlarge the oplog then. The member tries again by itself'
  examples: 'Initial sync attempt failed -- attempts left: 9 cause: OplogStartMissing: error fetching oplog during initial sync'
- kind: invalid-setting
  pattern: 'invalid char in key file|security key in {file} has length|Security key size is out (?:of )?range: {file}|error opening file: {file}: bad file'
  meaning: 'it cannot use its key file: that is missing, or has other characters than those of base64, or fewer than 6 or more than 1024'
  advice: 'Make one with openssl rand -base64 756, put it into a Secret, the same for all members, and mount it with defaultMode 0400 for the user that runs MongoDB'
  examples: ['invalid char in key file /data/keyfile', 'security key in /keyfile has length 5, must be between 6 and 1024 chars']
- kind: invalid-setting
  pattern: 'unrecognised option ''(?:--)?{variable}|Unrecognized option: {variable}'
  meaning: 'this version of MongoDB does not know a setting ({variable})'
  advice: 'Correct its name: options are written as in --replSet. If it was valid in an older version, remove it: storage.journal.enabled, smallfiles and the engine MMAPv1 are gone, since the journal is always on'
  examples: ["Error parsing command line: unrecognised option '--smallfiles'", 'Unrecognized option: storage.journal.enabled']
- kind: not-permitted
  pattern: 'Can''t initialize rotatable log file .{0,40}Failed to open "?{file}'
  meaning: 'it may not write its log to that file ({file})'
  advice: 'Leave systemLog.path out, so that it logs to the container, or mount an emptyDir there'
  examples: "Can't initialize rotatable log file :: caused by :: Failed to open /var/log/mongodb/mongod.log"
- kind: certificate
  pattern: 'The server certificate does not match the (?:remote )?host name\.? Hostname: {host}'
  meaning: 'its certificate does not have the name by which it is called ({host})'
  advice: 'Issue it with the names of all pods and of the Service (*.<service>.<namespace>.svc.cluster.local), and with localhost for the shell in the pod'
  examples: 'The server certificate does not match the host name. Hostname: mongo-0 does not match SAN(s): mongo.shop.svc.cluster.local'
- kind: certificate
  pattern: 'no SSL certificate provided by peer; connection rejected'
  meaning: 'it wants a certificate of each client, and one has none, such as a probe'
  advice: 'Give that client a certificate of the same authority (tlsCertificateKeyFile), or set net.tls.allowConnectionsWithoutCertificates: true'
  examples: 'no SSL certificate provided by peer; connection rejected'
- kind: no-leader
  pattern: 'Could not find host matching read preference \{ mode: "primary"'
  meaning: 'a replica set behind mongos has no primary'
  advice: 'Look at the pods of the replica set that the message names, and bring back a majority of them'
  examples: 'FailedToSatisfyReadPreference: Could not find host matching read preference { mode: "primary" } for set rs0'
- kind: harmless
  pattern: 'Detected unclean shutdown - (?:Lock file|\S+mongod\.lock) is not empty'
  meaning: 'it was ended abruptly before, and recovers its data from the journal'
  examples: 'Detected unclean shutdown - Lock file is not empty'
- kind: harmless
  pattern: 'Access control is not enabled for the database|Using the XFS filesystem is strongly recommended|transparent_hugepage/\w+ is|running this process as the root user|Soft rlimits .{0,40}too low|Failed to refresh (?:query analysis|session cache)|vm\.max_map_count is too low|This server is bound to localhost'
  meaning: 'MongoDB says so at each start as advice for production, and runs all the same'
  examples: ['Access control is not enabled for the database. Read and write access to data and configuration is unrestricted', 'Using the XFS filesystem is strongly recommended with the WiredTiger storage engine', 'Failed to refresh query analysis configurations, will try again at the next interval']
- kind: unfinished
  pattern: 'hasn''t reached the goal state yet|Agent hasn''t reported working on the new config yet'
  over: 'has reached the goal state|All .{0,40}reached goal state'
  routine: true
  meaning: 'the agent of the MongoDB operator in this pod has not yet done what the operator wants, so the pod is not ready'
  advice: 'Read the log of the container mongod, and /var/log/mongodb-mms-automation/automation-agent.log in mongodb-agent: mostly the other members are not reached by name, mongod does not start, or the pod has too little CPU'
  examples: ["The Agent in the Pod 'mongodb-0' hasn't reached the goal state yet (goal: 1, agent: -1)", "The Agent hasn't reported working on the new config yet, the last plan finished at 2026-03-14T12:58:50Z"]
- kind: harmless
  pattern: 'Unable to acquire security key'
  meaning: 'it only follows from an earlier line, which says what is wrong with its key file'
  examples: 'Error creating service context: Location5579201: Unable to acquire security key[s]'
- kind: missing-setting
  pattern: 'use of TLS without specifying a (?P<variable>chain of trust)'
  meaning: 'it is to speak TLS, and was told no authority whose certificates it trusts'
  advice: 'Mount the certificate of the authority (ca.crt of the Secret), and name it in net.tls.CAFile'
  examples: 'Error during global initialization: InvalidOptions: The use of TLS without specifying a chain of trust is no longer supported.'
- kind: unresolved
  pattern: '{host}:{port}: \[Errno -\d+\] (?:Name or service not known|Temporary failure in name resolution|No address associated)'
  examples: 'pymongo.errors.ServerSelectionTimeoutError: mongo-0.mongo:27017: [Errno -2] Name or service not known (configured timeouts: socketTimeoutMS: 20000.0ms)'
- kind: invalid-setting
  pattern: 'No replica set members available for replica set name "{name}"'
  meaning: 'no server that it reaches belongs to a replica set of this name ({name})'
  advice: 'Compare replicaSet in its connection string with the name of the set (rs.status().set, or --replSet of the server). A single server that is in no set needs the option left out'
  examples: 'ServerSelectionTimeoutError: No replica set members available for replica set name "rs1", Timeout: 3.0s'
- kind: invalid-setting
  pattern: 'Document\(s\) exist in ''system\.replset'', but started without (?P<variable>--replSet)'
  meaning: 'its data is that of a member of a replica set, and it was started without --replSet: it serves, but alone'
  advice: 'Start it with --replSet and the name of the set, which db.getSiblingDB("local").system.replset.findOne()._id shows'
  risk: 'what is written to it alone gets lost when it joins the others again'
  examples: "Document(s) exist in 'system.replset', but started without --replSet. Database contents may appear inconsistent"
- kind: corrupt
  pattern: 'Unable to read the storage engine metadata file|NoSuchKey: 2: No such file or directory - (?P<file>\S+\.wt)'
  meaning: 'files of its data are missing or damaged'
  advice: 'Copy the volume first. If it is the only member, restore a backup; mongod --repair on the copy saves what can still be read'
  steps:
    rebuild: 'While the other members of the replica set run: start this one with an empty data directory, so that it copies theirs'
  examples: ['Unable to read the storage engine metadata file: InvalidBSON', 'Reason: NoSuchKey: 2: No such file or directory - /data/db/sizeStorer.wt: handle-open: open']
- kind: invalid-setting
  pattern: 'Local replica set configuration document set name differs from command line set name'
  meaning: 'its data belongs to a replica set of another name than its option --replSet says, so it joins none'
  advice: 'Put the old name back: the message has both (localConfigSetName is that of the data). A set cannot be renamed; for another name restore a dump into a new one'
  examples: 'Local replica set configuration document set name differs from command line set name; waiting for reconfig or remote heartbeat'
- kind: no-leader
  pattern: 'Can''t see a majority of the set, relinquishing primary'
  over: 'Replica set state transition.{0,40}PRIMARY|transition to primary'
  meaning: 'it reaches fewer than half of the members of the replica set, so there is no primary, and nothing can be written'
  advice: 'Bring the other members back, with their volumes. rs.status() on this one names those that it does not reach'
  risk: 'do not force a new configuration (rs.reconfig with force) while they may come back: writes would be lost'
  examples: "Can't see a majority of the set, relinquishing primary"
- kind: not-set-up
  pattern: 'ReadConcernMajorityNotAvailableYet'
  over: 'Replica set state transition|transition to (?:primary|secondary)'
  meaning: 'it belongs to a replica set that was not initiated yet, or has no primary'
  advice: 'Ask it: mongosh --eval "rs.status()". If that says NotYetInitialized, initiate the set once, on one member (rs.initiate); charts and operators have a Job or a script for it, whose log tells why it has not'
  risk: 'initiate on one member only: two sets of the same name do not join'
  examples: 'Failed to refresh key cache: ReadConcernMajorityNotAvailableYet: Read concern majority reads are currently not possible.'
- kind: port-taken
  pattern: '{host}:{port} :: caused by :: setup bind :: caused by :: Address already in use'
  examples: 'Error setting up transport layer: SocketException: 0.0.0.0:27017 :: caused by :: setup bind :: caused by :: Address already in use'
- kind: too-slow
  pattern: 'Slow query\b(?:: \w+: |.{1,60}"ns":"){name}.*\bCOLLSCAN'
  routine: true
  meaning: 'MongoDB reads a whole collection ({name}) for each of its slow queries, as no index fits them: COLLSCAN'
  advice: 'Create an index for the fields of their filter and sort; if there was one, find out who removed it. A restart or more memory does not help'
  risk: 'building an index on a large collection takes a while and much disk: do it when few write'
  examples: '{"t":{"$date":"2026-03-02T10:00:00.120+00:00"},"s":"I",  "c":"COMMAND",  "id":51803,   "ctx":"conn201","msg":"Slow query","attr":{"type":"command","ns":"shop.orders","command":{"find":"orders"},"planSummary":"COLLSCAN","docsExamined":4100000,"durationMillis":6120}}'
