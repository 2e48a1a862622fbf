software: Kafka
servers: [kafka, redpanda]
phrases:
- kind: refused
  pattern: 'Connection to node -?\d+ \({host}/[^:)]*:{port}\) could not be established'
  examples: '[AdminClient clientId=adminclient-1] Connection to node -1 (events/10.96.7.3:9092) could not be established. Node may not be available.'
- kind: refused
  pattern: 'Bootstrap broker {host}:{port} \(id: -\d+ rack: null\) disconnected'
  examples: '[Consumer clientId=a, groupId=b] Bootstrap broker events:9092 (id: -1 rack: null) disconnected'
- kind: refused
  pattern: 'Timed out waiting for a node assignment'
  meaning: 'no broker answers it: none runs at that address, or the broker there wants TLS or a login that its client does not use'
  advice: 'Compare security.protocol and the login of the client with those of the listener on this port. The tools of Kafka take them from a file (--command-config). The chart of Bitnami wants a login (SASL) unless listeners.client.protocol is PLAINTEXT'
  examples: 'org.apache.kafka.common.errors.TimeoutException: Timed out waiting for a node assignment. Call: listTopics'
- kind: refused
  pattern: 'NoBrokersAvailable|Local: All broker connections are down|KafkaJSNumberOfRetriesExceeded|client has run out of available brokers'
  examples: ['kafka.errors.NoBrokersAvailable: NoBrokersAvailable', 'kafka: client has run out of available brokers to talk to']
- kind: unresolved
  pattern: "Couldn't resolve server {host}:{port} from bootstrap\\.servers"
  examples: "Couldn't resolve server events:9092 from bootstrap.servers as DNS resolution failed for events"
- kind: unresolved
  pattern: 'No resolvable bootstrap urls given in bootstrap\.servers'
  examples: 'org.apache.kafka.common.config.ConfigException: No resolvable bootstrap urls given in bootstrap.servers'
- kind: unresolved
  pattern: "Failed to resolve '{host}:{port}'"
  examples: "%3|1734489600.123|FAIL|rdkafka#producer-1| events:9092/bootstrap: Failed to resolve 'events:9092': Name or service not known"
- kind: login-denied
  pattern: 'SaslAuthenticationException|Authentication failed during authentication due to invalid credentials|SASL authentication error'
  examples: 'org.apache.kafka.common.errors.SaslAuthenticationException: Authentication failed: Invalid username or password'
- kind: no-privilege
  pattern: 'Not authorized to access (?:topics|group): \[?{name}|(?:Topic|Group|Cluster)AuthorizationException'
  examples: 'org.apache.kafka.common.errors.TopicAuthorizationException: Not authorized to access topics: [orders]'
- kind: missing-data
  pattern: 'Topic {name} not present in metadata after'
  examples: 'org.apache.kafka.common.errors.TimeoutException: Topic orders not present in metadata after 60000 ms.'
- kind: missing-data
  pattern: 'UNKNOWN_TOPIC_OR_PARTITION|Unknown topic or partition|UnknownTopicOrPartition'
  routine: true
  examples: 'Error while fetching metadata with correlation id 3 : {orders=UNKNOWN_TOPIC_OR_PARTITION}'
- kind: no-leader
  pattern: 'NotEnoughReplicas|fewer in-sync replicas than required'
  examples: 'org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected since there are fewer in-sync replicas than required.'
- kind: other-cluster
  pattern: "Cluster ID {name} doesn't match stored clusterId (?:Some\\()?{holder}\\b|Invalid cluster\\.id in: \\S+ Expected {name}, but read {holder}\\b"
  examples: ["kafka.common.InconsistentClusterIdException: The Cluster ID kVSgfurUQFGGpHMTBqBPiw doesn't match stored clusterId Some(0Qftv9yBTAmf2iDPSlIk7g) in meta.properties.", "java.lang.RuntimeException: Invalid cluster.id in: /var/lib/kafka/data/meta.properties. Expected Xm0fHcPVQ5qDLUwkAFqEZw, but read 4pTq1rDrRnK0YBkzJm9eSg"]
- kind: twice
  pattern: "Configured (?:broker|node)\\.id {name} doesn't match stored (?:\\w+\\.id )?(?:Some\\()?{holder}\\b"
  meaning: 'its volume holds the data of another broker'
  advice: 'Give each broker a volume of its own (volumeClaimTemplates; no path or claim that several share), and this one the volume with its id'
  risk: 'do not change its id while the other broker exists: two would then run on the data of one'
  examples: "kafka.common.InconsistentBrokerIdException: Configured broker.id 2 doesn't match stored broker.id Some(0) in meta.properties"
