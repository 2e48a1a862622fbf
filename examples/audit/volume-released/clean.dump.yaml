# The PVC was deleted two days ago: this is what Retain is for.
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: pv-1, uid: volume-1, creationTimestamp: '2026-01-01T00:00:00Z'}
  spec:
    storageClassName: fast
    capacity: {storage: 8Gi}
    accessModes: [ReadWriteOnce]
    persistentVolumeReclaimPolicy: Retain
    csi: {driver: ebs.csi.aws.com, volumeHandle: vol-1}
    claimRef: {namespace: prod, name: data-db-1, uid: claim-1}
  status: {phase: Released, lastPhaseTransitionTime: '2026-02-27T00:00:00Z'}
- apiVersion: v1
  kind: Node
  metadata: {name: node-a, uid: node-a, creationTimestamp: '2026-01-01T00:00:00Z', labels: {kubernetes.io/hostname: node-a}}
  status:
    allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
    conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '2026-03-01T00:00:00Z'}]
