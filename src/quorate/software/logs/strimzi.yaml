software: Strimzi
phrases:
- kind: harmless
  pattern: 'Failed to acquire lock (?:lock::|Kafka\w*::)|Reconciliation is in progress'
  examples: ['Reconciliation #7(timer) Kafka(shop/events): Failed to acquire lock lock::shop::Kafka::events within 10000ms.', 'KafkaUser-ControllerLoop-2: Failed to acquire lock KafkaUser::shop::orders. The resource will be re-queued for later.']
- kind: unfinished
  pattern: 'while waiting for (?:Service|Ingress|Route) resource {name} in namespace \S+ to be (?:addressable|ready)'
  meaning: 'the address by which clients outside reach Kafka ({name}) does not come, and until then its operator starts no brokers'
  advice: 'Look at the events of that Service: it waits for a load balancer, which the cloud or a controller such as MetalLB has to make. Without one, give the listener the type nodeport or ingress'
  examples: 'Exceeded timeout of 300000ms while waiting for Service resource events-kafka-external-bootstrap in namespace shop to be addressable'
- kind: unfinished
  pattern: 'while waiting for (?:Pods|Pod|StatefulSet|StrimziPodSet|Deployment) resource {name} in namespace \S+ to be ready'
  meaning: 'its operator waits for pods that do not become ready ({name}): why, their own state and log say'
  advice: 'Look at that pod or workload first: whether it is scheduled, what its events say, and what its log says last'
  examples: 'Exceeded timeout of 300000ms while waiting for Pods resource events-zookeeper-0 in namespace shop to be ready'
- kind: invalid-setting
  pattern: 'InvalidResourceException: {value}$'
  meaning: 'its operator does not accept the custom resource'
  advice: 'Correct the field that the message names in the custom resource: until then nothing of it is changed'
  examples: 'io.strimzi.operator.cluster.model.InvalidResourceException: Kafka version 2.3.0 has a broken or unsupported listener configuration'
- kind: other-release
  pattern: 'Unsupported Kafka\.spec\.kafka\.version: {version}|Version {version} is not supported\. Supported versions are'
  meaning: 'this version of the operator cannot run the version of Kafka that the custom resource names ({version})'
  advice: 'Before you upgrade the operator, bring Kafka to a version that both the old and the new one support'
  risk: 'do not skip a version: the format of the metadata changes'
  examples: 'UnsupportedKafkaVersionException: Unsupported Kafka.spec.kafka.version: 2.8.0. Supported versions are: [3.1.0, 3.2.0]'
- kind: immutable
  pattern: 'Only the following changes to Kafka storage are allowed'
  meaning: 'the storage of brokers that exist cannot be changed so: its operator keeps the old one'
  advice: 'Put the old storage back into the custom resource. A larger size is allowed. For another class or type add a node pool with it, move the partitions there, and remove the old pool then'
  risk: 'do not delete the Kafka resource to change it: the claims may go with it (deleteClaim)'
  examples: 'Only the following changes to Kafka storage are allowed: changing the deleteClaim flag, adding volumes to Jbod storage or removing volumes from Jbod storage'
- kind: missing-object
  pattern: 'No KafkaNodePools? found for Kafka cluster {name}'
  meaning: 'the Kafka resource has no node pool that belongs to it ({name})'
  advice: 'Create a KafkaNodePool in the same namespace, with the label strimzi.io/cluster set to the name of the Kafka resource, and at least one replica with the role controller'
  examples: 'InvalidConfigurationException: No KafkaNodePools found for Kafka cluster events'
- kind: unfinished
  pattern: 'Cannot (?:scale down brokers|remove the broker role from nodes) .{1,80} because .{1,80}assigned partition-replicas'
  meaning: 'its operator removes no broker that still has partitions'
  advice: 'Move them to the other brokers first: a KafkaRebalance with mode remove-brokers, or kafka-reassign-partitions.sh. Until then set the replicas back'
  risk: 'do not switch the check off (skip-broker-scaledown-check): partitions without another copy would be lost'
  examples: 'Cannot scale down brokers [3] because [3] have assigned partition-replicas'
- kind: immutable
  pattern: 'Replication factor change not supported, but required for partitions|Decreasing partitions not supported|Changing spec\.topicName is not supported'
  meaning: 'a KafkaTopic asks for what cannot be changed in the topic that exists'
  advice: 'Set the field back to what the topic has (kafka-topics.sh --describe). Another number of copies needs Cruise Control or kafka-reassign-partitions.sh; fewer partitions need a new topic'
  risk: 'do not delete the KafkaTopic to get rid of the message: the topic and its records go with it'
  examples: 'Replication factor change not supported, but required for partitions [0, 1]'
- kind: missing-object
  pattern: "Resource lacks label '?strimzi\\.io/cluster"
  meaning: 'the custom resource does not say to which cluster it belongs, so its operator leaves it alone'
  advice: 'Set the label strimzi.io/cluster to the name of the Kafka (for a KafkaConnector of the KafkaConnect) resource'
  examples: "Resource lacks label 'strimzi.io/cluster': No connect cluster in which to create this connector."
- kind: refused
  pattern: "Unable to connect to zookeeper server '(?P<host>[\\w-]+-zookeeper-client[\\w.-]*):(?P<port>\\d+)'"
  meaning: 'the ZooKeeper of Strimzi answers only pods of Strimzi itself, with certificates of the cluster, and a network policy keeps all others out'
  advice: 'Let programs call Kafka (the bootstrap Service), not ZooKeeper. For topics and users let the Kafka resource create its own operators (spec.entityOperator): they get the certificates'
  examples: "org.I0Itec.zkclient.exception.ZkTimeoutException: Unable to connect to zookeeper server 'events-zookeeper-client:2181' with timeout of 20000 ms"
- kind: unfinished
  pattern: 'Pod (?P<name>[\w-]+) is unschedulable or is not starting|FatalProblem: Pod is unschedulable or is not starting'
  meaning: 'the operator wants to restart a pod of Kafka that does not start ({name}), so it changes nothing more'
  advice: 'See why that pod does not start: its events (node, claim, image) and its log. The operator goes on by itself then'
  examples: 'io.strimzi.operator.cluster.operator.resource.KafkaRoller$FatalProblem: Pod is unschedulable or is not starting'
- kind: invalid-setting
  pattern: 'contains object at path {name} with an unknown property: {variable}'
  meaning: 'this version of the operator does not know a field of the custom resource, and ignores it'
  advice: 'Correct the name or place of the field, or use the form of this version: its examples and API reference show it'
  examples: 'Resource Kafka(kafka/events) contains object at path spec.kafka.listeners with an unknown property: plain'
