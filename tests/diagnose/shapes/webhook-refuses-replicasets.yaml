# ask: deployment/web
# cause: writes-rejected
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
    conditions:
    - lastTransitionTime: '2026-03-01T11:00:05Z'
      lastUpdateTime: '2026-03-01T11:00:05Z'
      message: 'Failed to create new replica set "web-7b9f6d5c48": admission webhook "deny.example.com" denied the request: no'
      reason: ReplicaSetCreateError
      status: 'False'
      type: Progressing
    observedGeneration: 1
    replicas: 0
kind: List
metadata:
  resourceVersion: ''
