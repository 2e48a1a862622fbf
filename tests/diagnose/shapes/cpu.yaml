# ask: statefulset/web
# cause: insufficient-cpu
apiVersion: v1
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-03-01T11:00:00Z'
    generation: 1
    name: web
    namespace: prod
    resourceVersion: '5123'
    uid: 00001458-1111-4111-8111-000000000000
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: web
    serviceName: web
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
        - image: nginx:1.25
          imagePullPolicy: IfNotPresent
          name: main
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate:
        partition: 0
      type: RollingUpdate
  status:
    availableReplicas: 0
    collisionCount: 0
    currentRevision: web-6f8c9d7b5c
    observedGeneration: 1
    replicas: 1
    updateRevision: web-6f8c9d7b5c
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-03-01T11:00:10Z'
    generateName: web-
    labels:
      app: web
      apps.kubernetes.io/pod-index: '0'
      controller-revision-hash: web-6f8c9d7b5c
      statefulset.kubernetes.io/pod-name: web-0
    name: web-0
    namespace: prod
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: web
      uid: 00001458-1111-4111-8111-000000000000
    resourceVersion: '5123'
    uid: 00000702-1111-4111-8111-000000000000
  spec:
    containers:
    - image: nginx:1.25
      imagePullPolicy: IfNotPresent
      name: main
      resources:
        requests:
          cpu: '16'
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
    dnsPolicy: ClusterFirst
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      message: '0/3 nodes are available: 3 Insufficient cpu. no new claims to deallocate, preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.'
      reason: Unschedulable
      status: 'False'
      type: PodScheduled
    phase: Pending
    qosClass: BestEffort
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-03-01T10:00:00Z'
    labels:
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: node-0
      kubernetes.io/os: linux
      topology.kubernetes.io/region: region-1
      topology.kubernetes.io/zone: zone-a
    name: node-0
    uid: 00000905-1111-4111-8111-000000000000
  spec: {}
  status:
    allocatable:
      cpu: '4'
      ephemeral-storage: 100Gi
      memory: 16Gi
      pods: '110'
    capacity:
      cpu: '4'
      ephemeral-storage: 100Gi
      memory: 16Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-03-01T11:58:00Z'
      lastTransitionTime: '2026-03-01T10:00:00Z'
      message: ''
      reason: KubeletReady
      status: 'True'
      type: Ready
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-03-01T10:00:00Z'
    labels:
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: node-1
      kubernetes.io/os: linux
      topology.kubernetes.io/region: region-1
      topology.kubernetes.io/zone: zone-b
    name: node-1
    uid: 00000906-1111-4111-8111-000000000000
  spec: {}
  status:
    allocatable:
      cpu: '4'
      ephemeral-storage: 100Gi
      memory: 16Gi
      pods: '110'
    capacity:
      cpu: '4'
      ephemeral-storage: 100Gi
      memory: 16Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-03-01T11:58:00Z'
      lastTransitionTime: '2026-03-01T10:00:00Z'
      message: ''
      reason: KubeletReady
      status: 'True'
      type: Ready
- apiVersion: v1
  kind: Node
  metadata:
    creationTimestamp: '2026-03-01T10:00:00Z'
    labels:
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: node-2
      kubernetes.io/os: linux
      topology.kubernetes.io/region: region-1
      topology.kubernetes.io/zone: zone-c
    name: node-2
    uid: 00000907-1111-4111-8111-000000000000
  spec: {}
  status:
    allocatable:
      cpu: '4'
      ephemeral-storage: 100Gi
      memory: 16Gi
      pods: '110'
    capacity:
      cpu: '4'
      ephemeral-storage: 100Gi
      memory: 16Gi
      pods: '110'
    conditions:
    - lastHeartbeatTime: '2026-03-01T11:58:00Z'
      lastTransitionTime: '2026-03-01T10:00:00Z'
      message: ''
      reason: KubeletReady
      status: 'True'
      type: Ready
kind: List
metadata:
  resourceVersion: ''
