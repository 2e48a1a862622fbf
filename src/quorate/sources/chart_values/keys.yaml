# What charts usually call the fields that a fix changes. These are for charts that are not at hand, and for templates that
# compute their objects. A field without an entry is called as in Kubernetes. Of the values with keys that a chart has, the
# ones that fit it best are tried first, then in this order.
# "$" is the field's new value, "$.a" a part of it, and "$yaml" its YAML as text, for charts that evaluate it as a template.

budget:
- pdb: {create: true, maxUnavailable: $.maxUnavailable, minAvailable: $.minAvailable}
- podDisruptionBudget: {enabled: true, maxUnavailable: $.maxUnavailable, minAvailable: $.minAvailable}
- podDisruptionBudget: {maxUnavailable: $.maxUnavailable, minAvailable: $.minAvailable}
- disruptionBudget: {enabled: true, maxUnavailable: $.maxUnavailable}
- budget: {maxUnavailable: $.maxUnavailable}
- pdb: {enabled: true, maxUnavailable: $.maxUnavailable, minAvailable: $.minAvailable}
- pdb: {usePolicy: true, maxUnavailable: $.maxUnavailable}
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
- persistentVolume: {enabled: true, storage: 10Gi}
- persistentVolume: {enabled: true}
- persistentVolumeClaim: {enabled: true}
- volume: {enabled: true}
- storage: {requestedSize: 10Gi}

affinity:
- podAntiAffinityPreset: hard
- antiAffinity: hard
- podAntiAffinity: {type: hard}
- hardAntiAffinity: true
- affinity: {anti: {type: {default: requiredDuringSchedulingIgnoredDuringExecution}}}
- affinity: {anti_affinity: true, type: requiredDuringSchedulingIgnoredDuringExecution}
- affinity: $
- affinity: $yaml
- podTemplate: {merge: {spec: {affinity: $}}}

topologySpreadConstraints:
- topologySpreadConstraints: {enabled: true, maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
- topologySpreadConstraints: {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
- topologySpreadConstraints: $
- topologySpreadConstraints: $yaml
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

nodeSelector:
- nodeSelector: $
- nodeSelector: $yaml

terminationGracePeriodSeconds:
- terminationGracePeriodSeconds: $
- terminationGracePeriod: $

lifecycle:
- lifecycleHooks: $
- lifecycle: $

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

imagePullPolicy:
- image: {pullPolicy: $}
- imagePullPolicy: $
- pullPolicy: $
