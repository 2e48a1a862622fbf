# All pods are new. That currentRevision stays behind under OnDelete means nothing.
apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: etcd, namespace: prod, uid: set, generation: 2, creationTimestamp: "2026-01-05T09:00:00Z"}
  spec:
    replicas: 3
    updateStrategy: {type: OnDelete}
    selector: {matchLabels: {app: etcd}}
    template:
      metadata: {labels: {app: etcd}}
      spec:
        containers:
        - name: etcd
          image: registry.k8s.io/etcd:3.6.6-0
          readinessProbe: {httpGet: {path: /readyz, port: 2379}}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
  status: {observedGeneration: 2, replicas: 3, readyReplicas: 3, currentRevision: etcd-5d8f7c9b64, updateRevision: etcd-7b6c4d58f9}
- apiVersion: v1
  kind: Pod
  metadata:
    name: etcd-0
    namespace: prod
    uid: pod-0
    creationTimestamp: "2026-03-02T10:04:00Z"
    labels: {app: etcd, controller-revision-hash: etcd-7b6c4d58f9}
    ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd, uid: set, controller: true}]
  spec: {containers: [{name: etcd, image: "registry.k8s.io/etcd:3.6.6-0"}]}
  status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-03-02T10:04:20Z"}]}
- apiVersion: v1
  kind: Pod
  metadata:
    name: etcd-1
    namespace: prod
    uid: pod-1
    creationTimestamp: "2026-03-02T10:02:00Z"
    labels: {app: etcd, controller-revision-hash: etcd-7b6c4d58f9}
    ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd, uid: set, controller: true}]
  spec: {containers: [{name: etcd, image: "registry.k8s.io/etcd:3.6.6-0"}]}
  status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-03-02T10:02:20Z"}]}
- apiVersion: v1
  kind: Pod
  metadata:
    name: etcd-2
    namespace: prod
    uid: pod-2
    creationTimestamp: "2026-03-02T10:00:00Z"
    labels: {app: etcd, controller-revision-hash: etcd-7b6c4d58f9}
    ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd, uid: set, controller: true}]
  spec: {containers: [{name: etcd, image: "registry.k8s.io/etcd:3.6.6-0"}]}
  status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-03-02T10:00:20Z"}]}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: clients, namespace: prod, uid: clients, creationTimestamp: "2026-03-16T12:00:00Z"}
  data: {endpoints: "etcd:2379"}
