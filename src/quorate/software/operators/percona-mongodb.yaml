name: Percona Operator for MongoDB
version: 1.22.0
source: >-
  read in github.com/percona/percona-server-mongodb-operator: defaults in pkg/apis/psmdb/v1/psmdb_defaults.go;
  pkg/psmdb/statefulset.go; pkg/naming. mongos and members without a vote are left out
group: psmdb.percona.com
kind: PerconaServerMongoDB
versions: [v1]
name-label: app.kubernetes.io/instance
labels:
  app.kubernetes.io/name: percona-server-mongodb
  app.kubernetes.io/managed-by: percona-server-mongodb-operator
  app.kubernetes.io/part-of: percona-server-mongodb

defaults:
  spec:
    image: percona/percona-server-mongodb
    pause: false
    allowUnsafeConfigurations: false
    unsafeFlags: {replsetSize: false}
    updateStrategy: SmartUpdate
    replsets:
    - &replset
      name: rs0
      size: 0
      volumeSpec: {}
      arbiter: {enabled: false, size: 0}
      hidden: {enabled: false, size: 0}
      externalNodes: []
    sharding: {enabled: false, configsvrReplSet: *replset}
    backup: {enabled: false, tasks: [{name: "", enabled: false}]}

variables:
  replsets:
  - {for-each: {set: "${spec.replsets}"}, name: "${set.name}", at: "replsets/${set_index}", fields: "${set}"}
  - {if: "${spec.sharding.enabled}", name: cfg, at: sharding/configsvrReplSet, fields: "${spec.sharding.configsvrReplSet}"}
  # Each has a StatefulSet, an anti-affinity and a PodDisruptionBudget of its own.
  parts:
  - for-each: {replset: "${replsets}", role: [mongod, arbiter, hidden]}
    variables:
      is_main: ${role == "mongod"}
      own: "${is_main ? replset.fields : replset.fields[role]}"
    if: ${is_main || own.enabled && (role == "hidden" || replset.name != "cfg")}
    name: '${name}-${replset.name}${is_main ? "" : "-" + role}'
    replset: ${replset.name}
    at: '${replset.at}${is_main ? "" : "/" + role}'
    fields: ${own}
    key: ${own.?affinity.?antiAffinityTopologyKey.orValue("kubernetes.io/hostname")}
    storage: '${role == "arbiter" ? dyn({"emptyDir": {}}) : own.?volumeSpec.orValue(replset.fields.volumeSpec)}'
    labels:
      app.kubernetes.io/instance: ${name}
      app.kubernetes.io/replset: ${replset.name}
      app.kubernetes.io/component: '${is_main && replset.name == "cfg" ? "cfg" : role}'
  valid_keys: ^(none|kubernetes\.io/hostname|(topology|failure-domain\.beta)\.kubernetes\.io/(zone|region))$

not-judged:
- if: ${size(spec.replsets) == 0}
  text: spec.replsets is empty, so the operator rejects it
- for-each: {replset: "${replsets}"}
  if: ${size(replset.fields.volumeSpec) == 0}
  text: ${replset.name} has no volumeSpec, so the operator rejects it
- for-each: {replset: "${replsets}"}
  variables:
    members: ${replset.fields.size}
    is_safe: '${replset.fields.arbiter.enabled && replset.name != "cfg" ? members >= 4 && members % 2 == 0 : members >= 3 && members % 2 == 1}'
  if: ${!(is_safe || spec.unsafeFlags.replsetSize || spec.allowUnsafeConfigurations || spec.pause)}
  text: the operator rejects the size ${members} of ${replset.name} without spec.unsafeFlags.replsetSize
- for-each: {replset: "${replsets}"}
  if: ${size(replset.fields.externalNodes) > 0}
  text: ${replset.name} has members in other clusters (externalNodes), so its quorum is not known

