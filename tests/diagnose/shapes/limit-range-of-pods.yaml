# ask: statefulset/web
# cause: limit-range-refused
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
    availableReplicas: 0
    collisionCount: 0
    observedGeneration: 1
    replicas: 0
- apiVersion: v1
  count: 5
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
  message: 'create Pod web-0 in StatefulSet web failed error: pods "web-0" is forbidden: [maximum cpu usage per Container is 200m, but limit is 500m, maximum memory usage per Container is 128Mi, but limit
    is 256Mi]'
  metadata:
    creationTimestamp: '2026-03-01T11:01:00Z'
    name: web.18a44fc
    namespace: prod
    resourceVersion: '5123'
    uid: 00001385-1111-4111-8111-000000000000
  reason: FailedCreate
  reportingComponent: statefulset-controller
  reportingInstance: ''
  source:
    component: statefulset-controller
  type: Warning
kind: List
metadata:
  resourceVersion: ''
