name: Percona Operator for MySQL (XtraDB Cluster)
version: 1.19.0
source: >-
  read in github.com/percona/percona-xtradb-cluster-operator: defaults in pkg/apis/pxc/v1/pxc_types.go; pkg/pxc/statefulset.go,
  pdb.go and app/statefulset/node.go; pkg/controller/pxc/full_crash_recovery.go. HAProxy and ProxySQL hold no data and are left out
group: pxc.percona.com
kind: PerconaXtraDBCluster
versions: [v1]
name-label: app.kubernetes.io/instance
labels:
  app.kubernetes.io/name: percona-xtradb-cluster
  app.kubernetes.io/component: pxc
  app.kubernetes.io/managed-by: percona-xtradb-cluster-operator
  app.kubernetes.io/part-of: percona-xtradb-cluster

defaults:
  spec:
    pause: false
    allowUnsafeConfigurations: false
    unsafeFlags: {pxcSize: false}
    updateStrategy: RollingUpdate
    pxc:
      size: 0
      image: percona/percona-xtradb-cluster
      autoRecovery: true
      gracePeriod: 600
      configuration: ""
      affinity: {antiAffinityTopologyKey: kubernetes.io/hostname}
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}]
      volumeSpec: {}
    backup: {schedule: [{name: ""}]}

variables:
  pxc: ${spec.pxc}
  pods:
    matchLabels:
      app.kubernetes.io/name: percona-xtradb-cluster
      app.kubernetes.io/instance: ${name}
      app.kubernetes.io/component: pxc
  key: ${pxc.affinity.antiAffinityTopologyKey}
  is_valid_key: >-
    ${key.matches(r"^(none|kubernetes\.io/hostname|(topology|failure-domain\.beta)\.kubernetes\.io/(zone|region))$")}
  default_affinity:
    if: ${key != "none"}
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - {labelSelector: "${pods}", topologyKey: '${is_valid_key ? key : "kubernetes.io/hostname"}'}
  storage: ${pxc.volumeSpec}

not-judged:
- if: ${size(storage) == 0}
  text: spec.pxc.volumeSpec is missing, so the operator rejects it
- if: ${!(pxc.size in [3, 5] || spec.unsafeFlags.pxcSize || spec.allowUnsafeConfigurations || spec.pause)}
  text: spec.pxc.size is neither 3 nor 5, which the operator rejects without spec.unsafeFlags.pxcSize

