# What producers, consumers, Kafka Connect and Schema Registry say.
software: Kafka
servers: [kafka, redpanda]
phrases:
- kind: refused
  pattern: 'Expiring \d+ record\(s\) for {name}:\d+ ms has passed since'
  meaning: 'no broker takes its records in time: it does not reach the one that leads the partition ({name}), or that is overloaded'
  advice: 'If no record arrives at all, compare advertised.listeners of the brokers with what this client can reach: only the first contact goes to the bootstrap address, records go to the advertised one. If it happens now and then, look at the load and the disks of the brokers'
  examples: 'org.apache.kafka.common.errors.TimeoutException: Expiring 5 record(s) for orders-0:120000 ms has passed since batch creation'
- kind: no-leader
  pattern: 'Group coordinator {host}:{port} .{0,60}is unavailable or invalid|CoordinatorNotAvailable|COORDINATOR_NOT_AVAILABLE|The (?:group )?coordinator is not available'
  over: 'Successfully (?:joined|synced) group|(?:Setting|Adding) newly assigned partitions|Consumer has joined the group'
  meaning: 'the broker that keeps the offsets of its group does not answer, or the topic __consumer_offsets has no leader'
  advice: 'Describe the topic __consumer_offsets: a partition without a leader lacks its brokers. On fewer than three brokers offsets.topic.replication.factor must not be above their number. If the leaders are there, this client does not reach the address that the broker advertises'
  risk: 'do not delete __consumer_offsets: all groups would begin anew'
  examples: ['[Consumer clientId=a, groupId=b] Group coordinator kafka-0.kafka:9092 (id: 2147483647 rack: null) is unavailable or invalid due to cause: coordinator unavailable. Rediscovery will be attempted.', 'org.apache.kafka.common.errors.CoordinatorNotAvailableException: The coordinator is not available.']
- kind: refused
  routine: true
  pattern: 'LEADER_NOT_AVAILABLE|LeaderNotAvailableException|There is no leader for this topic-partition'
  over: 'Successfully|newly assigned partitions|Discovered group coordinator'
  meaning: 'a partition has no leader: the topic was only just created, or the brokers with its copies are down or do not reach the controller'
  advice: 'Said once or twice after a topic was created, it means nothing. If it goes on, describe the topic (kafka-topics.sh --describe): "Leader: none" names the brokers that have to come back. With leaders there, this client does not reach the advertised addresses'
  examples: ['Error while fetching metadata with correlation id 1 : {orders=LEADER_NOT_AVAILABLE}', 'org.apache.kafka.common.errors.LeaderNotAvailableException: There is no leader for this topic-partition as we are in the middle of a leadership election.']
- kind: too-slow
  pattern: 'consumer was kicked out of the group|time between subsequent calls to poll\(\) was longer than|Application maximum poll interval \(\d+ms\) exceeded'
  meaning: 'it works longer on the records of one poll than max.poll.interval.ms allows, so it loses its partitions, and another consumer gets the same records again'
  advice: 'Let it fetch fewer records at once (max.poll.records), or raise max.poll.interval.ms above its longest work on them. See what that work waits for, such as a slow database'
  examples: ['org.apache.kafka.clients.consumer.CommitFailedException: Offset commit cannot be completed since the consumer is not part of an active group for auto partition assignment; it is likely that the consumer was kicked out of the group.', 'consumer poll timeout has expired. This means the time between subsequent calls to poll() was longer than the configured max.poll.interval.ms', '%4|1734489600.1|MAXPOLL|rdkafka#consumer-1| [thrd:main]: Application maximum poll interval (300000ms) exceeded by 80ms']
- kind: harmless
  pattern: 'The group is rebalancing, so a rejoin is needed|Attempt to heartbeat failed since group is rebalancing|The coordinator is not aware of this member|Request joining group due to:'
  meaning: 'the consumers of the group share out the partitions anew, as they do whenever one of them comes or goes'
  examples: ['KafkaJSProtocolError: The group is rebalancing, so a rejoin is needed', 'The coordinator is not aware of this member']
- kind: harmless
  pattern: 'NOT_LEADER_(?:OR_FOLLOWER|FOR_PARTITION)|NotLeader(?:OrFollower|ForPartition)Exception|not the leader for (?:that|some) (?:topic-)?partition|Node -?\d+ disconnected\.$'
  meaning: 'another broker leads the partition now, as after each restart of a broker, and the client asks for the new leader'
  examples: ['org.apache.kafka.common.errors.NotLeaderForPartitionException: This server is not the leader for that topic-partition.', '[Consumer clientId=a, groupId=b] Node 2 disconnected.']
