sign: cockroach
charts:
  cockroachdb:
    version: 21.0.1
    keys:
      statefulset:
        replicas: 3
        budget: {maxUnavailable: 1}
        podAntiAffinity: {type: soft}
        topologySpreadConstraints: {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway}
        terminationGracePeriodSeconds: 300
        customStartupProbe: {}
        customReadinessProbe: {}
