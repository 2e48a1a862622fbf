name: Zalando's postgres-operator
version: 2.0.1
source: >-
  read in github.com/zalando/postgres-operator at a7aaad0: defaults in pkg/util/config/config.go; affinity, the number of
  instances and the PDB in pkg/cluster/k8sres.go; the switchover in pkg/controller/node.go and pkg/cluster/pod.go;
  fields in pkg/apis/acid.zalan.do/v1
group: acid.zalan.do
kind: postgresql
versions: [v1]
name-label: cluster-name
labels: {application: spilo}

defaults:
  spec:
    numberOfInstances: 0
    volume: {}
    enableLogicalBackup: false
    env: [{name: ""}]
    patroni: {ttl: 30, synchronous_mode: false, synchronous_mode_strict: false}

related:
  configurations:
    kind: OperatorConfiguration
    any-namespace: true
    defaults: {configuration: {kubernetes: {}, aws_or_gcp: {}}}
  own_budgets:
    group: policy
    kind: PodDisruptionBudget
    defaults: {spec: {selector: {matchLabels: {}}}}
    where: ${item.spec.selector.matchLabels[?"cluster-name"] == optional.of(name) && !("spilo-role" in item.spec.selector.matchLabels)}
  config_maps:
    group: ""
    kind: ConfigMap
    any-namespace: true
    where: ${item.metadata.name == "postgres-operator" && has(item.data)}

variables:
  # The ConfigMap has all settings in one map, as texts. Of several operators it is not known which one is in charge.
  is_configured: ${size(configurations) + size(config_maps) == 1}
  sections: >-
    ${!is_configured ? [] : size(config_maps) == 1 ? [config_maps[0].data]
    : [configurations[0].configuration, configurations[0].configuration.kubernetes, configurations[0].configuration.aws_or_gcp]}
  config: >-
    ${{"enable_pod_antiaffinity": "false", "pod_antiaffinity_preferred_during_scheduling": "false",
    "pod_antiaffinity_topology_key": "kubernetes.io/hostname", "enable_pod_disruption_budget": "true",
    "enable_persistent_volume_claim_deletion": "true", "min_instances": "-1", "max_instances": "-1", "wal_s3_bucket": "",
    "wal_gs_bucket": "", "wal_az_storage_account": "", "pod_environment_configmap": "", "pod_environment_secret": ""}
    .transformMap(key, fallback, sections.filter(s, key in s).map(s, string(s[key]))[?0].orValue(fallback))}
  at_most: '${int(config.max_instances) < 0 ? spec.numberOfInstances : [spec.numberOfInstances, int(config.max_instances)].min()}'
  instances: '${has(spec.standby) && spec.numberOfInstances == 1 ? 1 : [at_most, int(config.min_instances)].max()}'
  pods: {application: spilo, cluster-name: "${name}"}
  term: {labelSelector: {matchLabels: "${pods}"}, topologyKey: "${config.pod_antiaffinity_topology_key}"}
  is_strict: ${spec.patroni.synchronous_mode && spec.patroni.synchronous_mode_strict}
  is_preferred: ${config.pod_antiaffinity_preferred_during_scheduling == "true"}

not-judged:
- if: ${!has(spec.volume.size)}
  text: spec.volume.size is missing, so the API server refuses it

assumed:
- if: ${!is_configured}
  text: the operator has its default configuration, without anti-affinity; these manifests do not have exactly one
  checks: [spread-missing, zones-missing]
- if: ${instances == 1 && config.enable_pod_disruption_budget == "true"}
  text: the operator does not unblock the drain. If it notices the cordon, it deletes the only instance despite the PDB
  checks: [budget-blocks]