- kind: harmless
  pattern: 'InstanceAlreadyExistsException: kafka\.(?:consumer|producer|admin\.client)|The configuration ''[\w.-]+'' was supplied but isn''t a known config'
  examples: ['javax.management.InstanceAlreadyExistsException: kafka.consumer:type=app-info,id=orders-0', "The configuration 'sasl.jaas.config' was supplied but isn't a known config."]
- kind: twice
  pattern: 'another consumer with the same group\.instance\.id|FencedInstanceIdException'
  meaning: 'two consumers have the same group.instance.id, so each throws the other out'
  advice: 'Give each consumer an id of its own, such as the name of its pod in a StatefulSet, or set no group.instance.id'
  examples: 'org.apache.kafka.common.errors.FencedInstanceIdException: The broker rejected this static consumer since another consumer with the same group.instance.id has registered with a different member.id.'
- kind: unreadable-record
  pattern: 'schemas\.enable requires|to deserialize plain JSON data, set schemas\.enable=false'
  meaning: 'the records are plain JSON, and the converter expects each to bring its schema'
  advice: 'Set value.converter.schemas.enable=false, and key.converter.schemas.enable=false for keys in JSON, in the connector. A sink that needs a schema, such as that for JDBC, needs other records: with schema, or Avro'
  examples: 'org.apache.kafka.connect.errors.DataException: JsonConverter with schemas.enable requires "schema" and "payload" fields and may not contain additional fields. If you are trying to deserialize plain JSON data, set schemas.enable=false in your converter configuration.'
- kind: unreadable-record
  pattern: 'Unknown magic byte'
  meaning: 'the record was not written with Schema Registry, but its reader expects that'
  advice: 'Read the topic in the form in which it is written (StringDeserializer, or the JsonConverter of Connect), for keys and values each. If only some records are so, another program writes to the topic, too: put those aside'
  examples: 'org.apache.kafka.common.errors.SerializationException: Unknown magic byte!'
- kind: unreadable-record
  pattern: 'ConnectException: Tolerance exceeded in error handler'
  meaning: 'a connector has stopped at a record that it cannot convert'
  advice: 'The "Caused by" below it says why: mostly the converter does not fit the form of the records. If it is only one record, set errors.tolerance=all with a dead letter topic (errors.deadletterqueue.topic.name). Then restart the task'
  risk: 'errors.tolerance=all without a dead letter topic loses such records without a word'
  examples: 'org.apache.kafka.connect.errors.ConnectException: Tolerance exceeded in error handler'
- kind: immutable
  pattern: 'Schema being registered is incompatible with an earlier schema(?: for subject \W*{name})?'
  meaning: 'the new schema of the topic ({name}) would make old records or old readers fail, so Schema Registry refuses it'
  advice: 'Give new fields a default, and remove or retype none; "details" names the field. If the change is meant, write to a new topic, or lower the compatibility of this one subject once all its readers can do without it'
  risk: 'do not delete the subject: records that exist could no longer be read'
  examples: 'RestClientException: Schema being registered is incompatible with an earlier schema for subject "orders-value"; error code: 409'
- kind: refused
  pattern: '(?:Timed out|Failed) trying to create or validate schema topic'
  meaning: 'Schema Registry cannot use its topic _schemas: it does not reach the brokers, has no right to it, or too few of them are there for its copies'
  advice: 'Read the "Caused by" below it. Compare SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS, its protocol and login with the listener of the brokers; on fewer than three brokers set kafkastore.topic.replication.factor to their number'
  examples: 'StoreInitializationException: Timed out trying to create or validate schema topic configuration'
- kind: missing-setting
  pattern: 'Could not find a ''KafkaClient'' entry in the JAAS configuration'
  meaning: 'the client is to log in (SASL), and is given no user'
  advice: 'Set sasl.jaas.config for this client, with the login module of its mechanism, the user and the password, or KAFKA_OPTS with the file that has them. Kafka Connect wants them for producer. and consumer., too'
  examples: "java.lang.IllegalArgumentException: Could not find a 'KafkaClient' entry in the JAAS configuration. System property 'java.security.auth.login.config' is not set"