- kind: locked
  pattern: 'Failed to acquire lock on file \.lock in {file}'
  examples: 'org.apache.kafka.common.KafkaException: Failed to acquire lock on file .lock in /var/lib/kafka/data. A Kafka instance in another process or thread is using this directory.'
- kind: not-set-up
  pattern: 'No `?meta\.properties`? found in {file}'
  examples: 'java.lang.RuntimeException: No `meta.properties` found in /var/lib/kafka/data (have you run `kafka-storage.sh` to format the directory?)'
- kind: missing-setting
  pattern: 'Missing required configuration "?{variable}"? which has no default value'
  examples: 'org.apache.kafka.common.config.ConfigException: Missing required configuration "bootstrap.servers" which has no default value.'
- kind: port-taken
  pattern: 'Socket server failed to bind to \S*:{port}: Address already in use'
  examples: 'org.apache.kafka.common.KafkaException: Socket server failed to bind to 0.0.0.0:9092: Address already in use.'
- kind: refused
  pattern: 'Failed to update metadata after'
  examples: 'org.apache.kafka.common.errors.TimeoutException: Failed to update metadata after 60000 ms.'
- kind: locked
  pattern: 'KeeperErrorCode = NodeExists'
  examples: 'org.apache.zookeeper.KeeperException$NodeExistsException: KeeperErrorCode = NodeExists'
- kind: disk-fails
  pattern: 'all log dirs in {file} have failed|Stopping serving (?:logs|replicas) in dir {file}'
  examples: 'ERROR Shutdown broker because all log dirs in /var/lib/kafka/data have failed (kafka.log.LogManager)'
- kind: missing-setting
  pattern: '{variable} must contain (?:the set of bootstrap controllers|a parseable set of (?:controllers|voters))'
  examples: 'org.apache.kafka.common.config.ConfigException: If using process.roles, controller.quorum.voters must contain a parseable set of voters.'
- kind: invalid-setting
  pattern: '{variable} cannot use the nonroutable meta-address|{variable} (?:listener names|must be a subset|must be (?:equal|the same))'
  examples: 'java.lang.IllegalArgumentException: requirement failed: advertised.listeners cannot use the nonroutable meta-address 0.0.0.0. Use a routable IP address.'
- kind: invalid-setting
  pattern: '\bport is deprecated\. Please use {variable}'
  meaning: 'it takes a variable that Kubernetes sets for a Service of the same name (NAME_PORT=tcp://ADDRESS:PORT) for one of its settings'
  advice: 'Set enableServiceLinks: false in the spec of the pods, or give the Service another name'
  examples: ['PORT is deprecated. Please use SCHEMA_REGISTRY_LISTENERS instead.', 'port is deprecated. Please use KAFKA_ADVERTISED_LISTENERS instead.']
- kind: corrupt
  pattern: 'CorruptRecordException|Found record size \d+ smaller than minimum record overhead|Corrupt index found'
  examples: 'org.apache.kafka.common.errors.CorruptRecordException: Found record size 0 smaller than minimum record overhead (14) in file /data/orders-0/00.log.'
- kind: tls-mismatch
  pattern: 'Unexpected Kafka request of type METADATA during SASL handshake|InvalidReceiveException: Invalid receive \(size = 3692956'
  examples: 'org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 369295616 larger than 104857600)'
- kind: tls-mismatch
  pattern: 'incorrect security\.protocol configuration|connecting to a (?:SSL|PLAINTEXT) (?:listener|broker listener)|connection to a PLAINTEXT broker listener'
  examples: 'sasl_ssl://kafka:9092/bootstrap: Disconnected while requesting ApiVersion: might be caused by incorrect security.protocol configuration (connecting to a SSL listener?)'
- kind: auth-method
  pattern: "SASL mechanism '?[\\w-]+'? (?:is )?not (?:enabled|supported)|UnsupportedSaslMechanism|Unsupported SASL mechanism|UNSUPPORTED_SASL_MECHANISM|IllegalSaslState|is (?:the )?broker configured for SASL|Unexpected handshake request with client mechanism"
  examples: ["org.apache.kafka.common.errors.UnsupportedSaslMechanismException: Client SASL mechanism 'PLAIN' not enabled in the server, enabled mechanisms are [SCRAM-SHA-512]", 'Broker: Unsupported SASL mechanism']
- kind: no-privilege
  pattern: '(?:Topic|Group|Cluster|Transactional Id) authorization failed|(?:TOPIC|GROUP|CLUSTER|TRANSACTIONAL_ID)_AUTHORIZATION_FAILED|not authorized to access (?:this )?(?:topic|group|cluster)'
  examples: ['Broker: Topic authorization failed', 'kafka server: The client is not authorized to access this topic']
