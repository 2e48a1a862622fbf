name: CloudNativePG
version: 1.30.0
source: >-
  read in github.com/cloudnative-pg/cloudnative-pg at a95a534: defaults in api/v1/cluster_types.go and cluster_defaults.go;
  pods and affinity in pkg/specs/pods.go; PDBs in pkg/specs/poddisruptionbudget.go, its test, and
  internal/controller/cluster_create.go; the switchover in internal/controller/replicas.go; schedules and synchronous
  replication in internal/webhook/v1
group: postgresql.cnpg.io
kind: Cluster
versions: [v1]
name-label: cnpg.io/cluster

defaults:
  spec:
    instances: 1
    enablePDB: true
    stopDelay: 1800
    maxSyncReplicas: 0
    primaryUpdateStrategy: unsupervised
    nodeMaintenanceWindow: {inProgress: false, reusePVC: true}
    affinity:
      enablePodAntiAffinity: true
      podAntiAffinityType: preferred
      topologyKey: kubernetes.io/hostname
      additionalPodAntiAffinity: {}
    storage: {}
    postgresql: {synchronous: {number: 0, dataDurability: required, standbyNamesPre: [], standbyNamesPost: []}}
    backup: {}
    replica: {}
    plugins: [{name: "", enabled: true, isWALArchiver: false}]

related:
  schedules:
    kind: ScheduledBackup
    defaults: {spec: {cluster: {name: ""}, schedule: "", suspend: false}}
    where: ${item.spec.cluster.name == name}
  own_budgets:
    group: policy
    kind: PodDisruptionBudget
    defaults: {spec: {selector: {matchLabels: {}}}}
    where: ${item.spec.selector.matchLabels[?"cnpg.io/cluster"] == optional.of(name) && !item.spec.selector.matchLabels.exists(k, k in ["role", "cnpg.io/instanceRole"])}
  # PgBouncer holds no data, so it makes nothing that is judged.
  poolers:
    kind: Pooler
    defaults: {spec: {cluster: {name: ""}, instances: 1, type: rw}}
    where: ${item.spec.cluster.name == name}

variables:
  pods: {cnpg.io/cluster: "${name}", cnpg.io/podRole: instance}
  affinity: ${spec.affinity}
  anti_affinity: '${affinity.enablePodAntiAffinity ? affinity.podAntiAffinityType : ""}'
  term: {labelSelector: {matchLabels: "${pods}"}, topologyKey: "${affinity.topologyKey}"}
  synchronous: ${spec.postgresql.synchronous}
  required_standbys: >-
    ${synchronous.dataDurability != "required" ? 0
    : synchronous.number - size(synchronous.standbyNamesPre) - size(synchronous.standbyNamesPost)}
  in_maintenance: ${spec.nodeMaintenanceWindow.inProgress && spec.nodeMaintenanceWindow.reusePVC}
  archives: ${has(spec.backup.barmanObjectStore) || spec.plugins.exists(p, p.enabled && p.isWALArchiver)}
  volumes:
  - {name: pgdata, path: /var/lib/postgresql/data, storage: "${spec.storage}"}
  - {if: "${has(spec.walStorage)}", name: pg-wal, path: /var/lib/postgresql/wal, storage: "${spec.walStorage}"}

not-judged:
- if: ${spec.instances < 1 || required_standbys >= spec.instances}
  text: it has too few instances, so the operator rejects it
- if: ${!has(spec.storage.size) && !has(spec.storage.pvcTemplate)}
  text: spec.storage has neither size nor pvcTemplate, so the operator rejects it

