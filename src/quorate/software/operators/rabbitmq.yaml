name: RabbitMQ Cluster Operator
version: 2.22.3
source: >-
  read in github.com/rabbitmq/cluster-operator: defaults in api/v1beta1/rabbitmqcluster_types.go; internal/resource/statefulset.go
  and configmap.go; internal/metadata/label.go. It makes no PodDisruptionBudget and no anti-affinity
group: rabbitmq.com
kind: RabbitmqCluster
versions: [v1beta1]
name-label: app.kubernetes.io/name
labels: {app.kubernetes.io/component: rabbitmq, app.kubernetes.io/part-of: rabbitmq}

defaults:
  spec:
    replicas: 1
    image: rabbitmq:management
    terminationGracePeriodSeconds: 604800
    persistence: {storage: 10Gi}
    rabbitmq: {additionalConfig: ""}
    override: {statefulSet: {spec: {}}}

variables:
  has_claim: ${!string(spec.persistence.storage).matches("^0+[A-Za-z]*$")}
  override: ${spec.override.statefulSet.spec}
  default_resources: {requests: {cpu: "1", memory: 2Gi}, limits: {cpu: "2", memory: 2Gi}}

sets:
- name: ${name}-server
  replicas: ${spec.replicas}
  spec:
    serviceName: ${name}-nodes
    # The resource owns its PVCs.
    persistentVolumeClaimRetentionPolicy: {if: "${has_claim}", whenDeleted: Delete}
  pod:
    terminationGracePeriodSeconds: ${spec.terminationGracePeriodSeconds}
    tolerations: ${spec.?tolerations}
    affinity: ${spec.?affinity}
    topologySpreadConstraints:
    - if: ${resource.metadata.?annotations[?"rabbitmq.com/disable-default-topology-spread-constraints"].orValue("") != "true"}
      maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
      labelSelector: {matchLabels: {app.kubernetes.io/name: "${name}"}}
    containers:
    - name: rabbitmq
      image: ${spec.image}
      resources: ${spec.?resources.orValue(default_resources)}
      env:
      - {name: RABBITMQ_NODENAME, value: "rabbit@$(MY_POD_NAME).${name}-nodes"}
      # It stands for the files in conf.d.
      - name: RABBITMQ_CONFIG
        value: |

          cluster_formation.peer_discovery_backend = rabbit_peer_discovery_k8s
          ${spec.rabbitmq.additionalConfig}
      ports: [{name: amqp, containerPort: 5672}]
      readinessProbe: {tcpSocket: {port: amqp}, initialDelaySeconds: 10, timeoutSeconds: 5}
      lifecycle:
        preStop: {exec: {command: [/bin/bash, -c, rabbitmq-upgrade await_online_quorum_plus_one && rabbitmq-upgrade drain]}}
      volumeMounts: [{name: persistence, mountPath: /var/lib/rabbitmq/mnesia/}]
    volumes:
    - {if: "${!has_claim}", name: persistence, emptyDir: {}}
  claims:
  - if: ${has_claim}
    metadata: {name: persistence}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: ${spec.persistence.?storageClassName}
      resources: {requests: {storage: "${spec.persistence.storage}"}}
  overrides:
  - spec: ${override.transformMap(key, field, key != "volumeClaimTemplates" || has_claim, field)}
  fixes:
  - of: /spec/volumeClaimTemplates
    note: create a cluster with spec.persistence.storage above 0, and move the clients to it
  - {of: /spec/replicas, set: {/spec/replicas: "${value}"}}
  - {of: /spec/template/spec/affinity, set: {/spec/affinity: "${value}"}}
  - {of: /spec/template/spec/terminationGracePeriodSeconds, set: {/spec/terminationGracePeriodSeconds: "${value}"}}
  # The schema of the override requires containers.
  - of: /spec/template/spec/topologySpreadConstraints
    set:
      /spec/override/statefulSet/spec/template/spec/topologySpreadConstraints: ${value}
      /spec/override/statefulSet/spec/template/spec/containers: ${override.?template.?spec.?containers.orValue([])}
  - {of: /spec/podManagementPolicy, set: {/spec/override/statefulSet/spec/podManagementPolicy: "${value}"}}
  - {of: /spec/updateStrategy, set: {/spec/override/statefulSet/spec/updateStrategy: "${value}"}}

assumed:
- if: ${spec.replicas > 1}
  text: pods that stop at the same moment all pass the operator's preStop hook, which waits while a queue would lose its quorum
  checks: [budget-missing]

backups: []

mistakes:
- if: ${!has_claim}
  severity: error
  field: spec.persistence.storage
  message: with a size of 0 the data is in an emptyDir, so a pod that is deleted loses its queues and messages
  fix: create a cluster with a size above 0, and move the clients to it
  risk: the operator cannot add PVCs to a running cluster

behaviour:
  volumes: >-
    To expand, raise spec.persistence.storage. The operator refuses a smaller size (github.com/rabbitmq/cluster-operator,
    internal/scaling)
