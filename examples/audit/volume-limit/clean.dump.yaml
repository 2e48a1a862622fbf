# The other node can attach one more volume, which is enough.
apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db, namespace: prod, uid: set-1, creationTimestamp: '2026-01-01T00:00:00Z'}
  spec:
    replicas: 1
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        containers:
        - {name: db, image: 'postgres:17'}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        storageClassName: fast
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 8Gi}}
- apiVersion: v1
  kind: Pod
  metadata:
    name: db-0
    namespace: prod
    uid: pod-0
    labels: {app: db}
    ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: set-1, controller: true}]
  spec:
    nodeName: node-a
    containers: [{name: db, image: 'postgres:17'}]
    volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]
  status:
    phase: Running
    conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-03-01T00:00:00Z'}]
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: data-db-0
    namespace: prod
    uid: claim-0
    creationTimestamp: '2026-01-01T00:00:00Z'
  spec:
    storageClassName: fast
    accessModes: [ReadWriteOnce]
    resources: {requests: {storage: 8Gi}}
    volumeName: pv-0
  status:
    phase: Bound
    capacity: {storage: 8Gi}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: pv-0, uid: volume-0, creationTimestamp: '2026-01-01T00:00:00Z'}
  spec:
    storageClassName: fast
    capacity: {storage: 8Gi}
    accessModes: [ReadWriteOnce]
    persistentVolumeReclaimPolicy: Delete
    csi: {driver: ebs.csi.aws.com, volumeHandle: vol-0}
    claimRef: {namespace: prod, name: data-db-0, uid: claim-0}
  status: {phase: Bound}
- apiVersion: v1
  kind: Node
  metadata: {name: node-a, uid: node-a, creationTimestamp: '2026-01-01T00:00:00Z', labels: {kubernetes.io/hostname: node-a}}
  status:
    allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
    conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-01T00:00:00Z'}]
    volumesAttached:
    - {name: 'kubernetes.io/csi/ebs.csi.aws.com^vol-0', devicePath: ''}
- apiVersion: v1
  kind: Node
  metadata: {name: node-b, uid: node-b, creationTimestamp: '2026-01-01T00:00:00Z', labels: {kubernetes.io/hostname: node-b}}
  status:
    allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
    conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-01T00:00:00Z'}]
    volumesAttached:
    - {name: 'kubernetes.io/csi/ebs.csi.aws.com^vol-7', devicePath: ''}
    - {name: 'kubernetes.io/csi/ebs.csi.aws.com^vol-8', devicePath: ''}
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata: {name: node-a, uid: csi-node-a}
  spec:
    drivers: [{name: ebs.csi.aws.com, nodeID: node-a, allocatable: {count: 2}}]
- apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata: {name: node-b, uid: csi-node-b}
  spec:
    drivers: [{name: ebs.csi.aws.com, nodeID: node-b, allocatable: {count: 3}}]
