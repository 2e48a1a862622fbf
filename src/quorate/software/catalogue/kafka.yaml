name: Kafka
rank: 50
leadership: shared
recognise:
- images: [kafka, cp-server]
- text: ^\s*process\.roles\s*=|^KAFKA_(?:CFG_)?PROCESS_ROLES=
settings:
  session-timeout:
    read: (?:^|[._])broker[._]session[._]timeout[._]ms\s*[=:]\s*(\d+)
    default: 9s
    unit: ms
  replication-factor:
    read: (?:(?:^|[_ ])default[._]replication[._]factor\s*[=:]\s*|--replication-factor[= ]+)["']?(\d+)
    in-clients: true
    default: "1"
  min-insync-replicas:
    read: (?:^|[_ ])min[._]insync[._]replicas\s*[=:]\s*(\d+)
    default: "1"
server:
  names: [kafka]
  port: 9092
  keeps: [messages]
  metrics: {kafka: Kafka's exporter}
  programs: [kafka-server-start.sh, kafka-server-start, kafka.Kafka]
replication:
  needed: one
  needed-setting: min-insync-replicas
  factor-setting: replication-factor
  needs-members:
  - name: offsets.topic.replication.factor
    read: (?<![.a-z])offsets[._]topic[._]replication[._]factor(?:["']?[ \t]*[=:][ \t]*["']?(\d+))?
    otherwise: no consumer group works
    default: 3
    default-in: (?:apache/kafka(?:-native)?|/cp-kafka|/cp-server)(?:[:@]|$)
  - name: transaction.state.log.replication.factor
    read: (?<![.a-z])transaction[._]state[._]log[._]replication[._]factor(?:["']?[ \t]*[=:][ \t]*["']?(\d+))?
    otherwise: no transaction works
  - name: default.replication.factor
    read: (?<![.a-z])default[._]replication[._]factor(?:["']?[ \t]*[=:][ \t]*["']?(\d+))?
    otherwise: topics with the default factor cannot be created
  - name: min.insync.replicas
    read: (?<![.a-z])min[._]insync[._]replicas(?:["']?[ \t]*[=:][ \t]*["']?(\d+))?
    otherwise: writes with acks=all fail
  zone-aware-if: ^\s*broker\.rack\s*=|^KAFKA_(?:CFG_)?BROKER_RACK=|rack\.id
  waits-for-all: true
  enable-with: default.replication.factor=3 and min.insync.replicas=2 on at least three brokers (existing topics keep their replication factor)
failover:
  takes:
    stopped: [0, 1]
    killed: {of: session-timeout, plus: [-2, 1]}
    hung: {of: session-timeout, plus: [-2, 1]}
members:
  # kafka.apache.org/documentation/#basic_ops_decommissioning_brokers
  # kafka.apache.org/43/operations/kraft
  remove-first: move its partitions away with kafka-reassign-partitions.sh. A controller needs `kafka-metadata-quorum.sh remove-controller`, which only a dynamic quorum has
  groups-by: ^(?:CLUSTER_ID|KAFKA_(?:KRAFT_|CFG_)?CLUSTER_ID)=([\w-]+)
  arbiter-if: ^\s*process\.roles\s*=\s*controller\s*$|^KAFKA_(?:CFG_)?PROCESS_ROLES=controller$
  no-vote-if: ^\s*process\.roles\s*=\s*broker\s*$|^KAFKA_(?:CFG_)?PROCESS_ROLES=broker$
storage:
  initial:
  - names: [CLUSTER_ID, KAFKA_CLUSTER_ID, KAFKA_KRAFT_CLUSTER_ID]
    effect: refuses
    why: &stored meta.properties in the data has the ids of the cluster and the node, and the server refuses to start with others
    random: true
  - names: [KAFKA_NODE_ID, KAFKA_CFG_NODE_ID, KAFKA_BROKER_ID, KAFKA_CFG_BROKER_ID]
    effect: refuses
    why: *stored
  second-server: refuses
  directories:
    data: [KAFKA_LOG_DIRS, KAFKA_CFG_LOG_DIRS, log.dirs, KAFKA_LOG_DIR, log.dir]
    metadata log: [KAFKA_METADATA_LOG_DIR, KAFKA_CFG_METADATA_LOG_DIR, metadata.log.dir]
  images:
  - image: apache/kafka
    paths: {data: /tmp/kafka-logs}
    volumes: [/var/lib/kafka/data]
    group: 1000
    lost-found: &foreign Found directory lost+found, which is not in the form of topic-partition
  - {image: apache/kafka-native, paths: {data: /tmp/kafka-logs}, group: 1000, lost-found: *foreign}
  - {image: 'cp-(?:kafka|server)', paths: {data: /var/lib/kafka/data}, volumes: [/var/lib/kafka/data], group: 1000, lost-found: *foreign}
  - {image: 'bitnami\w*/kafka', paths: {data: /bitnami/kafka/data}, group: 1001}
  - {image: wurstmeister/kafka, paths: {data: /kafka/kafka-logs-$HOSTNAME}, volumes: [/kafka]}
  source: github.com/apache/kafka (docker/), confluentinc/kafka-images, bitnami/containers, wurstmeister/kafka-docker
clients:
  grant: kafka-acls.sh --add, or KafkaUser with Strimzi
  redirected: '\[(?:Producer|Consumer|AdminClient) clientId=|rdkafka#(?:producer|consumer)|"logger":"kafkajs"|\bKafkaJS\w*Error|<BrokerConnection (?:client|node)_id='
  errors:
    refused: '[AdminClient clientId=adminclient-1] Connection to node -1 ({host}/{address}:{port}) could not be established. Node may not be available.'
    unresolved: 'Couldn''t resolve server {host}:{port} from bootstrap.servers as DNS resolution failed for {host}'
    timeout: '[AdminClient clientId=adminclient-1] Connection to node -1 ({host}/{address}:{port}) could not be established. Node may not be available.'
    dns-timeout: 'Couldn''t resolve server {host}:{port} from bootstrap.servers as DNS resolution failed for {host}'
health:
  probes:
  - read: kafka_readiness
    checks: member
  # A broker opens its port when a controller has registered it. If it votes itself, that needs other members.
  - read: ^port (?!.*(?:controller|9093))
    where: process[._]roles\s*=\s*(?:broker\s*,\s*controller|controller\s*,\s*broker)
    checks: joined
  ready-as-replica: true
  group-probes:
  - read: under-replicated-partitions
  listener:
    port: 9092
    port-settings:
    - (?:^[ \t]*|^KAFKA_(?:CFG_)?|--override )listeners *= *(\S+)
    other-ports: [9093]
  readiness:
  - image: kafka
    probe: {tcpSocket: {port: 9092}}
    after-join: true
    if-declared: true
upgrades:
- name: Kafka
  image: (?:^|/)kafka(?:-native)?$
  version: ['-kafka-(\d+(?:\.\d+)+)', ':2\.1\d-(\d+(?:\.\d+)+)', '^(?!.*strimzi).*:v?(\d+(?:\.\d+){0,2})(?![0-9a-z])']
  newest: "4"
  needs: {"4.0": "3.3"}
  changes:
  - effect: manual
    at: ["4.0"]
    only-if: &zookeeper 'zookeeper[._]connect\s*[=:]\s*[^\s"'']'
    why: Kafka 4 has no ZooKeeper mode. Migrate to KRaft on 3.9 first
  - effect: conditional
    why: &finalized it can be undone only until metadata.version or inter.broker.protocol.version is raised
  source: https://kafka.apache.org/40/documentation.html#upgrade
- name: Confluent Platform
  image: (?:^|/)cp-(?:kafka|server)$
  oldest: "5"
  newest: "8"
  changes:
  - {effect: manual, at: ["8.0"], only-if: *zookeeper, why: version 8 has no ZooKeeper mode. Migrate to KRaft on 7.9 first}
  - {effect: conditional, why: *finalized}
  source: https://docs.confluent.io/platform/current/installation/upgrade.html
source: documented (Kafka 4.3); a planned stop is from general knowledge
basis: documented
