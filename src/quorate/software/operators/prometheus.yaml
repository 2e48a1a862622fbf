name: Prometheus Operator
version: 0.93.0
source: >-
  read in github.com/prometheus-operator/prometheus-operator: pkg/prometheus/server/statefulset.go, common.go and promcfg.go
  (probes); pkg/alertmanager/statefulset.go; pkg/thanos/statefulset.go. It makes no PodDisruptionBudget and no anti-affinity
group: monitoring.coreos.com
kind: Prometheus
versions: [v1]
name-label: app.kubernetes.io/instance
labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/managed-by: prometheus-operator}

defaults:
  spec:
    replicas: 1
    shards: 1
    image: quay.io/prometheus/prometheus
    portName: web
    listenLocal: false
    remoteWrite: []
    thanos: {}
    podManagementPolicy: Parallel
    terminationGracePeriodSeconds: 600
    containers: [{name: ""}]
    topologySpreadConstraints: [{additionalLabelSelectors: ""}]

variables:
  program: prometheus
  software: prometheus
  port: 9090
  directory: /prometheus
  volume_suffix: db
  readiness: {httpGet: {path: /-/ready, port: "${spec.portName}"}, periodSeconds: 5, timeoutSeconds: 3}
  storage: ${spec.?storage.orValue({})}
  has_claim: ${has(storage.volumeClaimTemplate) && !has(storage.emptyDir) && !has(storage.ephemeral)}
  claim: ${storage.?volumeClaimTemplate.?spec.orValue({})}
  volume: ${storage.?volumeClaimTemplate.?metadata.?name.orValue(program + "-" + name + "-" + volume_suffix)}
  is_sharded: ${resource.kind == "Prometheus"}

sets:
- for-each: {shard: "${spec.shards > 1 ? spec.shards : 1}"}
  variables:
    own:
      ${program}: ${name}
      operator.prometheus.io/name: "${is_sharded ? dyn(name) : null}"
      operator.prometheus.io/shard: "${is_sharded ? dyn(string(shard)) : null}"
  name: '${program}-${name}${shard > 0 ? "-shard-" + string(shard) : ""}'
  replicas: ${spec.replicas}
  labels: ${own}
  software: ${software}
  # The real Service is shared by all resources of the kind in a namespace, which are not one application.
  spec:
    podManagementPolicy: ${spec.podManagementPolicy}
    updateStrategy: ${spec.?updateStrategy}
    minReadySeconds: ${spec.?minReadySeconds}
    persistentVolumeClaimRetentionPolicy: ${spec.?persistentVolumeClaimRetentionPolicy}
    template: {metadata: {labels: "${spec.?podMetadata.?labels}"}}
  pod:
    terminationGracePeriodSeconds: ${spec.terminationGracePeriodSeconds}
    priorityClassName: ${spec.?priorityClassName}
    nodeSelector: ${spec.?nodeSelector}
    tolerations: ${spec.?tolerations}
    affinity: ${spec.?affinity}
    topologySpreadConstraints:
    - for-each: {rule: "${spec.topologySpreadConstraints}"}
      variables:
        selectors: {"": "${rule.?labelSelector}", OnShard: {matchLabels: "${own}"}, OnResource: {matchLabels: {"${program}": "${name}"}}}
      maxSkew: ${rule.?maxSkew}
      minDomains: ${rule.?minDomains}
      topologyKey: ${rule.?topologyKey}
      whenUnsatisfiable: ${rule.?whenUnsatisfiable}
      labelSelector: ${selectors[?rule.additionalLabelSelectors]}
    containers:
    - name: ${program}
      image: '${spec.image}${has(spec.version) && !spec.image.matches("[:@][^/]*$") ? ":" + string(spec.version) : ""}'
      resources: ${spec.?resources}
      ports: [{name: "${spec.portName}", containerPort: "${port}"}]
      readinessProbe: ${readiness}
      volumeMounts: [{name: "${volume}", mountPath: "${directory}"}]
    volumes:
    - {if: "${!has_claim && !has(storage.ephemeral)}", name: "${volume}", emptyDir: {}}
    - {if: "${has(storage.ephemeral)}", name: "${volume}", ephemeral: "${storage.ephemeral}"}
  claims:
  - if: ${has_claim}
    metadata: {name: "${volume}"}
    spec:
      accessModes: ${claim.?accessModes.orValue(["ReadWriteOnce"])}
      storageClassName: ${claim.?storageClassName}
      resources: ${claim.?resources}
      selector: ${claim.?selector}
  overrides:
  - spec: {template: {spec: {containers: ["${spec.containers.filter(c, c.name == program)}"]}}}
  fixes:
  - of: /spec/volumeClaimTemplates
    note: set spec.storage.volumeClaimTemplate. The operator recreates the StatefulSet, and what is in the emptyDir is lost
  - {of: /spec/replicas, set: {/spec/replicas: "${value}"}}
  - {of: /spec/template/spec/affinity, if: "${spec.shards <= 1}", set: {/spec/affinity: "${value}"}}
  # All shards get the same rule, so it cannot name one.
  - of: /spec/template/spec/affinity
    if: ${spec.shards > 1}
    set:
      /spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution:
      - ${spec.?affinity.?podAntiAffinity.?requiredDuringSchedulingIgnoredDuringExecution}
      - topologyKey: kubernetes.io/hostname
        labelSelector: {matchLabels: {app.kubernetes.io/name: prometheus, prometheus: "${name}"}}
        matchLabelKeys: [operator.prometheus.io/shard]
  - {of: /spec/template/spec/nodeSelector, set: {/spec/nodeSelector: "${value}"}}
  - {of: /spec/template/spec/topologySpreadConstraints, if: "${spec.shards <= 1}", set: {/spec/topologySpreadConstraints: "${value}"}}
  - {of: /spec/template/spec/terminationGracePeriodSeconds, set: {/spec/terminationGracePeriodSeconds: "${value}"}}
  - of: /spec/template/spec/containers
    if: ${size(spec.containers) == 0}
    set: {/spec/containers: [{name: "${program}", readinessProbe: "${value[0].?readinessProbe}"}]}
  - of: /spec/persistentVolumeClaimRetentionPolicy
    if: ${resource.kind != "ThanosRuler"}
    set: {/spec/persistentVolumeClaimRetentionPolicy: "${value}"}