- kind: not-a-member
  pattern: 'DUPLICATE_BROKER_REGISTRATION|DuplicateBrokerRegistrationException'
  meaning: 'a broker with its id is still registered'
  advice: 'See whether another pod runs with the same id. If that broker is dead, its registration ends by itself after its session timeout'
  examples: 'Unable to register broker 2 because the controller returned error DUPLICATE_BROKER_REGISTRATION'
- kind: connection-gone
  pattern: 'ProducerFencedException|after producer has been closed|Producer is closed forcefully|producer is disconnected'
  examples: ['java.lang.IllegalStateException: Cannot perform operation after producer has been closed', 'KafkaJSError: The producer is disconnected']
- kind: invalid-setting
  pattern: 'the node id (?P<value>\d+) must not be included in the set of voters'
  meaning: 'a broker has the node id of a controller'
  advice: 'Give the brokers ids that no controller has: node.id must differ from all ids in controller.quorum.voters. A broker that has data keeps its id, so change those of the controllers, if they are new'
  risk: 'a broker that starts with another id refuses the data of the old one'
  examples: 'java.lang.IllegalArgumentException: requirement failed: If process.roles contains just the ''broker'' role, the node id 0 must not be included in the set of voters controller.quorum.voters=Set(0, 1)'
- kind: invalid-setting
  pattern: 'the node id (?P<value>\d+) must be included in the set of voters'
  meaning: 'a controller is not among the voters'
  advice: 'Add its node.id to controller.quorum.voters of all members, or correct its node.id'
  examples: 'requirement failed: If process.roles contains the ''controller'' role, the node id 4 must be included in the set of voters controller.quorum.voters=Set(0, 1, 2)'
- kind: invalid-setting
  pattern: 'bookie\.BookieException\S*InvalidCookieException'
  meaning: 'the bookie has another address or other folders than when its data was written'
  advice: 'Compare bookieHost in the two cookies that the log shows. If it is the address of the pod, which changes with each start, set useHostNameAsBookieID=true, and let the bookie keep the name of its pod'
  risk: 'do not format the bookie or delete its cookie before all ledgers are known to be on enough others'
  examples: 'org.apache.bookkeeper.bookie.BookieException$InvalidCookieException: Cookie [4'
- kind: unreadable-record
  pattern: 'deseriali[sz]\w+ (?:key/value|key|value) for partition {name} at offset {offset}\b'
  meaning: 'it cannot read the record at one offset ({offset}) of a partition ({name}), and gets no further there'
  advice: 'Look at that record, and have it put aside (a dead letter topic; in Spring ErrorHandlingDeserializer). Or stop the consumers, and move the offset of their group past this one record. A restart reads it again'
  risk: 'a reset of the group to the latest offset skips all records that still wait'
  examples: 'org.apache.kafka.common.errors.RecordDeserializationException: Error deserializing key/value for partition scans-4 at offset 91882317. If needed, please seek past the record to continue consumption.'
- kind: unreadable-record
  pattern: '(?:fail|error|exception|cannot|could not|unable)\w*\b.{0,40}?\b(?:deseriali[sz]|decod|unmarshal|pars|convert|process)\w*\b.{0,160}?\btopic[ =:"'']+{name}\b.{0,20}?\bpartition[ =:"'']+{holder}\b.{0,20}?\boffset[ =:"'']+{offset}\b'
  meaning: 'it fails again and again at the record at one offset ({offset}) of a partition ({holder}) of a topic ({name})'
  advice: 'Look at that record, and have it put aside (a dead letter topic). Or stop the consumers, and move the offset of their group past this one record'
  risk: 'a reset of the group to the latest offset skips all records that still wait'
  examples: ['Exception caught during Deserialization, taskId: 0_1, topic: payments, partition: 2, offset: 8812', "failed to decode message: invalid character '<' looking for beginning of value topic=orders partition=3 offset=1881", "Error converting message value in topic 'orders' partition 1 at offset 55 and timestamp 1734489600000: Converting byte[] to Kafka Connect data failed"]
- kind: too-large
  pattern: 'RecordTooLargeException|The message is \d+ bytes when serialized which is larger than|MessageSizeTooLarge|Broker: Message size too large'
  meaning: 'a record is larger than the producer, the topic or the broker takes'
  advice: 'Send less in one record, or raise max.request.size of the producer and max.message.bytes of the topic alike'
  examples: 'org.apache.kafka.common.errors.RecordTooLargeException: The message is 1572931 bytes when serialized which is larger than 1048576, which is the value of the max.request.size configuration.'
