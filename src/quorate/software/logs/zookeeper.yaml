software: ZooKeeper
servers: [zookeeper]
phrases:
- kind: refused
  pattern: 'KeeperErrorCode = ConnectionLoss|Unable to connect to zookeeper server|Timed out waiting for connection while in state: CONNECTING'
  examples: ['org.apache.zookeeper.KeeperException$ConnectionLossException: KeeperErrorCode = ConnectionLoss for /brokers', 'kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING']
- kind: no-privilege
  pattern: 'KeeperErrorCode = (?:NoAuth|InvalidACL|AuthFailed)'
  examples: 'KeeperErrorCode = NoAuth for /config/topics'
- kind: no-leader
  pattern: 'Cannot open channel to \d+ at election address {host}'
  routine: true
  examples: 'Cannot open channel to 2 at election address zk-1.zk:3888'
- kind: too-many-connections
  pattern: 'Too many connections from \S+ - max is \d+'
  examples: 'Too many connections from /10.244.0.31 - max is 60'
- kind: corrupt
  pattern: 'Unable to load database on disk'
  examples: 'ERROR Unable to load database on disk'
- kind: missing-file
  pattern: '{file} file is missing'
  examples: 'java.lang.IllegalArgumentException: /data/myid file is missing'
- kind: invalid-setting
  pattern: 'My id \d+ not in the peer list'
  examples: 'java.lang.RuntimeException: My id 4 not in the peer list'
- kind: corrupt
  pattern: 'Unreasonable length = \d+|Last transaction was partial|CRC check failed|The current epoch, \S+, is older than the last zxid'
  examples: 'java.io.IOException: Unreasonable length = 1801545074'
- kind: invalid-setting
  pattern: 'QuorumPeerConfig\$ConfigException: Error processing {file}'
  meaning: 'ZooKeeper does not understand its configuration ({file})'
  advice: 'The line with "Caused by" below it names the value or what is missing. Correct it in the ConfigMap or the variables (ZOO_...) from which the file is made'
  examples: 'org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing /conf/zoo.cfg'
- kind: connection-gone
  pattern: 'KeeperErrorCode = Session expired|SessionExpiredException|SessionExpiredError'
  examples: 'org.apache.zookeeper.KeeperException$SessionExpiredException: KeeperErrorCode = Session expired for /locks/orders'
- kind: harmless
  pattern: 'Unable to read additional data from client(?: sessionid 0x0\b|,.* session = 0x0\b)|Exception causing close of session 0x0\b|Have smaller server identifier|no session established for client'
  examples: ['EndOfStreamException: Unable to read additional data from client, it probably closed the socket: address = /10.0.3.1:48210, session = 0x0', 'Exception causing close of session 0x0: null', 'Unable to read additional data from client sessionid 0x0, likely client has closed socket']
- kind: no-privilege
  pattern: '{name} is not executed because it is not in the whitelist'
  meaning: 'it does not answer the command by which a probe or a client asks for its state ({name})'
  advice: 'Allow that command: 4lw.commands.whitelist=ruok,srvr,mntr (in most images ZOO_4LW_COMMANDS_WHITELIST)'
  examples: 'ruok is not executed because it is not in the whitelist.'
- kind: no-leader
  pattern: 'This ZooKeeper instance is not currently serving requests|ZooKeeperServer not running|Zookeeper service is not available for requests'
  meaning: 'it has no leader: fewer than half of the members reach each other'
  advice: 'See whether the other members run, and whether each resolves the names of the others before they are ready (publishNotReadyAddresses: true on the headless Service). Start them together (podManagementPolicy: Parallel)'
  examples: ['This ZooKeeper instance is not currently serving requests', 'Refusing session request: ZooKeeperServer not running']
- kind: left-behind
  pattern: 'Refusing session request for client .* as it has seen zxid'
  meaning: 'a client has seen newer data than this member has, so its data was lost or is old'
  advice: 'Compare the zxid of the members (srvr). If all are behind, they started with empty volumes: look for the old data before any client opens a new session'
  steps:
    rebuild: 'If only this one is behind, let it copy the data of the leader'
  examples: 'Refusing session request for client /10.0.0.7:41234 as it has seen zxid 0x2a0000001f our last zxid is 0x0 client must try another server'
