sign: qdrant
charts:
  qdrant:
    version: 1.19.0
    replicate-with: {replicaCount: 3, config: {storage: {collection: {replication_factor: 2}}}}
    keys: {replicaCount: 1, affinity: {}, topologySpreadConstraints: [], podDisruptionBudget: {enabled: false, maxUnavailable: 1}}
