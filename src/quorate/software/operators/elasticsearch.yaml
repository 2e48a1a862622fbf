name: Elastic Cloud on Kubernetes
version: 3.5.0
source: >-
  read in github.com/elastic/cloud-on-k8s: pkg/controller/elasticsearch/nodespec (statefulset.go, podspec.go, defaults.go),
  pdb/reconcile_default.go and label/label.go; roles in pkg/apis/elasticsearch/v1/elasticsearch_config.go
group: elasticsearch.k8s.elastic.co
kind: Elasticsearch
versions: [v1]
name-label: elasticsearch.k8s.elastic.co/cluster-name
labels: {common.k8s.elastic.co/type: elasticsearch}

defaults:
  spec:
    version: latest
    volumeClaimDeletePolicy: DeleteOnScaledownAndClusterDeletion
    nodeSets:
    - name: ""
      count: 0
      config: {node: {}}
      podTemplate: {spec: {containers: [{name: ""}], volumes: [{name: ""}]}}
      volumeClaimTemplates: [{metadata: {name: ""}}]

variables:
  cluster: {elasticsearch.k8s.elastic.co/cluster-name: "${name}"}
  pools:
  - for-each: {written: "${spec.nodeSets}"}
    variables:
      config: ${written.config}
      # Before version 7.9 each role had a switch of its own.
      switched_on: ${["master", "data", "ingest"].filter(r, string(config[?("node." + r)].or(config.node[?r]).orValue(true)) != "false")}
      given: ${config[?"node.roles"].or(config.node.?roles).orValue(switched_on)}
    set: ${written}
    # The operator mounts only the PVC of this name.
    mounts_no_claim: >-
      ${size(written.volumeClaimTemplates) > 0 && !written.podTemplate.spec.volumes.exists(v, v.name == "elasticsearch-data")
      && !written.volumeClaimTemplates.exists(c, c.metadata.name == "elasticsearch-data" || written.podTemplate.spec.containers.exists(s,
      s.name == "elasticsearch" && s.?volumeMounts.orValue([]).exists(m, m.?name.orValue("") == c.metadata.name)))}
    roles: '${type(given) == string ? given.replace(" ", "").split(",") : given}'
  nodes: ${([0] + pools.map(p, p.set.count)).sum()}
  single_roles: >-
    ${["master", "data", "ingest"].filter(role, nodes > 1
    && ([0] + pools.filter(p, role in p.roles).map(p, p.set.count)).sum() == 1)}
  budget: ${spec.?podDisruptionBudget.?spec.orValue({})}
  has_default_budget: '${size(budget) == 0 && spec.?podDisruptionBudget.orValue({"default": true}) != {}}'
  default_affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 100, podAffinityTerm: {labelSelector: {matchLabels: "${cluster}"}, topologyKey: kubernetes.io/hostname}}
  default_resources: {requests: {memory: 2Gi}, limits: {memory: 2Gi}}

not-judged:
- if: ${size(spec.nodeSets) == 0}
  text: spec.nodeSets is empty, so the operator rejects it

