# ask: statefulset/web
# cause: provisioner-silent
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
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        creationTimestamp: null
        name: data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
        storageClassName: fast
        volumeMode: Filesystem
      status:
        phase: Pending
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
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
    dnsPolicy: ClusterFirst
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-web-0
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: '2026-03-01T11:00:10Z'
      message: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found'
      reason: Unschedulable
      status: 'False'
      type: PodScheduled
    phase: Pending
    qosClass: BestEffort
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      volume.beta.kubernetes.io/storage-provisioner: csi.sim.quorate.dev
      volume.kubernetes.io/storage-provisioner: csi.sim.quorate.dev
    creationTimestamp: '2026-03-01T11:00:00Z'
    name: data-web-0
    namespace: prod
    resourceVersion: '5123'
    uid: 00003057-1111-4111-8111-000000000000
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
    storageClassName: fast
    volumeMode: Filesystem
  status:
    phase: Pending
- apiVersion: v1
  count: 236
  eventTime: null
  firstTimestamp: '2026-03-01T11:01:00Z'
  involvedObject:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: data-web-0
    namespace: prod
    resourceVersion: '400'
    uid: 00003057-1111-4111-8111-000000000000
  kind: Event
  lastTimestamp: '2026-03-01T11:58:00Z'
  message: Waiting for a volume to be created either by the external provisioner 'csi.sim.quorate.dev' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner
    is running and correctly registered.
  metadata:
    creationTimestamp: '2026-03-01T11:01:00Z'
    name: data-web-0.18a5749
    namespace: prod
    resourceVersion: '5123'
    uid: 00001845-1111-4111-8111-000000000000
  reason: ExternalProvisioning
  reportingComponent: persistentvolume-controller
  reportingInstance: ''
  source:
    component: persistentvolume-controller
  type: Normal
kind: List
metadata:
  resourceVersion: ''
