name: mariadb-operator
version: 26.6.0
source: >-
  read in github.com/mariadb-operator/mariadb-operator: defaults in api/v1alpha1 (mariadb_types.go, base_types.go,
  mariadb_galera_types.go, mariadb_replication_types.go); pkg/builder/statefulset_builder.go and pod_builder.go; PDBs in
  internal/controller/mariadb_controller.go; internal/webhook/v1alpha1/mariadb_webhook.go
group: k8s.mariadb.com
kind: MariaDB
versions: [v1alpha1]
name-label: app.kubernetes.io/instance
labels: {app.kubernetes.io/name: mariadb}

defaults:
  spec:
    replicas: 1
    image: mariadb:latest
    port: 3306
    storage: {ephemeral: false, volumeClaimTemplate: {}}
    affinity: {antiAffinityEnabled: false}
    galera: {enabled: false, providerOptions: {}}
    replication: {enabled: false, semiSyncEnabled: true, primary: {autoFailover: true}}
    updateStrategy: {type: ReplicasFirstPrimaryLast}

related:
  logical_backups:
    kind: Backup
    defaults: {spec: {mariaDbRef: {name: ""}}}
    where: ${item.spec.mariaDbRef.name == name}
  physical_backups:
    kind: PhysicalBackup
    defaults: {spec: {mariaDbRef: {name: ""}}}
    where: ${item.spec.mariaDbRef.name == name}

variables:
  is_replicated: ${spec.galera.enabled || spec.replication.enabled}
  fails_over: ${spec.replication.primary.autoFailover && spec.replication.primary.?automaticFailover.orValue(true)}
  template: ${spec.storage.volumeClaimTemplate}
  default_anti_affinity:
    if: ${spec.affinity.antiAffinityEnabled}
    requiredDuringSchedulingIgnoredDuringExecution:
    - labelSelector: {matchExpressions: [{key: app.kubernetes.io/instance, operator: In, values: ["${name}"]}]}
      topologyKey: kubernetes.io/hostname

not-judged:
- if: ${!spec.storage.ephemeral && !has(spec.storage.size) && size(template) == 0}
  text: spec.storage has neither size, volumeClaimTemplate nor ephemeral, so the operator rejects it
- if: ${is_replicated != (spec.replicas > 1) && spec.replicas > 0}
  text: several replicas need spec.galera or spec.replication, and these need several replicas, so the operator rejects it

