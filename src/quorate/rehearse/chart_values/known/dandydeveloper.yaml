sign: redis
charts:
  redis-ha:
    version: 4.39.0
    keys:
      replicas: 3
      podManagementPolicy: OrderedReady
      hardAntiAffinity: true
      topologySpreadConstraints: {enabled: false, maxSkew: 1, topologyKey: "", whenUnsatisfiable: ""}
      podDisruptionBudget: {maxUnavailable: 1}
      persistentVolume: {enabled: true}
