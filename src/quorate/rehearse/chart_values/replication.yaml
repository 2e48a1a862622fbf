# Values with which another member takes over, or has a copy of the data, by the name of the chart. No template tells these.
# They are offered only if the drills end better on what helm renders with them.
# sign: text in the workload, as other publishers have charts with the same names. version: of the chart that has these values.
kafka:
  sign: bitnami
  version: 32.4.4
  values: {overrideConfiguration: {default.replication.factor: 3, min.insync.replicas: 2}}
minio: {sign: bitnami, version: 17.0.23, values: {mode: distributed}}
mongodb: {sign: bitnami, version: 17.0.2, values: {architecture: replicaset, replicaCount: 3, arbiter: {enabled: false}}}
qdrant: {sign: qdrant, version: 1.19.0, values: {replicaCount: 3, config: {storage: {collection: {replication_factor: 2}}}}}
redis:
  sign: bitnami
  version: 23.1.1
  values: &sentinel {architecture: replication, sentinel: {enabled: true, downAfterMilliseconds: 10000}}
valkey: {sign: bitnami, version: 4.0.2, values: *sentinel}
weaviate: {sign: weaviate, version: 17.8.3, values: {replicas: 3, env: {REPLICATION_MINIMUM_FACTOR: 3}}}
