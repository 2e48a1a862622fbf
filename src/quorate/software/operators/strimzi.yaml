name: Strimzi
version: 1.2.0
source: >-
  read in github.com/strimzi/strimzi-kafka-operator at 8541da1, in cluster-operator/.../model: the PDB in KafkaCluster.java
  and PodDisruptionBudgetUtils.java; a pool's template in KafkaPool.java; pods in WorkloadUtils.java; the settings in
  KafkaSpecChecker.java. CHANGELOG.md of 0.49 for rack. Resources without node pools, and ZooKeeper, are as in 0.45.2
group: kafka.strimzi.io
kind: Kafka
versions: [v1, v1beta2]
name-label: strimzi.io/cluster
labels: {strimzi.io/kind: Kafka}

defaults:
  spec:
    kafka:
      replicas: 0
      config: {}
      storage: {type: ""}
      template: {pod: {}, podDisruptionBudget: {maxUnavailable: 1}}
    zookeeper:
      replicas: 0
      storage: {type: ""}
      template: {pod: {}, podDisruptionBudget: {maxUnavailable: 1}}

related:
  pools:
    kind: KafkaNodePool
    needs-resource: true
    defaults: {spec: {replicas: 0, roles: [], storage: {type: ""}}}
    where: ${item.metadata.labels[?"strimzi.io/cluster"] == optional.of(name)}
  own_budgets:
    group: policy
    kind: PodDisruptionBudget
    defaults: {spec: {selector: {matchLabels: {}}}}
    where: ${item.spec.selector.matchLabels[?"strimzi.io/cluster"] == optional.of(name)}
  topics:
    kind: KafkaTopic
    defaults: {spec: {}}
    where: ${item.metadata.labels[?"strimzi.io/cluster"] == optional.of(name) && has(item.spec.replicas)}

variables:
  config: ${spec.kafka.config}
  has_zookeeper: ${spec.zookeeper.replicas > 0}
  # `at`: where the fields are, below the spec of `object`. A pool's pod template replaces that of the Kafka as a whole.
  groups:
  - for-each: {pool: "${pools}"}
    name: ${pool.metadata.name}
    component: kafka
    object: ${pool}
    at: ""
    fields: ${pool.spec}
    roles: ${pool.spec.roles}
    pod: ${pool.spec.?template.?pod.orValue(spec.kafka.template.pod)}
  - if: ${size(pools) == 0}
    name: kafka
    component: kafka
    object: ${resource}
    at: /kafka
    fields: ${spec.kafka}
    roles: [broker]
    pod: ${spec.kafka.template.pod}
  - if: ${has_zookeeper}
    name: zookeeper
    component: zookeeper
    object: ${resource}
    at: /zookeeper
    fields: ${spec.zookeeper}
    roles: []
    pod: ${spec.zookeeper.template.pod}
  brokers: ${groups.filter(g, "broker" in g.roles).map(g, int(g.fields.replicas)).sum()}
  by_topics: ${!("default.replication.factor" in config) && size(topics) > 0}
  factor: '${by_topics ? topics.map(t, int(t.spec.replicas)).min() : int(config[?"default.replication.factor"].orValue(dyn(1)))}'
  in_sync: ${int(config[?"min.insync.replicas"].orValue(dyn(1)))}

not-judged:
- if: ${size(pools) == 0 && (spec.kafka.replicas == 0 || !has_zookeeper)}
  text: "no KafkaNodePool with the label strimzi.io/cluster: ${name} is among these manifests"
- if: ${!has_zookeeper && !groups.exists(g, "controller" in g.roles)}
  text: no KafkaNodePool with the role controller is among these manifests
- if: ${!groups.exists(g, "broker" in g.roles)}
  text: no KafkaNodePool with the role broker is among these manifests
- for-each: {group: "${groups}"}
  if: ${!(group.fields.storage.type in ["ephemeral", "persistent-claim", "jbod"])}
  text: the storage of ${group.name} has no known type

assumed:
- if: ${size(own_budgets) > 0}
  text: the operator makes its PodDisruptionBudget, as it does unless STRIMZI_POD_DISRUPTION_BUDGET_GENERATION is false
  checks: [budgets-overlap]
