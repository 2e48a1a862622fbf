# A hook writes a dump first, which is then among the files.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: shop}
spec:
  serviceName: db
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
      annotations:
        pre.hook.backup.velero.io/command: '["sh", "-c", "pg_dumpall -U postgres > /var/lib/postgresql/data/all.sql"]'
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
---
apiVersion: velero.io/v1
kind: Schedule
metadata: {name: daily, namespace: velero}
spec:
  schedule: 0 2 * * *
  template:
    includedNamespaces: [shop]
    defaultVolumesToFsBackup: true
