# ask: statefulset/web
# cause: quota-exceeded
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
    availableReplicas: 1
    collisionCount: 0
    currentReplicas: 1
    currentRevision: web-6f8c9d7b5c
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    updateRevision: web-6f8c9d7b5c
    updatedReplicas: 1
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
  count: 16
  eventTime: null
  firstTimestamp: '2026-03-01T11:01:00Z'
  involvedObject:
    apiVersion: apps/v1
    kind: StatefulSet
    name: web
    namespace: prod
    resourceVersion: '400'
    uid: 00001458-1111-4111-8111-000000000000
  kind: Event
  lastTimestamp: '2026-03-01T11:58:00Z'
  message: 'create Pod web-1 in StatefulSet web failed error: pods "web-1" is forbidden: exceeded quota: few, requested: pods=1, used: pods=1, limited: pods=1'
  metadata:
    creationTimestamp: '2026-03-01T11:01:00Z'
    name: web.18a3244
    namespace: prod
    resourceVersion: '5123'
    uid: 00001285-1111-4111-8111-000000000000
  reason: FailedCreate
  reportingComponent: statefulset-controller
  reportingInstance: ''
  source:
    component: statefulset-controller
  type: Warning
kind: List
metadata:
  resourceVersion: ''
