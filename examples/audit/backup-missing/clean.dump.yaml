# Last night's dump has succeeded.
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
  status: {lastScheduleTime: "2026-06-20T02:00:00Z", lastSuccessfulTime: "2026-06-20T02:04:00Z"}