sets:
- for-each: {pool: "${pools}"}
  variables:
    set: ${pool.set}
    written_pod: ${set.podTemplate.spec}
    server: ${written_pod.containers.filter(c, c.name == "elasticsearch")}
    own: {elasticsearch.k8s.elastic.co/statefulset-name: "${name}-es-${set.name}"}
    zone_key: ${set.?zoneAwareness.?topologyKey.orValue("topology.kubernetes.io/zone")}
  name: ${name}-es-${set.name}
  replicas: ${set.count}
  labels: ${own}
  software: elasticsearch
  spec:
    # Each node set has a Service of its own. A common one says that they are one cluster.
    serviceName: ${name}-es-transport
    # Before a scale-down deletes PVCs, the operator moves their data away.
    persistentVolumeClaimRetentionPolicy: {whenDeleted: '${spec.volumeClaimDeletePolicy == "DeleteOnScaledownOnly" ? "Retain" : "Delete"}'}
    template:
      metadata:
        labels:
          elasticsearch.k8s.elastic.co/node-master: ${string("master" in pool.roles)}
          elasticsearch.k8s.elastic.co/node-data: ${string("data" in pool.roles)}
          elasticsearch.k8s.elastic.co/node-ingest: ${string("ingest" in pool.roles)}
  pod:
    terminationGracePeriodSeconds: 180
    affinity: "${has(written_pod.affinity) ? null : default_affinity}"
    topologySpreadConstraints:
    - if: ${has(set.zoneAwareness)}
      maxSkew: 1
      topologyKey: ${zone_key}
      whenUnsatisfiable: DoNotSchedule
      labelSelector: {matchLabels: "${own}"}
    containers:
    - name: elasticsearch
      image: ${spec.?image.orValue("docker.elastic.co/elasticsearch/elasticsearch:" + string(spec.version))}
      resources: "${server.exists(c, has(c.resources)) ? null : set.?resources.orValue(default_resources)}"
      # They stand for elasticsearch.yml.
      env:
      - {name: cluster.name, value: "${name}"}
      - {name: discovery.seed_hosts, value: file}
      - {name: node.roles, value: '[${pool.roles.join(",")}]'}
      - if: ${has(set.zoneAwareness) || string(set.config[?"cluster.routing.allocation.awareness.attributes"].orValue("")).contains("zone")}
        name: cluster.routing.allocation.awareness.attributes
        value: zone
      ports: [{name: https, containerPort: 9200}, {name: transport, containerPort: 9300}]
      readinessProbe:
        exec: {command: [bash, -c, /mnt/elastic-internal/scripts/readiness-port-script.sh]}
        initialDelaySeconds: 10
        periodSeconds: 5
        timeoutSeconds: 5
      volumeMounts:
      - if: ${size(set.volumeClaimTemplates) == 0 || set.volumeClaimTemplates.exists(c, c.metadata.name == "elasticsearch-data")}
        name: elasticsearch-data
        mountPath: /usr/share/elasticsearch/data
  claims:
  - '${pool.mounts_no_claim ? [] : set.volumeClaimTemplates}'
  - if: ${size(set.volumeClaimTemplates) == 0 && !written_pod.volumes.exists(v, v.name == "elasticsearch-data")}
    metadata: {name: elasticsearch-data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  overrides:
  - spec:
      template:
        metadata: {labels: "${set.podTemplate.?metadata.?labels}"}
        spec: ${written_pod.transformMap(key, field, !(key in ["containers", "initContainers"]), field)}
  - spec: {template: {spec: {containers: ["${server}"]}}}
  fixes:
  - of: /spec/volumeClaimTemplates
    note: add a node set with a volumeClaimTemplate named elasticsearch-data in place of this one; the operator moves the data
  - {of: /spec/replicas, set: {"/spec/nodeSets/${pool_index}/count": "${value}"}}
  - of: /spec/template/spec/affinity
    set: {"/spec/nodeSets/${pool_index}/podTemplate/spec/affinity": "${value}"}
  - of: /spec/template/spec/nodeSelector
    set: {"/spec/nodeSets/${pool_index}/podTemplate/spec/nodeSelector": "${value}"}
  - of: /spec/template/spec/topologySpreadConstraints
    set: {"/spec/nodeSets/${pool_index}/podTemplate/spec/topologySpreadConstraints": "${value}"}
  - of: /spec/template/spec/terminationGracePeriodSeconds
    set: {"/spec/nodeSets/${pool_index}/podTemplate/spec/terminationGracePeriodSeconds": "${value}"}
  - {of: /spec/persistentVolumeClaimRetentionPolicy, set: {/spec/volumeClaimDeletePolicy: DeleteOnScaledownOnly}}
  - {of: PodDisruptionBudget, set: {/spec/podDisruptionBudget: null}}

objects:
# It is min n - 1 while the cluster is green, and n otherwise.
- if: ${has_default_budget || size(budget) > 0}
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: "${name}-es-default"}
    spec:
      minAvailable: "${has_default_budget ? dyn(size(single_roles) > 0 ? nodes : nodes - 1) : budget.?minAvailable.orValue(null)}"
      maxUnavailable: ${budget.?maxUnavailable}
      unhealthyPodEvictionPolicy: ${budget.?unhealthyPodEvictionPolicy}
      selector: '${has_default_budget ? dyn({"matchLabels": cluster}) : budget.?selector.orValue(null)}'
  fixes:
  # A custom PDB would no longer wait until the cluster is green.
  - {of: /spec, if: "${!has_default_budget}", set: {/spec/podDisruptionBudget/spec: "${value}"}}
  - of: /spec
    if: ${has_default_budget}
    note: the operator allows that once the master, data and ingest roles each have more than one node

