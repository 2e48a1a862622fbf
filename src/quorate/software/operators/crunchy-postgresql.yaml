name: Crunchy Postgres for Kubernetes
version: 6.0.3
source: >-
  read in github.com/CrunchyData/postgres-operator at 0fbac30, in internal/controller/postgrescluster: pods, PDBs and the order
  of updates in instance.go; the default of minAvailable in pod_disruption_budget.go; the default spread in topology.go; the owner
  of PVCs in postgres.go. Fields and defaults in pkg/apis/postgres-operator.crunchydata.com/v1beta1
group: postgres-operator.crunchydata.com
kind: PostgresCluster
versions: [v1, v1beta1]
name-label: postgres-operator.crunchydata.com/cluster

defaults:
  spec:
    shutdown: false
    disableDefaultPodScheduling: false
    metadata: {labels: {}}
    instances: [{name: "", replicas: 1, metadata: {labels: {}}, topologySpreadConstraints: []}]
    patroni: {leaderLeaseDurationSeconds: 30, dynamicConfiguration: {synchronous_mode: null, synchronous_mode_strict: null}}
    backups: {pgbackrest: {repos: [{name: "", schedules: {}}]}}

variables:
  is_stopped: ${spec.shutdown}
  deletes_claims: true
  patroni: ${spec.patroni.dynamicConfiguration}
  is_synchronous: ${patroni.synchronous_mode != null && !(patroni.synchronous_mode in [dyn(false), dyn("off")])}
  is_strict: ${is_synchronous && patroni.synchronous_mode_strict == true}
  members: ${spec.instances.map(i, int(i.replicas)).sum()}
  repos: ${spec.backups.pgbackrest.repos}
  groups:
  - for-each: {instance: "${spec.instances}"}
    variables:
      own: '${instance.name != "" ? instance.name : (instance_index < 10 ? "0" : "") + string(instance_index)}'
    name: ${name}-${own}
    fields: ${instance}
    pods: {postgres-operator.crunchydata.com/cluster: "${name}", postgres-operator.crunchydata.com/instance-set: "${own}"}
  default_spread:
  - for-each: {key: [kubernetes.io/hostname, topology.kubernetes.io/zone]}
    if: ${!spec.disableDefaultPodScheduling}
    maxSkew: 1
    topologyKey: ${key}
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels: {postgres-operator.crunchydata.com/cluster: "${name}", postgres-operator.crunchydata.com/data: postgres}

not-judged:
- if: ${size(spec.instances) == 0 || spec.instances.exists(i, !has(i.dataVolumeClaimSpec))}
  text: it needs spec.instances, each with a dataVolumeClaimSpec

# The operator makes a StatefulSet with one pod for each instance. One for each instance set is equivalent.
sets:
- for-each: {group: "${groups}"}
  variables:
    instance: ${group.fields}
  name: ${group.name}
  replicas: '${is_stopped ? 0 : instance.replicas}'
  labels: ${group.pods}
  software: patroni
  quorum: '${is_strict && instance.replicas > 1 && size(groups) == 1 ? 2 : 0}'
  spec:
    serviceName: ${name}-pods
    persistentVolumeClaimRetentionPolicy: {if: "${deletes_claims}", whenDeleted: Delete}
  overrides:
  - for-each: {labels: ["${spec.metadata.labels}", "${instance.metadata.labels}", {postgres-operator.crunchydata.com/data: postgres}]}
    spec: {template: {metadata: {labels: "${labels}"}}}
  pod:
    affinity: ${instance.?affinity}
    tolerations: ${instance.?tolerations}
    priorityClassName: ${instance.?priorityClassName}
    topologySpreadConstraints: ["${instance.topologySpreadConstraints}", "${default_spread}"]
    containers:
    - name: database
      image: registry.developers.crunchydata.com/crunchydata/crunchy-postgres:ubi9-${spec.?postgresVersion.orValue("latest")}
      resources: ${instance.?resources}
      env:
      - {name: PATRONI_SCOPE, value: "${name}-ha"}
      - {name: PATRONI_CONFIGURATION, value: "{ttl: ${spec.patroni.leaderLeaseDurationSeconds}, synchronous_mode: ${is_synchronous}}"}
      readinessProbe: {httpGet: {path: /readiness, port: 8008}}
      volumeMounts: [{name: pgdata, mountPath: /pgdata}]
  claims:
  - {metadata: {name: pgdata}, spec: "${instance.dataVolumeClaimSpec}"}
  fixes:
  - {of: /spec/replicas, set: {"/spec/instances/${group_index}/replicas": "${value}"}}
  - {of: /spec/template/spec/affinity, set: {"/spec/instances/${group_index}/affinity": "${value}"}}
  - of: /spec/template/spec/topologySpreadConstraints
    set:
      /spec/instances/${group_index}/topologySpreadConstraints: ${value.filter(c, default_spread == null || !(c in default_spread))}
  - of: PodDisruptionBudget
    set:
      /spec/instances/${group_index}/minAvailable: ${[instance.replicas - 1, 0].max()}

objects:
- for-each: {group: "${groups}"}
  variables:
    least: '${group.fields.?minAvailable.orValue(group.fields.replicas > 1 ? 1 : 0)}'
  if: ${least != 0 && least != "0%"}
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: "${group.name}"}
    spec: {minAvailable: "${least}", selector: {matchLabels: "${group.pods}"}}
  fixes:
  - of: /spec
    set:
      /spec/instances/${group_index}/minAvailable: ${group.fields.replicas - 1}

backups:
- {for-each: {repo: "${repos}"}, text: "pgBackRest's repository ${repo.name}"}

mistakes:
- if: ${size(repos) > 0 && repos.all(r, size(r.schedules) == 0) && !has(spec.standby)}
  field: spec.backups.pgbackrest.repos
  message: no repository of pgBackRest has a schedule, so its only backup is the first one, and the WAL archive grows without limit
  why: old WAL expires only with the backups that need it, and a recovery replays all of it
  fix: add schedules with a full backup to a repository, and a retention in spec.backups.pgbackrest.global
- if: ${is_strict && members <= 2}
  drill: node-drain
  severity: error
  field: spec.patroni.dynamicConfiguration.synchronous_mode_strict
  message: 'each commit waits for a standby, and ${members == 1 ? "there is none" : "writes stop while either instance is down"}'
  why: in strict mode Patroni never falls back to asynchronous replication
  fix: run three instances

behaviour:
  volumes: >-
    To expand, raise the request in spec.instances[].dataVolumeClaimSpec. For other or smaller volumes, add a second entry
    to spec.instances, and remove the first when the new replicas have caught up (the tutorial "Resize a Postgres Cluster"
    of PGO)
  updates: the replicas one at a time, then a switchover, then the former primary
---
like: PostgresCluster
name: Percona Operator for PostgreSQL
version: 3.0.0
source: >-
  read in github.com/percona/percona-postgresql-operator, which makes a PostgresCluster of it and has a fork of Crunchy's
  controller: ToCrunchy in pkg/apis/pgv2.percona.com/v2/perconapgcluster_types.go; percona/controller/pgcluster/finalizer.go
group: pgv2.percona.com
kind: PerconaPGCluster
versions: [v2]
defaults: {spec: {pause: false}}
variables:
  is_stopped: ${spec.pause}
  deletes_claims: ${resource.metadata.?finalizers.orValue([]).exists(f, f == "percona.com/delete-pvc")}
