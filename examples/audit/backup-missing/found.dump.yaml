# The nightly dump has failed for twelve days, and Velero backs up another namespace.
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
- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: dump, namespace: shop, creationTimestamp: "2026-03-01T09:00:00Z"}
  spec:
    schedule: 0 2 * * *
    jobTemplate:
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: dump
              image: postgres:17
              command: [sh, -c, pg_dumpall -h db | upload]
  status: {lastScheduleTime: "2026-06-20T02:00:00Z", lastSuccessfulTime: "2026-06-08T02:04:00Z"}
- apiVersion: snapshot.storage.k8s.io/v1
  kind: VolumeSnapshot
  metadata: {name: before-upgrade, namespace: shop, creationTimestamp: "2026-04-02T10:00:00Z"}
  spec:
    source: {persistentVolumeClaimName: data-db-0}
  status: {readyToUse: true}
- apiVersion: velero.io/v1
  kind: Backup
  metadata: {name: web-20260620, namespace: velero, creationTimestamp: "2026-06-20T03:00:00Z"}
  spec:
    includedNamespaces: [web]
  status: {phase: Completed, startTimestamp: "2026-06-20T03:00:00Z"}
