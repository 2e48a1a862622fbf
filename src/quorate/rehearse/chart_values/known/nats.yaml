sign: nats
charts:
  nats:
    version: 2.14.2
    keys:
      config: {cluster: {replicas: 3}}
      podTemplate: {merge: {}, topologySpreadConstraints: {topology.kubernetes.io/zone: {maxSkew: 1, whenUnsatisfiable: DoNotSchedule}}}
