# Each member runs on a node of its own, in a zone of its own.
apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: etcd, namespace: prod, uid: etcd}
  spec:
    replicas: 3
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
- apiVersion: v1
  kind: Node
  metadata:
    name: node-0
    uid: node-0
    labels: {kubernetes.io/hostname: node-0, topology.kubernetes.io/zone: zone-a}
  spec: {}
  status:
    allocatable: {cpu: "4", memory: 16Gi, pods: "110"}
    conditions: [{type: Ready, status: "True"}]
- apiVersion: v1
  kind: Node
  metadata:
    name: node-1
    uid: node-1
    labels: {kubernetes.io/hostname: node-1, topology.kubernetes.io/zone: zone-b}
  spec: {}
  status:
    allocatable: {cpu: "4", memory: 16Gi, pods: "110"}
    conditions: [{type: Ready, status: "True"}]
- apiVersion: v1
  kind: Node
  metadata:
    name: node-2
    uid: node-2
    labels: {kubernetes.io/hostname: node-2, topology.kubernetes.io/zone: zone-c}
  spec: {}
  status:
    allocatable: {cpu: "4", memory: 16Gi, pods: "110"}
    conditions: [{type: Ready, status: "True"}]
- apiVersion: v1
  kind: Pod
  metadata:
    name: etcd-0
    namespace: prod
    uid: etcd-0
    labels: {app: etcd, statefulset.kubernetes.io/pod-name: etcd-0}
    ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd, uid: etcd, controller: true}]
  spec:
    nodeName: node-0
    containers: [{name: etcd, image: "registry.k8s.io/etcd:3.6.6-0"}]
    volumes: [{name: data, persistentVolumeClaim: {claimName: data-etcd-0}}]
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
- apiVersion: v1
  kind: Pod
  metadata:
    name: etcd-1
    namespace: prod
    uid: etcd-1
    labels: {app: etcd, statefulset.kubernetes.io/pod-name: etcd-1}
    ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd, uid: etcd, controller: true}]
  spec:
    nodeName: node-1
    containers: [{name: etcd, image: "registry.k8s.io/etcd:3.6.6-0"}]
    volumes: [{name: data, persistentVolumeClaim: {claimName: data-etcd-1}}]
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
- apiVersion: v1
  kind: Pod
  metadata:
    name: etcd-2
    namespace: prod
    uid: etcd-2
    labels: {app: etcd, statefulset.kubernetes.io/pod-name: etcd-2}
    ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: etcd, uid: etcd, controller: true}]
  spec:
    nodeName: node-2
    containers: [{name: etcd, image: "registry.k8s.io/etcd:3.6.6-0"}]
    volumes: [{name: data, persistentVolumeClaim: {claimName: data-etcd-2}}]
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
