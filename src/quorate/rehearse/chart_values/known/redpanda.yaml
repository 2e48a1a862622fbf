sign: redpanda
charts:
  redpanda:
    version: 25.1.1-beta3
    keys:
      statefulset:
        replicas: 3
        budget: {maxUnavailable: 1}
        podTemplate: {spec: {affinity: {}, topologySpreadConstraints: []}}
