# What charts usually call the fields that a fix changes. These are for charts that are not at hand, and for templates that
# compute their objects. A field without an entry is called as in Kubernetes. Of the values with keys that a chart has, the
# ones that fit it best are tried first, then in this order.
# "$" is the field's new value, and "$.a" a part of it.

budget:
- pdb: {create: true, maxUnavailable: $.maxUnavailable, minAvailable: $.minAvailable}
- podDisruptionBudget: {enabled: true, maxUnavailable: $.maxUnavailable, minAvailable: $.minAvailable}
- podDisruptionBudget: {maxUnavailable: $.maxUnavailable, minAvailable: $.minAvailable}
- budget: {maxUnavailable: $.maxUnavailable}
- podDisruptionBudgets: {weaviate: {enabled: true, spec: {maxUnavailable: $.maxUnavailable, minAvailable: null}}}
- {maxUnavailable: $.maxUnavailable}

replicas:
- replicaCount: $
- replicas: $

persistentVolumeClaimRetentionPolicy:
- persistentVolumeClaimRetentionPolicy: {enabled: true, whenScaled: $.whenScaled}
- persistentVolumeClaimRetentionPolicy: {whenScaled: $.whenScaled}

volumeClaimTemplates:
- persistence: {enabled: true}
- persistentVolume: {enabled: true}

affinity:
- podAntiAffinityPreset: hard
- antiAffinity: hard
- podAntiAffinity: {type: hard}
- hardAntiAffinity: true
- affinity: $
- podTemplate: {merge: {spec: {affinity: $}}}

topologySpreadConstraints:
- topologySpreadConstraints: {enabled: true, maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
- topologySpreadConstraints: {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
- topologySpreadConstraints: $
- topologySpreadConstraints: {topology.kubernetes.io/zone: {maxSkew: 1, whenUnsatisfiable: DoNotSchedule}}
# Without such a key: one member in each zone.
- affinity:
    anti:
      type: {default: requiredDuringSchedulingIgnoredDuringExecution}
      topologyKey: {default: topology.kubernetes.io/zone}
- {antiAffinity: hard, antiAffinityTopologyKey: topology.kubernetes.io/zone}
- {antiAffinity: hard, podAntiAffinitytopologyKey: topology.kubernetes.io/zone}
- affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: topology.kubernetes.io/zone, labelSelector: $.0.labelSelector}

lifecycle:
- lifecycleHooks: $

readinessProbe:
- readinessProbe: {enabled: true}
- customReadinessProbe: $
- readinessProbe: $
- probes: {readiness: {enabled: true, custom: true, spec: $}}

startupProbe:
- startupProbe: {enabled: true, periodSeconds: $.periodSeconds, failureThreshold: $.failureThreshold}
- customStartupProbe: $
- startupProbe: $
- probes: {startup: {enabled: true, custom: true, spec: $}}

livenessProbe:
- livenessProbe: $
- probes: {liveness: {spec: $}}
