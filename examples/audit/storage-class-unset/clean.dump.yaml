# The only class is the default: there is nothing to choose.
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
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 8Gi}}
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
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: fast, uid: class-fast, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
  provisioner: ebs.csi.aws.com
  volumeBindingMode: WaitForFirstConsumer
