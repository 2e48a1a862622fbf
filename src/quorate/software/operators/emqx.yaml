name: EMQX Operator
version: 2.2.29
source: >-
  read in github.com/emqx/emqx-operator: defaults in apis/apps/v2beta1/emqx_types.go; controllers/apps/v2beta1/add_emqx_core.go
  and add_pdb.go. Replicant nodes hold no data and are left out
group: apps.emqx.io
kind: EMQX
versions: [v2beta1]
name-label: apps.emqx.io/instance
labels: {apps.emqx.io/managed-by: emqx-operator, apps.emqx.io/db-role: core}

defaults:
  spec: {image: emqx, coreTemplate: {spec: {replicas: 2, volumeClaimTemplates: {}}}}

variables:
  core: ${spec.coreTemplate.spec}
  has_claim: ${size(core.volumeClaimTemplates) > 0}

sets:
- name: ${name}-core
  replicas: ${core.replicas}
  labels: ${spec.coreTemplate.?metadata.?labels}
  software: emqx
  pod:
    nodeSelector: ${core.?nodeSelector}
    tolerations: ${core.?tolerations}
    affinity: ${core.?affinity}
    topologySpreadConstraints: ${core.?topologySpreadConstraints}
    containers:
    - name: emqx
      image: ${spec.image}
      resources: ${core.?resources}
      readinessProbe: {httpGet: {path: /status, port: 18083}, initialDelaySeconds: 10, periodSeconds: 5, failureThreshold: 12}
      volumeMounts: [{name: "${name}-core-data", mountPath: /opt/emqx/data}]
    volumes: [{if: "${!has_claim}", name: "${name}-core-data", emptyDir: {}}]
  claims:
  - {if: "${has_claim}", metadata: {name: "${name}-core-data"}, spec: "${core.volumeClaimTemplates}"}
  fixes:
  - of: /spec/volumeClaimTemplates
    note: set spec.coreTemplate.spec.volumeClaimTemplates
  - {of: /spec/replicas, set: {/spec/coreTemplate/spec/replicas: "${value}"}}
  - {of: /spec/template/spec/affinity, set: {/spec/coreTemplate/spec/affinity: "${value}"}}
  - {of: /spec/template/spec/nodeSelector, set: {/spec/coreTemplate/spec/nodeSelector: "${value}"}}
  - {of: /spec/template/spec/topologySpreadConstraints, set: {/spec/coreTemplate/spec/topologySpreadConstraints: "${value}"}}

objects:
# The operator makes it also with neither field. Kubernetes then allows no eviction: emqx/emqx-operator 1227.
- object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: "${name}-core"}
    spec:
      minAvailable: ${core.?minAvailable}
      maxUnavailable: ${core.?maxUnavailable}
      selector: {matchLabels: {apps.emqx.io/instance: "${name}", apps.emqx.io/db-role: core}}
  fixes:
  - of: /spec
    set:
      /spec/coreTemplate/spec/minAvailable: ${value.?minAvailable}
      /spec/coreTemplate/spec/maxUnavailable: ${value.?maxUnavailable}

backups: []

behaviour:
  not-applicable:
    budget-keeps-broken-pods: the resource has no field for unhealthyPodEvictionPolicy
    rolling-update: the operator starts a second StatefulSet and moves the clients to it, which is not simulated