- if: ${by_topics}
  text: each topic has ${factor} or more replicas, as its KafkaTopics have

sets:
- for-each: {group: "${groups}"}
  written-in: ${group.object}
  variables:
    storage: ${group.fields.storage}
    volumes: '${storage.type == "jbod" ? storage.volumes : [storage]}'
    claimed: ${volumes.filter(v, v.type == "persistent-claim")}
    is_kafka: ${group.component == "kafka"}
  name: ${name}-${group.name}
  replicas: ${group.fields.replicas}
  labels:
    strimzi.io/name: ${name}-${group.component}
    strimzi.io/pool-name: '${group.at == "" ? optional.of(group.name) : optional.none()}'
  software: '${!is_kafka ? "zookeeper" : has_zookeeper ? "kafka-zookeeper" : "kafka"}'
  spec:
    serviceName: '${name}-${is_kafka ? "kafka-brokers" : "zookeeper-nodes"}'
    persistentVolumeClaimRetentionPolicy:
      if: ${claimed.exists(v, v.?deleteClaim.orValue(false))}
      whenDeleted: Delete
  overrides:
  - spec:
      template:
        metadata:
          labels:
            strimzi.io/component-type: ${group.component}
            strimzi.io/controller-name: ${name}-${group.name}
            strimzi.io/broker-role: ${string("broker" in group.roles)}
            strimzi.io/controller-role: ${string("controller" in group.roles)}
            app.kubernetes.io/name: ${group.component}
            app.kubernetes.io/instance: ${name}
            app.kubernetes.io/part-of: strimzi-${name}
            app.kubernetes.io/managed-by: strimzi-cluster-operator
  - spec: {template: {metadata: {labels: "${group.pod.?metadata.?labels}"}}}
  pod:
    affinity: ${group.pod.?affinity}
    topologySpreadConstraints: ${group.pod.?topologySpreadConstraints}
    tolerations: ${group.pod.?tolerations}
    priorityClassName: ${group.pod.?priorityClassName}
    terminationGracePeriodSeconds: ${group.pod.?terminationGracePeriodSeconds}
    containers:
    - name: ${group.component}
      image: quay.io/strimzi/kafka:latest-kafka-${spec.kafka.?version.orValue("latest")}
      resources: ${group.fields.?resources}
      # The operator writes these into server.properties.
      env:
      - {if: "${is_kafka && !has_zookeeper}", name: process.roles, value: "${group.roles.join(',')}"}
      - {if: "${is_kafka && !has_zookeeper}", name: CLUSTER_ID, value: "${name}"}
      - {if: "${is_kafka && has_zookeeper}", name: zookeeper.connect, value: "${name}-zookeeper-nodes:2181"}
      - {if: "${is_kafka}", name: default.replication.factor, value: "${string(factor)}"}
      - {if: "${is_kafka}", name: min.insync.replicas, value: "${string(in_sync)}"}
      - {if: "${is_kafka && has(spec.kafka.rack)}", name: broker.rack, value: zone}
      readinessProbe:
        exec: {command: ['/opt/kafka/${is_kafka ? "kafka_readiness" : "zookeeper_healthcheck"}.sh']}
      volumeMounts:
      - {for-each: {volume: "${volumes}"}, name: "data-${volume_index}", mountPath: "/var/lib/${group.component}/data-${volume_index}"}
    volumes:
    - {for-each: {volume: "${volumes}"}, if: "${volume.type == 'ephemeral'}", name: "data-${volume_index}", emptyDir: {}}
  claims:
  - for-each: {volume: "${volumes}"}
    if: ${volume.type == "persistent-claim"}
    metadata: {name: "data-${volume_index}"}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: ${volume.?class}
      resources: {requests: {storage: "${volume.size}"}}
  fixes:
  - if: ${is_kafka && !("controller" in group.roles)}
    of: /spec/replicas
    set:
      /spec${group.at}/replicas: ${value}
    note: existing partitions stay on their brokers until they are reassigned
  - {if: "${!is_kafka}", of: /spec/replicas, set: {/spec/zookeeper/replicas: "${value}"}}
  - if: ${"controller" in group.roles}
    of: /spec/replicas
    note: change the replicas of the KafkaNodePool before the cluster is created; Strimzi cannot scale its controllers later
  - of: /spec/template/spec
    set:
      /spec${group.at}/template/pod: ${group.pod}
      /spec${group.at}/template/pod/affinity: ${value.?affinity}
      /spec${group.at}/template/pod/topologySpreadConstraints: ${value.?topologySpreadConstraints}
      /spec${group.at}/template/pod/terminationGracePeriodSeconds: ${value.?terminationGracePeriodSeconds}
  - of: /spec/volumeClaimTemplates
    note: add a KafkaNodePool with storage of the type persistent-claim, and move the partitions there; a pool's type cannot be changed
  - of: /spec/persistentVolumeClaimRetentionPolicy
    note: set deleteClaim to false in its storage

