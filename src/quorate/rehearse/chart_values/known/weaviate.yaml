sign: weaviate
charts:
  weaviate:
    version: 17.8.3
    replicate-with: {replicas: 3, env: {REPLICATION_MINIMUM_FACTOR: 3}}
    keys: {replicas: 1, podManagementPolicy: Parallel, affinity: {}, terminationGracePeriodSeconds: 600, podDisruptionBudgets: {weaviate: {enabled: false}}}
