# Three members must be on different nodes, and the cluster has three.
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
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {app: etcd}}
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
    labels: {kubernetes.io/hostname: node-1, topology.kubernetes.io/zone: zone-a}
  spec: {}
  status:
    allocatable: {cpu: "4", memory: 16Gi, pods: "110"}
    conditions: [{type: Ready, status: "True"}]
- apiVersion: v1
  kind: Node
  metadata:
    name: node-2
    uid: node-2
    labels: {kubernetes.io/hostname: node-2, topology.kubernetes.io/zone: zone-b}
  spec: {}
  status:
    allocatable: {cpu: "4", memory: 16Gi, pods: "110"}
    conditions: [{type: Ready, status: "True"}]