sets:
- for-each: {part: "${parts}"}
  variables:
    fields: ${part.fields}
    storage: ${part.storage}
    default_affinity:
      if: ${part.key != "none"}
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector: {matchLabels: "${part.labels}"}
          topologyKey: '${part.key.matches(valid_keys) ? part.key : "kubernetes.io/hostname"}'
  name: ${part.name}
  replicas: "${spec.pause ? 0 : fields.size}"
  labels: ${part.labels}
  software: mongodb
  spec:
    serviceName: ${name}-${part.replset}
    podManagementPolicy: OrderedReady
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: '${resource.metadata.?finalizers.orValue([]).exists(f, f.endsWith("delete-psmdb-pvc")) ? "Delete" : "Retain"}'
    updateStrategy: {if: '${spec.updateStrategy == "OnDelete"}', type: OnDelete}
    template: {metadata: {labels: "${fields.?labels}"}}
  pod:
    terminationGracePeriodSeconds: ${fields.?terminationGracePeriodSeconds.orValue(60)}
    priorityClassName: ${fields.?priorityClassName}
    nodeSelector: ${fields.?nodeSelector}
    tolerations: ${fields.?tolerations}
    affinity: ${fields.?affinity.?advanced.orValue(default_affinity)}
    topologySpreadConstraints:
    - for-each: {rule: "${fields.?topologySpreadConstraints}"}
      maxSkew: ${rule.?maxSkew}
      minDomains: ${rule.?minDomains}
      topologyKey: ${rule.?topologyKey}
      whenUnsatisfiable: ${rule.?whenUnsatisfiable}
      labelSelector: '${rule.?labelSelector.orValue({"matchLabels": part.labels})}'
    containers:
    - name: mongod
      image: ${spec.image}
      args: ["--replSet=${part.replset}"]
      resources: ${fields.?resources}
      ports: [{name: mongodb, containerPort: 27017}]
      readinessProbe:
        exec: {command: [/opt/percona/mongodb-healthcheck, k8s, readiness]}
        initialDelaySeconds: 10
        periodSeconds: 3
        timeoutSeconds: 2
      volumeMounts: [{name: mongod-data, mountPath: /data/db}]
    volumes:
    - {if: "${!has(storage.persistentVolumeClaim)}", name: mongod-data, emptyDir: "${storage.?emptyDir}", hostPath: "${storage.?hostPath}"}
  claims:
  - if: ${has(storage.persistentVolumeClaim)}
    metadata: {name: mongod-data}
    spec:
      accessModes: ${storage.persistentVolumeClaim.?accessModes.orValue(["ReadWriteOnce"])}
      storageClassName: ${storage.persistentVolumeClaim.?storageClassName}
      resources: ${storage.persistentVolumeClaim.?resources}
  fixes:
  - of: /spec/volumeClaimTemplates
    note: create a cluster with volumeSpec.persistentVolumeClaim from a backup of this one
  - {of: /spec/replicas, set: {"/spec/${part.at}/size": "${value}"}}
  - {of: /spec/template/spec/affinity, set: {"/spec/${part.at}/affinity/antiAffinityTopologyKey": kubernetes.io/hostname}}
  - {of: /spec/template/spec/affinity, set: {"/spec/${part.at}/affinity/advanced": "${value}"}}
  - {of: /spec/template/spec/nodeSelector, set: {"/spec/${part.at}/nodeSelector": "${value}"}}
  - {of: /spec/template/spec/topologySpreadConstraints, set: {"/spec/${part.at}/topologySpreadConstraints": "${value}"}}
  - {of: /spec/template/spec/terminationGracePeriodSeconds, set: {"/spec/${part.at}/terminationGracePeriodSeconds": "${value}"}}
  - of: /spec/persistentVolumeClaimRetentionPolicy
    set: {/metadata/finalizers: '${resource.metadata.?finalizers.orValue([]).filter(f, !f.endsWith("delete-psmdb-pvc"))}'}

objects:
- for-each: {part: "${parts}"}
  variables:
    budget: '${part.fields.?podDisruptionBudget.orValue({"maxUnavailable": 1})}'
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: '${name}-${part.labels["app.kubernetes.io/component"]}-${part.replset}'}
    spec:
      minAvailable: ${budget.?minAvailable}
      maxUnavailable: ${budget.?maxUnavailable}
      selector: {matchLabels: "${part.labels}"}
  fixes:
  - of: /spec
    set:
      /spec/${part.at}/podDisruptionBudget: {minAvailable: "${value.?minAvailable}", maxUnavailable: "${value.?maxUnavailable}"}

backups:
- {for-each: {task: "${spec.backup.tasks}"}, if: "${spec.backup.enabled && task.enabled}", text: "the task ${task.name}"}

mistakes:
- for-each: {part: "${parts}"}
  if: ${!part.key.matches(valid_keys) && !has(part.fields.affinity.advanced)}
  field: spec.${part.at.replace("/", ".")}.affinity.antiAffinityTopologyKey
  message: the operator does not know the key ${part.key}, and silently uses kubernetes.io/hostname
  fix: write the anti-affinity in affinity.advanced
- for-each: {replset: "${replsets}"}
  if: ${has(replset.fields.volumeSpec.emptyDir) && !has(replset.fields.volumeSpec.persistentVolumeClaim)}
  severity: error
  field: spec.${replset.at.replace("/", ".")}.volumeSpec
  message: the data of ${replset.name} is in an emptyDir, so it is lost when all its pods are deleted
  fix: create a cluster with volumeSpec.persistentVolumeClaim from a backup of this one

leaders: >-
  ${resource.status.replsets.map(name, cel.bind(members, resource.status.replsets[name].?members.orValue({}),
  members.map(pod, members[pod].?stateStr.orValue('') == 'PRIMARY', members[pod].name)))}
behaviour:
  volumes: >-
    To expand, enable spec.storageScaling.enableVolumeScaling and raise the request in spec.replsets[].volumeSpec. To
    shrink, or without volume expansion, change it there and delete the StatefulSet with --cascade=orphan; then, with at
    least three members and a backup, replace the PVC and the pod of one member at a time, each after the last one has
    synced (github.com/percona/k8spsmdb-docs, docs/scaling-storage-resize.md)
  updates: by default the secondaries one at a time, then the primary after it has stepped down
  not-applicable:
    budget-keeps-broken-pods: the resource has no field for unhealthyPodEvictionPolicy