- kind: no-room
  pattern: 'replication factor:? (?:[2-9]|\d\d) larger than available brokers: [1-9]'
  meaning: 'a topic is to have more copies than there are brokers'
  advice: 'Start as many brokers as copies are wanted, or lower the number where the topic comes from: offsets.topic.replication.factor, transaction.state.log.replication.factor and default.replication.factor of the brokers; config, offset and status.storage.replication.factor of Kafka Connect'
  examples: ['org.apache.kafka.common.errors.InvalidReplicationFactorException: Replication factor: 3 larger than available brokers: 1.', 'kafka.admin.AdminOperationException: replication factor: 3 larger than available brokers: 2']
- kind: no-leader
  pattern: 'replication factor:? \d+ larger than available brokers: 0'
  meaning: 'no broker has joined the cluster yet'
  advice: 'Look at the log of the brokers: whether they reach the controllers or ZooKeeper, and whether they say at the end that they have started'
  examples: 'org.apache.kafka.common.errors.InvalidReplicationFactorException: Replication factor: 1 larger than available brokers: 0.'
- kind: no-room
  pattern: "Number of alive brokers '\\d+' does not meet the required replication factor"
  routine: true
  examples: "Number of alive brokers '0' does not meet the required replication factor '1' for the offsets topic"
- kind: unresolved
  pattern: 'Error connecting to node {host}:{port} \(id: '
  examples: '[Producer clientId=console-producer] Error connecting to node events-0.events:9092 (id: 0 rack: null)'
- kind: too-large
  pattern: 'InvalidReceiveException: Invalid receive \(size = (?!3692956)'
  meaning: 'something that does not speak the protocol of Kafka calls its port, such as a browser, a probe by HTTP or a client with TLS at a port without it'
  advice: 'Compare the protocol of the client (security.protocol) with that of the listener on this port, and let probes open the port only (tcpSocket)'
  examples: 'org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 1212498244 larger than 524288)'
- kind: not-empty
  pattern: 'Found directory {file}, .{1,80} is not in the form of topic-partition'
  meaning: 'the folder of its data has one that is no topic ({file}), such as lost+found, which each new ext4 volume has'
  advice: 'Let Kafka keep its data in a folder below the root of the volume: log.dirs, or subPath of the volumeMount. If other programs write to the volume, give Kafka one of its own'
  risk: 'if the volume already has topics, a new path starts without them: then move only the foreign folder away'
  examples: "org.apache.kafka.common.KafkaException: Found directory /var/lib/kafka/data/lost+found, 'lost+found' is not in the form of topic-partition or topic-partition.uniqueId-delete (if marked for deletion)."
- kind: no-room
  pattern: 'target replication factor of {value} cannot be reached because only (?P<expected>\d+) broker'
  meaning: 'a topic is to have more copies than there are brokers ({expected})'
  advice: 'Start as many brokers as copies are wanted, or lower the number where the topic comes from: default.replication.factor and offsets.topic.replication.factor of the brokers, or the replicas of the KafkaTopic'
  examples: 'org.apache.kafka.common.errors.InvalidReplicationFactorException: Unable to replicate the partition 3 time(s): The target replication factor of 3 cannot be reached because only 1 broker(s) are registered.'
- kind: other-cluster
  pattern: 'INCONSISTENT_CLUSTER_ID|InconsistentClusterIdException(?!: The Cluster ID)'
  meaning: 'the members have different cluster ids: each has formatted its data with one of its own'
  advice: 'Give all controllers and brokers the same id (CLUSTER_ID, KAFKA_CLUSTER_ID or kraft.clusterId). A member keeps the one that is in meta.properties on its volume'
  steps:
    rebuild: 'Only one without data may be formatted anew'
  risk: 'delete no claim of a broker that has topics'
  examples: 'Unexpected error INCONSISTENT_CLUSTER_ID in VOTE response'
- kind: no-leader
  pattern: 'Failed to elect leader for partition {name} under strategy'
  meaning: 'no copy of a partition ({name}) that is up to date is there'
  advice: 'Bring back the broker that has it: kafka-topics.sh --describe --unavailable-partitions names it (Isr)'
  risk: 'unclean.leader.election.enable=true, or a new leader by force, loses the records that only the missing broker has'
  examples: 'kafka.common.StateChangeFailedException: Failed to elect leader for partition orders-0 under strategy OfflinePartitionLeaderElectionStrategy(false)'