sets:
- name: ${name}
  replicas: ${spec.replicas}
  software: '${spec.galera.enabled ? "galera" : !is_replicated ? "mysql" : fails_over ? "mariadb-replication" : "mysql-replication"}'
  spec:
    serviceName: ${name}-internal
    updateStrategy:
      if: ${spec.updateStrategy.type in ["OnDelete", "RollingUpdate"]}
      type: ${spec.updateStrategy.type}
      rollingUpdate: ${spec.updateStrategy.?rollingUpdate}
    persistentVolumeClaimRetentionPolicy: ${spec.storage.?pvcRetentionPolicy}
    template: {metadata: {labels: "${spec.?inheritMetadata.?labels}"}}
  overrides: [{spec: {template: {metadata: {labels: "${spec.?podMetadata.?labels}"}}}}]
  pod:
    terminationGracePeriodSeconds: ${spec.?terminationGracePeriodSeconds}
    priorityClassName: ${spec.?priorityClassName}
    nodeSelector: ${spec.?nodeSelector}
    tolerations: ${spec.?tolerations}
    topologySpreadConstraints: ${spec.?topologySpreadConstraints}
    affinity:
      nodeAffinity: ${spec.affinity.?nodeAffinity}
      podAntiAffinity: ${spec.affinity.?podAntiAffinity.orValue(default_anti_affinity)}
    containers:
    - name: mariadb
      image: ${spec.image}
      resources: ${spec.?resources}
      # They stand for the files that the agent writes, and for the operator's recovery of a cluster that has stopped.
      env:
      - {if: "${spec.galera.enabled && spec.galera.?recovery.optMap(r, r.?enabled.orValue(false)).orValue(true)}", name: safe_to_bootstrap, value: operator}
      - if: ${"evs.suspect_timeout" in spec.galera.providerOptions}
        name: evs.suspect_timeout
        value: ${string(spec.galera.providerOptions["evs.suspect_timeout"])}
      - {if: "${spec.replication.enabled && spec.replication.semiSyncEnabled}", name: MARIADB_REPL_SEMI_SYNC_ENABLED, value: "true"}
      ports: [{name: mariadb, containerPort: "${spec.port}"}]
      readinessProbe:
        exec: {if: "${!is_replicated}", command: [bash, -c, mariadb -e "SELECT 1;"]}
        httpGet: {if: "${is_replicated}", path: /readiness, port: 5566}
        initialDelaySeconds: ${spec.?readinessProbe.?initialDelaySeconds.orValue(20)}
        periodSeconds: ${spec.?readinessProbe.?periodSeconds.orValue(10)}
        timeoutSeconds: 5
      volumeMounts: [{name: storage, mountPath: /var/lib/mysql}]
    volumes:
    - {if: "${spec.storage.ephemeral}", name: storage, emptyDir: {}}
  claims:
  - if: ${!spec.storage.ephemeral}
    metadata: {name: storage}
    spec:
      accessModes: ${template.?accessModes.orValue(["ReadWriteOnce"])}
      storageClassName: ${spec.storage.?storageClassName.or(template.?storageClassName)}
      resources: {requests: {storage: "${spec.storage.?size.or(template.?resources.?requests.?storage)}"}}
  fixes:
  - of: /spec/volumeClaimTemplates
    note: create a MariaDB with spec.storage.size from a backup of this one
  - {of: /spec/replicas, set: {/spec/replicas: "${value}"}}
  - {of: /spec/template/spec/affinity/podAntiAffinity, set: {/spec/affinity/antiAffinityEnabled: true}}
  - {of: /spec/template/spec/affinity/podAntiAffinity, set: {/spec/affinity/podAntiAffinity: "${value}"}}
  - {of: /spec/template/spec/affinity/nodeAffinity, set: {/spec/affinity/nodeAffinity: "${value}"}}
  - {of: /spec/template/spec/nodeSelector, set: {/spec/nodeSelector: "${value}"}}
  - {of: /spec/template/spec/topologySpreadConstraints, set: {/spec/topologySpreadConstraints: "${value}"}}
  - {of: /spec/template/spec/terminationGracePeriodSeconds, set: {/spec/terminationGracePeriodSeconds: "${value}"}}
  - {of: /spec/persistentVolumeClaimRetentionPolicy, set: {/spec/storage/pvcRetentionPolicy: "${value}"}}

objects:
- if: ${is_replicated || has(spec.podDisruptionBudget)}
  variables:
    budget: '${spec.?podDisruptionBudget.orValue({"minAvailable": "50%"})}'
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: "${name}"}
    spec:
      minAvailable: ${budget.?minAvailable}
      maxUnavailable: ${budget.?maxUnavailable}
      selector: {matchLabels: {app.kubernetes.io/name: mariadb, app.kubernetes.io/instance: "${name}"}}
  fixes:
  - of: /spec
    set: {/spec/podDisruptionBudget: {minAvailable: "${value.?minAvailable}", maxUnavailable: "${value.?maxUnavailable}"}}

assumed:
- if: ${has(spec.podDisruptionBudget)}
  text: the PodDisruptionBudget is as in the resource. The operator never updates it, so delete it after a change

backups:
- for-each: {backup: "${logical_backups + physical_backups}"}
  if: ${has(backup.spec.schedule) && !backup.spec.schedule.?suspend.orValue(false)}
  text: ${backup.kind} ${backup.metadata.name}

mistakes:
- if: ${spec.storage.ephemeral}
  severity: error
  field: spec.storage.ephemeral
  message: the databases are in an emptyDir, so they are lost when the pod is deleted
  fix: create a MariaDB with spec.storage.size from a backup of this one

leaders: ${resource.status.currentPrimary}
behaviour:
  volumes: >-
    To expand, raise spec.storage.size, with spec.storage.resizeInUseVolumes: true
    (github.com/mariadb-operator/mariadb-operator, docs/storage.md)
  updates: by default the replicas one at a time, the primary last
  not-applicable:
    parallel-start: an init container of each Galera pod waits for the pod before it
    budget-keeps-broken-pods: the resource has no field for unhealthyPodEvictionPolicy