mistakes:
# With remote write or a Thanos sidecar, the data is meant to be kept elsewhere.
- if: ${is_sharded && !has_claim && spec.replicas > 0 && size(spec.remoteWrite) == 0 && !has(spec.thanos.objectStorageConfig)}
  field: spec.storage
  message: it has no PVC, so each pod loses its metrics when it is deleted
  why: without storage.volumeClaimTemplate the operator uses an emptyDir; each update and each drain deletes the pod
  fix: set spec.storage.volumeClaimTemplate, with a size that fits the retention
  risk: the operator recreates the StatefulSet, and the metrics in the emptyDir are lost once more
- if: ${resource.kind == "Alertmanager" && !has_claim && spec.replicas == 1}
  severity: note
  field: spec.storage
  message: it has one pod and no PVC, so its silences are lost when the pod is deleted
  fix: set spec.storage.volumeClaimTemplate, or run two replicas

behaviour:
  volumes: >-
    To expand, set spec.paused and raise the request in spec.storage.volumeClaimTemplate; then expand each PVC, delete the
    StatefulSet with --cascade=orphan, and unset spec.paused (github.com/prometheus-operator/prometheus-operator,
    Documentation/platform/storage.md)
  not-applicable:
    backup-missing: monitoring data expires with its retention
---
like: Prometheus
kind: Alertmanager
labels: {app.kubernetes.io/name: alertmanager}
defaults:
  spec: {image: quay.io/prometheus/alertmanager, terminationGracePeriodSeconds: 120}
variables:
  program: alertmanager
  software: alertmanager
  port: 9093
  directory: /alertmanager
  readiness: {if: "${!spec.listenLocal}", initialDelaySeconds: 3, failureThreshold: 10}
---
like: Prometheus
kind: ThanosRuler
labels: {app.kubernetes.io/name: thanos-ruler}
defaults:
  spec: {image: quay.io/thanos/thanos, terminationGracePeriodSeconds: 120}
variables:
  program: thanos-ruler
  software: thanos
  port: 10902
  directory: /thanos/data
  volume_suffix: data
  readiness: {if: false}