- kind: no-leader
  pattern: 'fatal error while waiting for (?:the controller to acknowledge|the initial broker metadata|the controller quorum)'
  meaning: 'the controllers did not let the broker join'
  advice: 'Read the log of the controllers first: whether they have elected a leader, and why they refuse this broker. If they are silent about it, compare controller.quorum.voters (or bootstrap.servers), controller.listener.names and its protocol on both sides'
  examples: 'java.lang.RuntimeException: Received a fatal error while waiting for the controller to acknowledge that we are caught up'
- kind: invalid-setting
  pattern: '{variable} must be a listener name defined in'
  meaning: 'the listener that the brokers use among themselves has no advertised address'
  advice: 'Add this listener to advertised.listeners (KAFKA_ADVERTISED_LISTENERS), with an address that the other brokers reach, and to listener.security.protocol.map'
  examples: 'java.lang.IllegalArgumentException: requirement failed: inter.broker.listener.name must be a listener name defined in advertised.listeners. The valid options based on currently configured listeners are EXTERNAL'
- kind: not-permitted
  pattern: 'nio\.file\.AccessDeniedException: {file}'
  examples: 'java.nio.file.AccessDeniedException: /bitnami/kafka/data/.lock'
- kind: tls-mismatch
  pattern: '^at org\.apache\.kafka\.common\.network\.NetworkReceive\.read'
  meaning: 'a client of Kafka speaks plaintext to a port with TLS, and takes the answer for a message of immense length'
  advice: 'Give the client security.protocol=SSL (or SASL_SSL) and its truststore; the tools of Kafka read them from a file: --command-config, --producer.config or --consumer.config. More memory does not help'
  examples: 'at org.apache.kafka.common.network.NetworkReceive.readFrom(NetworkReceive.java:113)'
- kind: not-set-up
  pattern: 'No readable meta\.properties files found'
  meaning: 'the folder for its data was never formatted for a cluster'
  advice: 'For a new member: format it once with the id of the cluster (kafka-storage.sh format). If it had data, look first whether its own volume is mounted at log.dirs'
  risk: 'formatted anew, a member begins without its data'
  examples: 'java.lang.RuntimeException: No readable meta.properties files found.'
- kind: invalid-setting
  pattern: 'Cluster ID string {value} does not appear to be a valid UUID'
  meaning: 'the id of the cluster has not the form that Kafka wants'
  advice: 'For a new cluster create one with kafka-storage.sh random-uuid (22 characters), and give it to all members. For one that has data take the id in its meta.properties'
  examples: 'Cluster ID string orders-1 does not appear to be a valid UUID: Input string `orders-1` decoded as 6 bytes, which is not equal to the expected 16 bytes of a base64-encoded UUID'
- kind: invalid-setting
  pattern: 'advertised\.listeners config must not contain KRaft controller listeners'
  meaning: 'the listener of the controllers is among those that Kafka tells its clients'
  advice: 'Leave the controller listener out of advertised.listeners; it stays in listeners and controller.listener.names'
  examples: 'java.lang.IllegalArgumentException: requirement failed: The advertised.listeners config must not contain KRaft controller listeners from controller.listener.names when process.roles contains the broker role'
- kind: invalid-setting
  pattern: 'Unable to parse {value} to a broker endpoint'
  meaning: 'a listener lacks its name: each has the form NAME://HOST:PORT'
  advice: 'Write it as PLAINTEXT://:9092, say, in listeners and advertised.listeners'
  examples: "java.lang.IllegalArgumentException: Error creating broker listeners from '0.0.0.0:9092': Unable to parse 0.0.0.0:9092 to a broker endpoint"
- kind: twice
  pattern: 'Error while creating ephemeral at /brokers/ids/{name}, node already exists'
  routine: true
  meaning: 'ZooKeeper still knows a broker with this id: the one from before the restart, or a second one with the same id'
  advice: 'After a restart wait until the old session ends (zookeeper.session.timeout.ms, 18 seconds). If it stays so, two brokers have the same broker.id: give each its own'
  examples: "Error while creating ephemeral at /brokers/ids/0, node already exists and owner '72057645543325696' does not match current session '72057645543325700'"
- kind: too-slow
  pattern: 'Commit cannot be completed since the group has already rebalanced'
  meaning: 'the consumer worked on its records for longer than max.poll.interval.ms, so the group gave its partitions to another member'
  advice: 'Let it fetch fewer records at a time (max.poll.records), or raise max.poll.interval.ms (5 minutes), and find out what takes so long'
  risk: 'the records are delivered a second time'
  examples: 'org.apache.kafka.clients.consumer.CommitFailedException: Commit cannot be completed since the group has already rebalanced and assigned the partitions to another member.'