sets:
- name: ${name}-pxc
  replicas: "${spec.pause ? 0 : pxc.size}"
  software: galera
  spec:
    podManagementPolicy: OrderedReady
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: '${resource.metadata.?finalizers.orValue([]).exists(f, f.endsWith("delete-pxc-pvc")) ? "Delete" : "Retain"}'
    updateStrategy: {if: '${spec.updateStrategy == "OnDelete"}', type: OnDelete}
    template: {metadata: {labels: "${pxc.?labels}"}}
  pod:
    terminationGracePeriodSeconds: ${pxc.gracePeriod}
    priorityClassName: ${pxc.?priorityClassName}
    nodeSelector: ${pxc.?nodeSelector}
    tolerations: ${pxc.?tolerations}
    affinity: ${pxc.affinity.?advanced.orValue(default_affinity)}
    topologySpreadConstraints:
    - for-each: {rule: "${pxc.topologySpreadConstraints}"}
      maxSkew: ${rule.maxSkew}
      minDomains: ${rule.?minDomains}
      topologyKey: ${rule.topologyKey}
      whenUnsatisfiable: ${rule.whenUnsatisfiable}
      labelSelector: ${rule.?labelSelector.orValue(pods)}
    containers:
    - name: pxc
      image: ${pxc.image}
      resources: ${pxc.?resources}
      # They stand for my.cnf, and for the operator's recovery of a cluster that has stopped.
      env:
      - {name: MY_CNF, value: "\n${pxc.configuration}"}
      - {if: "${pxc.autoRecovery}", name: safe_to_bootstrap, value: operator}
      ports: [{name: mysql, containerPort: 3306}]
      # The real probe asks for the quorum, but passes while the pod waits for that recovery.
      readinessProbe: {tcpSocket: {port: 3306}, initialDelaySeconds: 15, periodSeconds: 30, timeoutSeconds: 15, failureThreshold: 5}
      volumeMounts: [{name: datadir, mountPath: /var/lib/mysql}]
    volumes:
    - {if: "${!has(storage.persistentVolumeClaim)}", name: datadir, emptyDir: "${storage.?emptyDir}", hostPath: "${storage.?hostPath}"}
  claims:
  - if: ${has(storage.persistentVolumeClaim)}
    metadata: {name: datadir}
    spec:
      accessModes: ${storage.persistentVolumeClaim.?accessModes.orValue(["ReadWriteOnce"])}
      storageClassName: ${storage.persistentVolumeClaim.?storageClassName}
      resources: ${storage.persistentVolumeClaim.?resources}
  fixes:
  - of: /spec/volumeClaimTemplates
    note: create a cluster with volumeSpec.persistentVolumeClaim from a backup of this one
  - {of: /spec/replicas, set: {/spec/pxc/size: "${value}"}}
  - {of: /spec/template/spec/affinity, set: {/spec/pxc/affinity/antiAffinityTopologyKey: kubernetes.io/hostname}}
  - {of: /spec/template/spec/affinity, set: {/spec/pxc/affinity/advanced: "${value}"}}
  - {of: /spec/template/spec/nodeSelector, set: {/spec/pxc/nodeSelector: "${value}"}}
  - {of: /spec/template/spec/topologySpreadConstraints, set: {/spec/pxc/topologySpreadConstraints: "${value}"}}
  - {of: /spec/template/spec/terminationGracePeriodSeconds, set: {/spec/pxc/gracePeriod: "${value}"}}
  - of: /spec/persistentVolumeClaimRetentionPolicy
    set: {/metadata/finalizers: '${resource.metadata.?finalizers.orValue([]).filter(f, !f.endsWith("delete-pxc-pvc"))}'}

objects:
- variables:
    budget: '${pxc.?podDisruptionBudget.orValue({"maxUnavailable": 1})}'
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: "${name}-pxc"}
    spec: {minAvailable: "${budget.?minAvailable}", maxUnavailable: "${budget.?maxUnavailable}", selector: "${pods}"}
  fixes:
  - of: /spec
    set: {/spec/pxc/podDisruptionBudget: {minAvailable: "${value.?minAvailable}", maxUnavailable: "${value.?maxUnavailable}"}}

backups:
- {for-each: {schedule: "${spec.backup.schedule}"}, text: "the schedule ${schedule.name}"}

mistakes:
- if: ${!is_valid_key && !has(pxc.affinity.advanced)}
  field: spec.pxc.affinity.antiAffinityTopologyKey
  message: the operator does not know the key ${key}, and silently uses kubernetes.io/hostname
  fix: write the anti-affinity in spec.pxc.affinity.advanced
- if: ${has(storage.emptyDir) && !has(storage.persistentVolumeClaim)}
  severity: error
  field: spec.pxc.volumeSpec
  message: the databases are in an emptyDir, so they are lost when all pods are deleted
  fix: create a cluster with volumeSpec.persistentVolumeClaim from a backup of this one

behaviour:
  volumes: >-
    To expand, enable spec.enableVolumeExpansion and raise the request in spec.pxc.volumeSpec. To shrink, or without volume
    expansion, change it there and delete the StatefulSet with --cascade=orphan; then, with at least three members and a
    backup, replace the PVC and the pod of one member at a time, each after the last one has synced
    (github.com/percona/k8spxc-docs, docs/scaling.md)
  not-applicable:
    budget-keeps-broken-pods: the resource has no field for unhealthyPodEvictionPolicy
