sign: opensearchproject
charts:
  opensearch:
    version: 3.6.0
    keys: {replicas: 3, antiAffinity: soft, topologySpreadConstraints: [], maxUnavailable: 1, persistence: {enabled: true}}
