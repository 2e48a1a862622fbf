name: MongoDB Community Operator
version: 0.13.0
source: >-
  read in github.com/mongodb/mongodb-kubernetes-operator: controllers/construct/mongodbstatefulset.go and
  controllers/replica_set_controller.go. It makes no PodDisruptionBudget and no anti-affinity
group: mongodbcommunity.mongodb.com
kind: MongoDBCommunity
versions: [v1]

defaults:
  spec:
    members: 0
    arbiters: 0
    version: latest
    statefulSet:
      spec:
        template: {spec: {containers: [{name: ""}], volumes: [{name: ""}]}}
        volumeClaimTemplates: [{metadata: {name: ""}, spec: {}}]

variables:
  override: ${spec.statefulSet.spec}
  service: ${override.?serviceName.orValue(name + "-svc")}
  sizes: {data-volume: 10G, logs-volume: 2G}

sets:
- for-each: {role: [members, arbiters]}
  if: ${role == "members" || spec.arbiters > 0}
  name: '${name}${role == "members" ? "" : "-arb"}'
  replicas: ${spec[role]}
  labels: {app: "${service}"}
  software: mongodb
  spec: {serviceName: "${service}", podManagementPolicy: OrderedReady}
  pod:
    containers:
    - name: mongod
      image: docker.io/mongodb/mongodb-community-server:${spec.version}
      args: ["--replSet=${name}"]
      env: [{if: '${role == "arbiters"}', name: MONGODB_REPLICA_SET_MODE, value: arbiter}]
      ports: [{name: mongodb, containerPort: 27017}]
      # It is that of the agent beside it.
      readinessProbe: {exec: {command: [/opt/scripts/readinessprobe]}, initialDelaySeconds: 5, failureThreshold: 40}
      volumeMounts: [{name: data-volume, mountPath: /data}]
  claims:
  - for-each: {volume: [data-volume, logs-volume]}
    variables:
      claim: ${override.volumeClaimTemplates.filter(c, c.metadata.name == volume).map(c, c.spec)[?0].orValue({})}
    metadata: {name: "${volume}"}
    spec:
      accessModes: ${claim.?accessModes.orValue(["ReadWriteOnce"])}
      storageClassName: ${claim.?storageClassName}
      selector: ${claim.?selector}
      resources: {requests: {storage: "${claim.?resources.?requests.?storage.orValue(sizes[volume])}"}}
  overrides:
  - spec:
      podManagementPolicy: ${override.?podManagementPolicy}
      persistentVolumeClaimRetentionPolicy: ${override.?persistentVolumeClaimRetentionPolicy}
      template:
        metadata: {labels: "${override.template.?metadata.?labels}"}
        spec: ${override.template.spec.transformMap(key, field, !(key in ["containers", "initContainers", "volumes"]), field)}
  - spec: {template: {spec: {containers: ['${override.template.spec.containers.filter(c, c.name == "mongod")}']}}}
  fixes:
  - {of: /spec/replicas, set: {"/spec/${role}": "${value}"}}
  - {of: /spec/template/spec/affinity, set: {/spec/statefulSet/spec/template/spec/affinity: "${value}"}}
  - {of: /spec/template/spec/nodeSelector, set: {/spec/statefulSet/spec/template/spec/nodeSelector: "${value}"}}
  - of: /spec/template/spec/topologySpreadConstraints
    set: {/spec/statefulSet/spec/template/spec/topologySpreadConstraints: "${value}"}
  - of: /spec/template/spec/terminationGracePeriodSeconds
    set: {/spec/statefulSet/spec/template/spec/terminationGracePeriodSeconds: "${value}"}

backups: []

behaviour:
  volumes: >-
    The operator does not resize volumes. Expand each PVC, stop the operator, and delete the StatefulSet and the resource,
    both with --cascade=orphan; then start the operator, and apply the resource with the new size in
    spec.statefulSet.spec.volumeClaimTemplates (github.com/mongodb/mongodb-kubernetes-operator, docs/resize-pvc.md)