- kind: unfinished
  pattern: 'No snapshot found, but there are log entries'
  meaning: 'after the upgrade to 3.5 or later it wants a snapshot, and the older version had written none yet'
  advice: 'Set snapshot.trust.empty=true for one start, and take it back when a snapshot is there. If this is no upgrade, a snapshot was lost'
  steps:
    rebuild: 'In that case let this member copy the data of the others'
  risk: 'never leave it set: a member that has lost its data would then take part as if it were complete'
  examples: 'java.io.IOException: No snapshot found, but there are log entries. Something is broken!'
- kind: too-large
  pattern: 'Packet len ?\d+ is out of range|Len error\.? \d+'
  meaning: 'an answer or request is larger than ZooKeeper takes (1 MB if it is not set), or something else than ZooKeeper answers at this port'
  advice: 'If the length is near or above 1048575, raise jute.maxbuffer for the servers and this client alike (JVMFLAGS=-Djute.maxbuffer=4194304), and see which node has so much. A length such as 1213486160 is HTTP: then the port is wrong, or a side speaks TLS'
  examples: ['java.io.IOException: Packet len 4194904 is out of range!', 'java.io.IOException: Len error 1213486160']
- kind: unresolved
  pattern: 'Unable to canonicalize address {host}[:/]\S* because it''s not resolvable'
  examples: "java.lang.IllegalArgumentException: Unable to canonicalize address kafka-zookeeper:2181 because it's not resolvable"
- kind: unresolved
  pattern: 'ConfigException: Address unresolved: {host}:{port}'
  meaning: 'the name of a member has no address yet, and this version of ZooKeeper does not wait for it'
  advice: 'Let the headless Service also name members that are not ready (publishNotReadyAddresses: true), and compare the name with those of the pods and the Service'
  examples: 'org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Address unresolved: zk-0.zk-headless:3888'
- kind: harmless
  pattern: 'Either no config or no quorum defined in config, running in standalone mode'
  meaning: 'it runs alone, as its configuration names no other members'
  examples: 'WARN  [main:QuorumPeerMain@139] - Either no config or no quorum defined in config, running in standalone mode'
- kind: missing-file
  pattern: '(?P<file>myid) file is missing'
  meaning: 'the folder of its data has no file myid, which says which member of the group it is'
  advice: 'Let the script of the image write it (ZOO_MY_ID in the official one, ZOO_SERVER_ID in that of Bitnami), or an init container: the number of the pod plus one. If it was there before, see whether the claim is mounted at dataDir'
  risk: 'no two members may have the same number'
  examples: 'Caused by: java.lang.IllegalArgumentException: myid file is missing'
- kind: not-permitted
  pattern: 'Unable to create (?:data|snap) directory {file}|Unable to access datadir, exiting'
  meaning: 'the user that runs ZooKeeper may not write to the volume of its data'
  advice: 'Give the volume to that user (1000 in the official image, 1001 in that of Bitnami): fsGroup in the securityContext of the pod. NFS, SMB and hostPath ignore fsGroup: there change the owner where the files are kept'
  examples: 'FileTxnSnapLog$DatadirException: Unable to create data directory /data/version-2'
- kind: left-behind
  pattern: 'Leaders epoch, \w+ is less than accepted epoch'
  over: 'Getting a (?:diff|snapshot) from|LEADING - LEADER ELECTION TOOK'
  ahead: true
  meaning: 'it has a newer epoch than the leader: the others may have formed an ensemble of their own on empty volumes'
  advice: 'Copy its volume first: it may have the only copy of the newest data. Stop the writes of clients, and compare the zxid of the members (srvr). The ensemble has to be recovered from the newest member, with one other at first'
  risk: 'after a mere restart the others get only a part of its data'
  examples: 'java.io.IOException: Leaders epoch, 1 is less than accepted epoch, 2'