objects:
- for-each: {component: '${has_zookeeper ? ["kafka", "zookeeper"] : ["kafka"]}'}
  variables:
    nodes: ${groups.filter(g, g.component == component).map(g, int(g.fields.replicas)).sum()}
    allowed: ${spec[component].template.podDisruptionBudget.maxUnavailable}
  # With 0 the Drain Cleaner answers an eviction by letting the operator restart the pod, one at a time.
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: "${name}-${component}"}
    spec:
      maxUnavailable: ${[int(allowed), 1].max()}
      selector:
        matchLabels: {strimzi.io/cluster: "${name}", strimzi.io/kind: Kafka, strimzi.io/name: "${name}-${component}"}
  fixes:
  - of: /spec/maxUnavailable
    set:
      /spec/${component}/template/podDisruptionBudget/maxUnavailable: ${value}

mistakes:
- for-each: {group: "${groups}"}
  if: >-
    ${group.fields.replicas > 0 && (group.fields.storage.type == "ephemeral"
    || group.fields.storage.?volumes.orValue([]).exists(v, v.type == "ephemeral"))}
  written-in: ${group.object}
  severity: error
  field: spec${group.at.replace("/", ".")}.storage
  message: >-
    the storage of ${name}-${group.name} is ephemeral: ${"broker" in group.roles ? "its messages are" : "the cluster's metadata is"}
    lost with its pods
  why: an emptyDir is deleted with its pod, at each drain and update; unreplicated data is lost
  fix: use storage of the type persistent-claim
  risk: the operator does not change the type in a running cluster. Add a KafkaNodePool and move the partitions, or start over
- if: ${brokers > 1 && factor == 1}
  field: spec.kafka.config
  message: '${by_topics ? "a KafkaTopic has one replica" : "topics have one replica by default"}, although there are ${brokers} brokers'
  why: the partitions of a broker are offline while it restarts, and lost with its volume
  fix: give each topic ${[brokers, 3].min()} replicas, by default.replication.factor and in the KafkaTopics
  risk: existing topics keep their replicas until they are reassigned
- if: ${brokers > 1 && in_sync > 1 && in_sync >= [factor, brokers].min()}
  drill: rolling-update
  severity: error
  field: spec.kafka.config.min.insync.replicas
  message: min.insync.replicas is ${in_sync} with ${[factor, brokers].min()} replicas, so writes stop while any of them is down
  why: producers with acks=all, the default, get NotEnoughReplicas at each drain and update
  fix: use at least three brokers and replicas, and one less for min.insync.replicas
- for-each: {component: '${has_zookeeper ? ["kafka", "zookeeper"] : ["kafka"]}'}
  if: ${spec[component].template.podDisruptionBudget.maxUnavailable == 0}
  severity: note
  field: spec.${component}.template.podDisruptionBudget.maxUnavailable
  message: its PodDisruptionBudget allows no eviction, so a drain completes only if Strimzi's Drain Cleaner is installed
  fix: install the Drain Cleaner, or allow one eviction

behaviour:
  volumes: >-
    To expand, raise the size in spec.storage of the KafkaNodePool. For another class or smaller volumes of brokers, add a
    KafkaNodePool, move the partitions there with a KafkaRebalance in the mode remove-brokers, and then delete the old pool
    ("Managing storage using node pools" in Strimzi's documentation)
  updates: one pod at a time, while no partition falls below min.insync.replicas; the active controller last
