# A VolumeSnapshotClass has the driver of the volume.
apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db, namespace: shop, creationTimestamp: "2026-03-01T09:00:00Z"}
  spec:
    serviceName: db
    selector:
      matchLabels: {app: db}
    template:
      metadata:
        labels: {app: db}
      spec:
        containers:
        - name: postgres
          image: postgres:17
          volumeMounts:
          - {name: data, mountPath: /var/lib/postgresql/data}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 50Gi}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: data-db-0, namespace: shop}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: gp3
    volumeName: pvc-4f1c
    resources:
      requests: {storage: 50Gi}
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: pvc-4f1c}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 50Gi}
    storageClassName: gp3
    csi: {driver: ebs.csi.aws.com, volumeHandle: vol-0a1b}
- apiVersion: snapshot.storage.k8s.io/v1
  kind: VolumeSnapshotClass
  metadata: {name: ebs}
  driver: ebs.csi.aws.com
  deletionPolicy: Delete
