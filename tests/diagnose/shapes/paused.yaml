# ask: deployment/web
# cause: deployment-paused
apiVersion: v1
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-03-01T11:00:00Z'
    generation: 3
    name: web
    namespace: prod
    resourceVersion: '5123'
    uid: 00001375-1111-4111-8111-000000000000
  spec:
    paused: true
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
    availableReplicas: 3
    conditions:
    - lastTransitionTime: '2026-03-01T11:10:01Z'
      lastUpdateTime: '2026-03-01T11:10:01Z'
      message: Deployment is paused
      reason: DeploymentPaused
      status: Unknown
      type: Progressing
    observedGeneration: 3
    readyReplicas: 3
    replicas: 3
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
        - image: nginx:1.24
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
    availableReplicas: 3
    observedGeneration: 1
    readyReplicas: 3
    replicas: 3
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
    - image: nginx:1.24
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
    generateName: web-5d4f8c7b69-
    labels:
      app: web
      pod-template-hash: 5d4f8c7b69
    name: web-5d4f8c7b69-bbbbb
    namespace: prod
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-5d4f8c7b69
      uid: 00002093-1111-4111-8111-000000000000
    resourceVersion: '5123'
    uid: 00001915-1111-4111-8111-000000000000
  spec:
    containers:
    - image: nginx:1.24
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
    generateName: web-5d4f8c7b69-
    labels:
      app: web
      pod-template-hash: 5d4f8c7b69
    name: web-5d4f8c7b69-ccccc
    namespace: prod
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-5d4f8c7b69
      uid: 00002093-1111-4111-8111-000000000000
    resourceVersion: '5123'
    uid: 00001920-1111-4111-8111-000000000000
  spec:
    containers:
    - image: nginx:1.24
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
kind: List
metadata:
  resourceVersion: ''
