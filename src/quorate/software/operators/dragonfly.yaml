name: Dragonfly Operator
version: 1.6.1
source: >-
  read in github.com/dragonflydb/dragonfly-operator: internal/resources/resources.go and const.go; failover and updates in
  internal/controller/dragonfly_pod_lifecycle_controller.go and dragonfly_instance.go
group: dragonflydb.io
kind: Dragonfly
versions: [v1alpha1]
name-label: app
labels: {app.kubernetes.io/name: dragonfly, app.kubernetes.io/part-of: dragonfly}

defaults:
  spec:
    replicas: 0
    image: docker.dragonflydb.io/dragonflydb/dragonfly:v1.39.0
    args: []
    snapshot: {dir: "", cron: "", existingPersistentVolumeClaimName: ""}
    pdb: {}

variables:
  snapshot: ${spec.snapshot}
  has_claim: ${has(snapshot.persistentVolumeClaimSpec)}
  has_volume: ${has_claim || snapshot.existingPersistentVolumeClaimName != ""}
  directory: '${snapshot.dir != "" ? snapshot.dir : "/dragonfly/snapshots"}'

sets:
- name: ${name}
  replicas: ${spec.replicas}
  software: dragonfly
  spec:
    podManagementPolicy: OrderedReady
    template: {metadata: {labels: "${spec.?labels}"}}
  overrides: [{spec: {template: {metadata: {labels: "${spec.?podMetadata.?labels}"}}}}]
  pod:
    priorityClassName: ${spec.?priorityClassName}
    nodeSelector: ${spec.?nodeSelector}
    tolerations: ${spec.?tolerations}
    affinity: ${spec.?affinity}
    topologySpreadConstraints: ${spec.?topologySpreadConstraints}
    containers:
    - name: dragonfly
      image: ${spec.image}
      args:
      - --admin_nopass
      - ${spec.args.map(argument, string(argument))}
      - '${has_volume || snapshot.dir != "" ? ["--dir=" + directory] : []}'
      resources: ${spec.?resources}
      ports: [{name: redis, containerPort: 6379}]
      readinessProbe: {exec: {command: [/bin/sh, /usr/local/bin/healthcheck.sh]}, initialDelaySeconds: 10, timeoutSeconds: 5}
      volumeMounts: [{if: "${has_volume}", name: df, mountPath: "${directory}"}]
    volumes:
    - {if: "${has_volume && !has_claim}", name: df, persistentVolumeClaim: {claimName: "${snapshot.existingPersistentVolumeClaimName}"}}
  claims:
  - {if: "${has_claim}", metadata: {name: df}, spec: "${snapshot.persistentVolumeClaimSpec}"}
  fixes:
  - of: /spec/volumeClaimTemplates
    note: create a Dragonfly with spec.snapshot.persistentVolumeClaimSpec and spec.snapshot.cron
  - {of: /spec/replicas, set: {/spec/replicas: "${value}"}}
  - {of: /spec/template/spec/affinity, set: {/spec/affinity: "${value}"}}
  - {of: /spec/template/spec/nodeSelector, set: {/spec/nodeSelector: "${value}"}}
  - {of: /spec/template/spec/topologySpreadConstraints, set: {/spec/topologySpreadConstraints: "${value}"}}

objects:
- if: ${spec.replicas > 1}
  variables:
    has_minimum: ${has(spec.pdb.minAvailable) && !has(spec.pdb.maxUnavailable)}
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: "${name}"}
    spec:
      minAvailable: "${has_minimum ? spec.pdb.minAvailable : null}"
      maxUnavailable: "${has_minimum ? dyn(null) : spec.pdb.?maxUnavailable.orValue(1)}"
      selector: {matchLabels: {app: "${name}", app.kubernetes.io/name: dragonfly, app.kubernetes.io/part-of: dragonfly}}
  fixes:
  - {of: /spec, set: {/spec/pdb: {minAvailable: "${value.?minAvailable}", maxUnavailable: "${value.?maxUnavailable}"}}}

assumed:
- if: ${!has_volume && snapshot.dir == ""}
  text: it is a cache, as it saves no snapshots (spec.snapshot)
- if: ${!has_volume && snapshot.dir.contains("://")}
  text: its snapshots in the object store are not simulated

backups:
- {if: '${snapshot.dir.contains("://")}', text: its snapshots in an object store}

mistakes:
- if: ${spec.replicas == 0}
  severity: note
  field: spec.replicas
  message: it has no pods, as the operator has no default for the replicas
  fix: set spec.replicas

behaviour:
  updates: the replicas one at a time, then a switchover from the master
  not-applicable:
    budget-keeps-broken-pods: the resource has no field for unhealthyPodEvictionPolicy
