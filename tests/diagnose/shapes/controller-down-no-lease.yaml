# ask: statefulset/web
# cause: controller-down
apiVersion: v1
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-03-01T11:00:00Z'
    generation: 2
    name: web
    namespace: prod
    resourceVersion: '5123'
    uid: 00001458-1111-4111-8111-000000000000
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    replicas: 3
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
    availableReplicas: 3
    collisionCount: 0
    currentReplicas: 3
    currentRevision: web-6f8c9d7b5c
    observedGeneration: 1
    readyReplicas: 3
    replicas: 3
    updateRevision: web-6f8c9d7b5c
    updatedReplicas: 3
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
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
    dnsPolicy: ClusterFirst
    nodeName: node-0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      status: 'True'
      type: PodScheduled
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      status: 'True'
      type: Ready
    containerStatuses:
    - image: nginx:1.25
      imageID: ''
      lastState: {}
      name: main
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-03-01T11:00:10Z'
    phase: Running
    qosClass: BestEffort
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-03-01T11:00:10Z'
    generateName: web-
    labels:
      app: web
      apps.kubernetes.io/pod-index: '1'
      controller-revision-hash: web-6f8c9d7b5c
      statefulset.kubernetes.io/pod-name: web-1
    name: web-1
    namespace: prod
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: web
      uid: 00001458-1111-4111-8111-000000000000
    resourceVersion: '5123'
    uid: 00000703-1111-4111-8111-000000000000
  spec:
    containers:
    - image: nginx:1.25
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
    dnsPolicy: ClusterFirst
    nodeName: node-1
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      status: 'True'
      type: PodScheduled
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      status: 'True'
      type: Ready
    containerStatuses:
    - image: nginx:1.25
      imageID: ''
      lastState: {}
      name: main
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-03-01T11:00:10Z'
    phase: Running
    qosClass: BestEffort
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-03-01T11:00:10Z'
    generateName: web-
    labels:
      app: web
      apps.kubernetes.io/pod-index: '2'
      controller-revision-hash: web-6f8c9d7b5c
      statefulset.kubernetes.io/pod-name: web-2
    name: web-2
    namespace: prod
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: web
      uid: 00001458-1111-4111-8111-000000000000
    resourceVersion: '5123'
    uid: 00000704-1111-4111-8111-000000000000
  spec:
    containers:
    - image: nginx:1.25
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
    dnsPolicy: ClusterFirst
    nodeName: node-2
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      status: 'True'
      type: PodScheduled
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      status: 'True'
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      status: 'True'
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      status: 'True'
      type: Ready
    containerStatuses:
    - image: nginx:1.25
      imageID: ''
      lastState: {}
      name: main
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-03-01T11:00:10Z'
    phase: Running
    qosClass: BestEffort
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: '2026-03-01T11:00:00Z'
    name: web
    namespace: prod
    resourceVersion: '5123'
    uid: 00001039-1111-4111-8111-000000000000
  spec:
    clusterIP: None
    ports:
    - port: 80
      protocol: TCP
      targetPort: 80
    selector:
      app: web
    type: ClusterIP
  status:
    loadBalancer: {}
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
