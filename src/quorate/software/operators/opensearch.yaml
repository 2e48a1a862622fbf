name: OpenSearch Kubernetes Operator
version: 3.0.0-alpha
source: >-
  read in github.com/opensearch-project/opensearch-k8s-operator at the tag opensearch-operator-3.0.2:
  opensearch-operator/pkg/builders/cluster.go, helpers/helpers.go (ComposePDB) and reconcilers/cluster.go
group: opensearch.org
kind: OpenSearchCluster
versions: [v1]
name-label: opensearch.org/opensearch-cluster

defaults:
  spec:
    general: {version: latest, httpPort: 9200}
    nodePools: [{component: "", replicas: 0, diskSize: 30Gi, roles: [], pdb: {enable: false}, persistence: {}, env: []}]

variables:
  domain: opensearch.org
  default_affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          labelSelector: {matchLabels: {"${domain}/opensearch-cluster": "${name}"}}
          topologyKey: kubernetes.io/hostname

not-judged:
- if: ${size(spec.nodePools) == 0}
  text: spec.nodePools is empty
- for-each: {pool: "${spec.nodePools}"}
  if: ${pool.pdb.enable && has(pool.pdb.minAvailable) == has(pool.pdb.maxUnavailable)}
  text: the pdb of ${pool.component} needs either minAvailable or maxUnavailable, so the operator stops at it

sets:
# They are OrderedReady, but the operator creates them again as Parallel when more than one pod is missing.
- for-each: {pool: "${spec.nodePools}"}
  variables:
    has_claim: ${!has(pool.persistence.emptyDir) && !has(pool.persistence.hostPath)}
  name: ${name}-${pool.component}
  replicas: ${pool.replicas}
  labels: {"${domain}/opensearch-nodepool": "${pool.component}"}
  software: elasticsearch
  spec:
    serviceName: ${name}-discovery
    template:
      metadata:
        labels: {opensearch.role: '${pool.roles.filter(role, role in ["master", "cluster_manager"])[?0]}'}
  overrides: [{spec: {template: {metadata: {labels: "${pool.?labels}"}}}}]
  pod:
    priorityClassName: ${pool.?priorityClassName}
    nodeSelector: ${pool.?nodeSelector}
    tolerations: ${pool.?tolerations}
    affinity: ${pool.?affinity.orValue(default_affinity)}
    topologySpreadConstraints: ${pool.?topologySpreadConstraints}
    containers:
    - name: opensearch
      image: ${spec.general.?image.orValue("docker.io/opensearchproject/opensearch:" + string(spec.general.version))}
      resources: ${pool.?resources}
      env:
      - {name: cluster.name, value: "${name}"}
      - {name: discovery.seed_hosts, value: "${name}-discovery"}
      - {name: node.roles, value: '[${pool.roles.join(",")}]'}
      - if: ${[pool, spec.general].exists(part, "cluster.routing.allocation.awareness.attributes" in part.?additionalConfig.orValue({}))}
        name: cluster.routing.allocation.awareness.attributes
        value: zone
      ports: [{name: http, containerPort: "${spec.general.httpPort}"}, {name: transport, containerPort: 9300}]
      readinessProbe:
        exec: {command: [/bin/bash, -c, "curl --fail https://localhost:${spec.general.httpPort}"]}
        initialDelaySeconds: ${pool.?probes.?readiness.?initialDelaySeconds.orValue(60)}
        periodSeconds: ${pool.?probes.?readiness.?periodSeconds.orValue(30)}
        timeoutSeconds: 30
        failureThreshold: 5
      volumeMounts: [{name: data, mountPath: /usr/share/opensearch/data}]
    volumes:
    - {if: "${!has_claim}", name: data, emptyDir: "${pool.persistence.?emptyDir}", hostPath: "${pool.persistence.?hostPath}"}
  claims:
  - if: ${has_claim}
    metadata: {name: data}
    spec:
      accessModes: ${pool.persistence.?pvc.?accessModes.orValue(["ReadWriteOnce"])}
      storageClassName: ${pool.persistence.?pvc.?storageClass}
      resources: {requests: {storage: "${pool.diskSize}"}}
  fixes:
  - of: /spec/volumeClaimTemplates
    note: add a node pool with PVCs, and remove this one when its shards have moved
  - {of: /spec/replicas, set: {"/spec/nodePools/${pool_index}/replicas": "${value}"}}
  - {of: /spec/template/spec/affinity, set: {"/spec/nodePools/${pool_index}/affinity": "${value}"}}
  - {of: /spec/template/spec/nodeSelector, set: {"/spec/nodePools/${pool_index}/nodeSelector": "${value}"}}
  - of: /spec/template/spec/topologySpreadConstraints
    set: {"/spec/nodePools/${pool_index}/topologySpreadConstraints": "${value}"}
  # One over several pools is an object of its own.
  - of: PodDisruptionBudget
    if: ${size(spec.nodePools) == 1 || (domain + "/opensearch-nodepool") in value.spec.selector.?matchLabels.orValue({})}
    set: {"/spec/nodePools/${pool_index}/pdb": {enable: true, maxUnavailable: 1}}

objects:
- for-each: {pool: "${spec.nodePools}"}
  if: ${pool.pdb.enable}
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: "${name}-${pool.component}-pdb"}
    spec:
      minAvailable: ${pool.pdb.?minAvailable}
      maxUnavailable: ${pool.pdb.?maxUnavailable}
      selector:
        matchLabels: {"${domain}/opensearch-cluster": "${name}", "${domain}/opensearch-nodepool": "${pool.component}"}
  fixes:
  - of: /spec
    set:
      /spec/nodePools/${pool_index}/pdb/minAvailable: ${value.?minAvailable}
      /spec/nodePools/${pool_index}/pdb/maxUnavailable: ${value.?maxUnavailable}

mistakes:
- for-each: {pool: "${spec.nodePools}"}
  if: ${has(pool.persistence.emptyDir) && pool.roles.exists(r, r.startsWith("data") || r in ["master", "cluster_manager"])}
  severity: error
  field: spec.nodePools[${pool_index}].persistence
  message: the data of ${pool.component} is in an emptyDir, so a pod that is deleted loses it
  fix: add a node pool with PVCs in place of this one

behaviour:
  updates: one node at a time while the cluster is healthy
  not-applicable:
    budget-keeps-broken-pods: the resource has no field for unhealthyPodEvictionPolicy
---
# Operators before version 3 serve only this group, with these labels and without a default anti-affinity.
like: OpenSearchCluster
version: 2.8.0
group: opensearch.opster.io
name-label: opster.io/opensearch-cluster
variables:
  domain: opster.io
  default_affinity: {if: false}
