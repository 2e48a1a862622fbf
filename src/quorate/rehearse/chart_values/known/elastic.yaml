sign: elastic
charts:
  elasticsearch:
    version: 8.5.1
    keys: {replicas: 3, antiAffinity: hard, antiAffinityTopologyKey: kubernetes.io/hostname, maxUnavailable: 1, persistence: {enabled: true}}
