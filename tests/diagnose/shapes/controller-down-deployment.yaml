# ask: deployment/web
# cause: controller-down
apiVersion: v1
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-03-01T11:00:00Z'
    generation: 2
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
    availableReplicas: 1
    conditions: []
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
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
    replicas: 1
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
    readyReplicas: 1
    replicas: 1
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-03-01T11:00:10Z'
    generateName: web-5d4f8c7b69-
    labels:
      app: web
      pod-template-hash: 5d4f8c7b69
    name: web-5d4f8c7b69-aaaaa
    namespace: prod
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-5d4f8c7b69
      uid: 00002093-1111-4111-8111-000000000000
    resourceVersion: '5123'
    uid: 00001910-1111-4111-8111-000000000000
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
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-03-01T10:00:00Z'
    name: kube-controller-manager
    namespace: kube-system
    uid: 00002826-1111-4111-8111-000000000000
  spec:
    acquireTime: '2026-03-01T10:00:00.000000Z'
    holderIdentity: cp-0_1
    leaseDurationSeconds: 15
    leaseTransitions: 0
    renewTime: '2026-03-01T11:30:00.000000Z'
kind: List
metadata:
  resourceVersion: ''