sets:
- name: ${name}
  replicas: ${instances}
  software: patroni
  quorum: '${is_strict && instances > 1 ? 2 : 0}'
  spec:
    persistentVolumeClaimRetentionPolicy:
      if: ${config.enable_persistent_volume_claim_deletion == "true"}
      whenDeleted: Delete
  pod:
    terminationGracePeriodSeconds: 300
    priorityClassName: ${spec.?podPriorityClassName}
    tolerations: ${spec.?tolerations}
    topologySpreadConstraints: ${spec.?topologySpreadConstraints}
    affinity:
      nodeAffinity: ${spec.?nodeAffinity}
      podAntiAffinity:
        if: ${config.enable_pod_antiaffinity == "true"}
        requiredDuringSchedulingIgnoredDuringExecution: ['${is_preferred ? [] : [term]}']
        preferredDuringSchedulingIgnoredDuringExecution: [{if: "${is_preferred}", weight: 1, podAffinityTerm: "${term}"}]
    containers:
    - name: postgres
      image: ghcr.io/zalando/spilo-18:4.1-p2
      env:
      - {name: PGVERSION, value: '${string(spec.?postgresql.?version.orValue(""))}'}
      - {name: SCOPE, value: "${name}"}
      - {name: SPILO_CONFIGURATION, value: "{ttl: ${spec.patroni.ttl}, synchronous_mode: ${spec.patroni.synchronous_mode}}"}
      # The pods have none by default. It stands for the operator, which asks Patroni before it replaces the next pod.
      readinessProbe: {httpGet: {path: /readiness, port: 8008}}
      volumeMounts: [{name: pgdata, mountPath: /home/postgres/pgdata}]
  claims:
  - metadata: {name: pgdata}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: ${spec.volume.?storageClass}
      resources: {requests: {storage: "${spec.volume.size}"}}
  fixes:
  - {of: /spec/replicas, set: {/spec/numberOfInstances: "${value}"}}
  - {of: /spec/template/spec/affinity/nodeAffinity, set: {/spec/nodeAffinity: "${value}"}}
  - {of: /spec/template/spec/topologySpreadConstraints, set: {/spec/topologySpreadConstraints: "${value}"}}
  - of: /spec/template/spec/affinity/podAntiAffinity
    note: >-
      in the operator's configuration, set enable_pod_antiaffinity to true and pod_antiaffinity_preferred_during_scheduling to
      false. That restarts the pods of all its clusters, and each instance then needs a node of its own
  - {of: /spec/template/spec/terminationGracePeriodSeconds, note: set pod_terminate_grace_period in the operator's configuration}
  - of: /spec/persistentVolumeClaimRetentionPolicy
    note: set enable_persistent_volume_claim_deletion to false in the operator's configuration

objects:
# It selects the primary, which the operator moves away from a cordoned node. Nothing limits evictions of the replicas.
# The user's PDB decides on the replicas.
- if: ${config.enable_pod_disruption_budget == "true" && (instances == 1 || instances > 1 && size(own_budgets) == 0)}
  object:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: "postgres-${name}-pdb"}
    spec: {minAvailable: 1, selector: {matchLabels: "${pods}"}}

backups:
- {if: "${spec.enableLogicalBackup}", text: enableLogicalBackup}
- if: ${config.wal_s3_bucket + config.wal_gs_bucket + config.wal_az_storage_account != "" || spec.env.exists(e, e.name.startsWith("WAL"))}
  text: its WAL archive
- if: ${!is_configured || config.pod_environment_configmap + config.pod_environment_secret != "" || has(spec.envFrom)}
  text: perhaps a WAL archive, by settings that are not read

mistakes:
- if: ${is_strict && instances > 0 && instances <= 2}
  drill: node-drain
  severity: error
  field: spec.patroni.synchronous_mode_strict
  message: 'each commit waits for a standby, and ${instances == 1 ? "there is none" : "writes stop while either instance is down"}'
  why: in strict mode Patroni never falls back to asynchronous replication
  fix: run three instances
  risk: each needs a node and a volume
  set: {/spec/numberOfInstances: 3}

behaviour:
  volumes: >-
    To expand, raise spec.volume.size; the operator's storage_resize_mode must not be off. It does not shrink volumes
    (github.com/zalando/postgres-operator, docs/user.md)
  switchover: true
  updates: the replicas one at a time, then a switchover, then the former primary
  waits-for: {httpGet: {path: /readiness, port: 8008}}
  not-applicable:
    readiness-probe-missing: the operator asks Patroni before it replaces the next pod
