# keys: what the charts' values have for one component. sections: where those of a component stand, by its label; "" for others.
# replicate-with: values that enable failover or replication.
# version: of the chart that has these keys. sign: text in its StatefulSets, as other publishers have charts with the same names.
sign: bitnami
keys:
  replicaCount: 3
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  podAntiAffinityPreset: soft
  affinity: {}
  topologySpreadConstraints: []
  nodeSelector: {}
  terminationGracePeriodSeconds: 30
  lifecycleHooks: {}
  readinessProbe: {enabled: true}
  startupProbe: {enabled: true, periodSeconds: 10, failureThreshold: 15}
  pdb: {create: true, minAvailable: "", maxUnavailable: ""}
  persistence: {enabled: true}
  persistentVolumeClaimRetentionPolicy: {enabled: false, whenScaled: Retain}
charts:
  cassandra: {version: 12.3.13}
  clickhouse: {version: 9.4.7, sections: {keeper: keeper}}
  consul: {version: 11.4.33}
  elasticsearch: {version: 22.1.7, sections: {master: master, data: data, ingest: ingest, coordinating-only: coordinating}}
  etcd: {version: 12.0.20}
  kafka:
    version: 32.4.4
    sections: {controller-eligible: controller, broker: broker}
    replicate-with: {overrideConfiguration: {default.replication.factor: 3, min.insync.replicas: 2}}
  mariadb: {version: 23.0.1, sections: {primary: primary, secondary: secondary}}
  mariadb-galera: {version: 16.0.2}
  minio: {version: 17.0.23, replicate-with: {mode: distributed}}
  mongodb:
    version: 17.0.2
    sections: {arbiter: arbiter, hidden: hidden}
    replicate-with: {architecture: replicaset, replicaCount: 3, arbiter: {enabled: false}}
  mysql: {version: 14.0.5, sections: {primary: primary, secondary: secondary}}
  nats: {version: 9.0.29}
  opensearch: {version: 2.0.11, sections: {master: master, data: data, ingest: ingest, coordinating-only: coordinating}}
  postgresql: {version: 17.1.0, sections: {primary: primary, read: readReplicas}}
  postgresql-ha: {version: 16.3.4, sections: {postgresql: postgresql}}
  rabbitmq: {version: 16.0.16}
  redis:
    version: 23.1.1
    sections: {master: master, replica: replica, node: replica}
    replicate-with: &sentinel {architecture: replication, sentinel: {enabled: true, downAfterMilliseconds: 10000}}
  redis-cluster: {version: 13.0.5, sections: {"": redis}}
  scylladb: {version: 5.0.8}
  solr: {version: 9.6.11}
  valkey:
    version: 4.0.2
    sections: {primary: primary, replica: replica, node: replica}
    replicate-with: *sentinel
  zookeeper: {version: 13.8.8}