assumed:
- if: ${has_default_budget && size(single_roles) > 0}
  text: no enterprise license, with which the operator makes a PodDisruptionBudget for each role

mistakes:
- if: ${has_default_budget && size(single_roles) > 0}
  field: spec.nodeSets
  message: only one of its ${nodes} nodes has the role ${single_roles.join(", ")}, so the operator's PodDisruptionBudget blocks each drain
  why: the operator allows no eviction of any pod while a single master, data or ingest node could be lost, also if the cluster is green
  fix: give the role to more nodes; three for master
- for-each: {pool: "${pools}"}
  if: >-
    ${size(pool.set.volumeClaimTemplates) == 0 && pool.roles.exists(r, r.startsWith("data"))
    && !pool.set.podTemplate.spec.volumes.exists(v, v.name == "elasticsearch-data")}
  field: spec.nodeSets[${pool_index}].volumeClaimTemplates
  message: the data nodes of ${pool.set.name} get the default PVC of 1Gi
  why: at 95 % of the disk Elasticsearch makes its indices read-only
  fix: add a volumeClaimTemplate named elasticsearch-data, with a size that fits the data
  risk: only the size of a running node set can change, and only if its StorageClass can grow
- for-each: {pool: "${pools}"}
  if: >-
    ${pool.roles.exists(r, r.startsWith("data") || r == "master")
    && pool.set.podTemplate.spec.volumes.exists(v, v.name == "elasticsearch-data" && has(v.emptyDir))}
  severity: error
  field: spec.nodeSets[${pool_index}].podTemplate.spec.volumes
  message: the data of ${pool.set.name} is in an emptyDir, so a pod that is deleted loses it
  fix: add a node set with a volumeClaimTemplate named elasticsearch-data in place of this one
- for-each: {pool: "${pools}"}
  if: ${pool.mounts_no_claim && pool.roles.exists(r, r.startsWith("data") || r == "master")}
  severity: error
  field: spec.nodeSets[${pool_index}].volumeClaimTemplates
  message: its volumeClaimTemplate ${pool.set.volumeClaimTemplates[0].metadata.name} is not named elasticsearch-data, so it is not mounted and the data is deleted with the pod
  why: the operator mounts no PVC of another name. Since 1.7 it refuses one that no container mounts (cloud-on-k8s#4526)
  fix: add a node set with a volumeClaimTemplate named elasticsearch-data in place of this one
  risk: if it already runs, take a snapshot before any pod restarts

behaviour:
  volumes: >-
    To expand, raise the request in spec.nodeSets[].volumeClaimTemplates. For another class or smaller volumes, rename the
    nodeSet in the same update: the operator migrates the data before it removes the old pods ("Volume claim templates" in
    ECK's documentation)
  updates: one node at a time while the cluster is healthy, the master nodes last
  not-applicable:
    budget-keeps-broken-pods: the operator allows no eviction unless the cluster is green
