# ask: deployment/web
# cause: policy-refused
apiVersion: v1
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-03-01T11:00:00Z'
    generation: 1
    name: web
    namespace: prod
    resourceVersion: '5123'
    uid: 00001375-1111-4111-8111-000000000000
  spec:
    progressDeadlineSeconds: 600
    replicas: 3
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: web
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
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
  status:
    conditions: []
    observedGeneration: 1
    unavailableReplicas: 3
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-03-01T11:00:00Z'
    generation: 1
    labels:
      app: web
      pod-template-hash: 5d4f8c7b69
    name: web-5d4f8c7b69
    namespace: prod
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: web
      uid: 00001375-1111-4111-8111-000000000000
    resourceVersion: '5123'
    uid: 00002093-1111-4111-8111-000000000000
  spec:
    replicas: 3
    selector:
      matchLabels:
        app: web
        pod-template-hash: 5d4f8c7b69
    template:
      metadata:
        labels:
          app: web
          pod-template-hash: 5d4f8c7b69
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
  status:
    observedGeneration: 1
    replicas: 0
- apiVersion: v1
  count: 17
  eventTime: null
  firstTimestamp: '2026-03-01T11:01:00Z'
  involvedObject:
    apiVersion: apps/v1
    kind: ReplicaSet
    name: web-5d4f8c7b69
    namespace: prod
    resourceVersion: '400'
    uid: 00002093-1111-4111-8111-000000000000
  kind: Event
  lastTimestamp: '2026-03-01T11:58:00Z'
  message: 'Error creating: pods "web-5d4f8c7b69-abcde" is forbidden: ValidatingAdmissionPolicy ''no-latest'' with binding ''no-latest'' denied request: image tag latest'
  metadata:
    creationTimestamp: '2026-03-01T11:01:00Z'
    name: web-5d4f8c7b69.18a367e
    namespace: prod
    resourceVersion: '5123'
    uid: 00002112-1111-4111-8111-000000000000
  reason: FailedCreate
  reportingComponent: replicaset-controller
  reportingInstance: ''
  source:
    component: replicaset-controller
  type: Warning
kind: List
metadata:
  resourceVersion: ''