sets:
- name: ${name}
  replicas: ${spec.instances}
  labels: ${pods}
  software: cloudnativepg
  quorum: '${required_standbys > 0 ? required_standbys + 1 : 0}'
  spec:
    ordinals: {start: 1}
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
  overrides:
  - spec: {template: {metadata: {labels: "${spec.?inheritedMetadata.?labels}"}}}
  - spec:
      template:
        metadata:
          labels:
            app.kubernetes.io/name: postgresql
            app.kubernetes.io/instance: ${name}
            app.kubernetes.io/component: database
            app.kubernetes.io/managed-by: cloudnative-pg
  pod:
    terminationGracePeriodSeconds: ${spec.stopDelay}
    priorityClassName: ${spec.?priorityClassName}
    nodeSelector: ${affinity.?nodeSelector}
    tolerations: ${affinity.?tolerations}
    topologySpreadConstraints: ${spec.?topologySpreadConstraints}
    affinity:
      nodeAffinity: ${affinity.?nodeAffinity}
      podAffinity: ${affinity.?additionalPodAffinity}
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - '${anti_affinity == "required" ? [term] : []}'
        - ${affinity.additionalPodAntiAffinity.?requiredDuringSchedulingIgnoredDuringExecution}
        preferredDuringSchedulingIgnoredDuringExecution:
        - {if: '${anti_affinity == "preferred"}', weight: 100, podAffinityTerm: "${term}"}
        - ${affinity.additionalPodAntiAffinity.?preferredDuringSchedulingIgnoredDuringExecution}
    containers:
    - name: postgres
      image: '${spec.?imageName.orValue("ghcr.io/cloudnative-pg/postgresql:" + string(spec.?imageCatalogRef.?major.orValue("latest")))}'
      command: [/controller/manager, instance, run]
      resources: ${spec.?resources}
      env:
      - {if: "${synchronous.number > 0 || spec.maxSyncReplicas > 0}", name: synchronous_standby_names, value: ANY}
      ports: [{name: postgresql, containerPort: 5432}]
      readinessProbe: {httpGet: {path: /readyz, port: 8000}}
      volumeMounts:
      - {for-each: {volume: "${volumes}"}, name: "${volume.name}", mountPath: "${volume.path}"}
  claims:
  - for-each: {volume: "${volumes}"}
    variables:
      template: ${volume.storage.?pvcTemplate.orValue({})}
    metadata: {name: "${volume.name}"}
    spec:
      accessModes: ${template.?accessModes.orValue(["ReadWriteOnce"])}
      storageClassName: ${volume.storage.?storageClass.or(template.?storageClassName)}
      resources:
        requests:
          storage: ${volume.storage.?size.or(template.?resources.?requests.?storage)}
  fixes:
  - {of: /spec/replicas, set: {/spec/instances: "${value}"}}
  - of: /spec/template/spec/affinity/podAntiAffinity
    set:
      /spec/affinity/podAntiAffinityType: required
      /spec/affinity/enablePodAntiAffinity: true
  - of: /spec/template/spec/affinity/podAntiAffinity
    set:
      /spec/affinity/additionalPodAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution: >-
        ${value.requiredDuringSchedulingIgnoredDuringExecution.filter(t, t != term)}
  - {of: /spec/template/spec/affinity/nodeAffinity, set: {/spec/affinity/nodeAffinity: "${value}"}}
  - {of: /spec/template/spec/nodeSelector, set: {/spec/affinity/nodeSelector: "${value}"}}
  - {of: /spec/template/spec/topologySpreadConstraints, set: {/spec/topologySpreadConstraints: "${value}"}}
  - {of: /spec/template/spec/terminationGracePeriodSeconds, set: {/spec/stopDelay: "${value}"}}
  - {of: PodDisruptionBudget, set: {/spec/enablePDB: true}}

objects:
# The operator has one PDB for the primary, and from three instances on one for all replicas but one. As it switches
# over on a cordon, together they let one instance go at a time; the only instance never. With two instances, a PDB
# of the user is the only one that selects a pod which is evicted.
- if: ${spec.enablePDB && !(in_maintenance && spec.instances == 1) && !(spec.instances == 2 && size(own_budgets) > 0)}
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: "${name}-primary"}
    spec:
      minAvailable: "${in_maintenance || spec.instances < 3 ? 1 : spec.instances - 1}"
      selector: {matchLabels: "${pods}"}

backups:
- for-each: {schedule: "${schedules.filter(s, !s.spec.suspend)}"}
  text: ScheduledBackup ${schedule.metadata.name}
- {if: "${archives}", text: its WAL archive}

mistakes:
# With an hour in the third field it runs daily, which is probably meant: seconds in front would make that monthly.
- for-each: {schedule: "${schedules}"}
  if: ${schedule.spec.schedule.matches(r"^\s*(\S+\s+){2}\*\s+\S+\s+\S+\s*$")}
  written-in: ${schedule}
  field: spec.schedule
  message: the schedule "${schedule.spec.schedule}" has five fields, but the first one is the second, not the minute
  why: each field counts one unit less than in a CronJob, so "0 2 * * *" is hourly; the operator only warns
  fix: put the seconds in front
  set: {/spec/schedule: "0 ${schedule.spec.schedule.trim()}"}
- if: ${archives && !schedules.exists(s, !s.spec.suspend) && !spec.replica.?enabled.orValue(has(spec.replica.source))}
  field: spec.backup
  message: WAL is archived, but no ScheduledBackup among these manifests takes a base backup
  why: a recovery starts from a base backup, and old WAL is only removed after one
  fix: add a ScheduledBackup for this Cluster
- if: ${required_standbys > 0 && required_standbys == spec.instances - 1}
  drill: node-drain
  severity: error
  field: spec.postgresql.synchronous.number
  message: each commit waits for all standbys (${synchronous.number}), so writes stop while any instance is down
  why: with dataDurability required, each drain and each update stops writes until the instance is back
  fix: add an instance
  risk: it needs a node and a volume. With dataDurability preferred, writes continue without a standby, and a failover may lose them
  set: {/spec/instances: "${spec.instances + 1}"}
- for-each: {pooler: "${poolers}"}
  if: ${pooler.spec.instances == 1 && pooler.spec.type == "rw" && spec.instances > 1}
  written-in: ${pooler}
  severity: note
  field: spec.instances
  message: its clients reach ${spec.instances} instances through a single PgBouncer, and lose all connections with it
  fix: run two PgBouncer pods
  set: {/spec/instances: 2}

leaders: ${resource.status.currentPrimary}
behaviour:
  volumes: >-
    To expand, raise spec.storage.size. For another class, set spec.storage.storageClass; then, with at least two instances,
    delete the PVCs (also that of the WAL) and the pod of one replica at a time, promote a new replica, and replace the
    former primary last (github.com/cloudnative-pg/cloudnative-pg, docs/src/storage.md)
  switchover: true
  updates: the replicas one at a time, the primary last
