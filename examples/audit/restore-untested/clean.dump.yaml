# A restore test passed last week.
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
- apiVersion: snapshot.storage.k8s.io/v1
  kind: VolumeSnapshot
  metadata: {name: nightly, namespace: shop, creationTimestamp: "2026-06-20T02:00:00Z"}
  spec:
    source: {persistentVolumeClaimName: data-db-0}
  status: {readyToUse: true}
- apiVersion: v1
  kind: ConfigMap
  metadata:
    name: quorate-restore-drills
    namespace: shop
    annotations:
      restore-drill.quorate.dev/db: '{"at": "2026-06-12T10:00:00Z", "verdict": "restorable"}'
