sign: couchdb
charts:
  couchdb:
    version: 4.6.2
    keys:
      affinity: {}
      topologySpreadConstraints: []
      podDisruptionBudget: {enabled: false, maxUnavailable: 1}
      persistentVolume: {enabled: false}
