# One server with the readiness probe that Quorate proposes.
apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  selector: {app: db}
  ports:
  - {port: 5432}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  replicas: 1
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      securityContext: {runAsUser: 999, fsGroup: 999, fsGroupChangePolicy: OnRootMismatch}
      containers:
      - name: postgres
        image: postgres:18.6
        command: [sh, -ec]
        args:
        - |
          if [ ! -d $PGDATA ]; then
            echo "$POSTGRES_PASSWORD" >/tmp/password
            initdb --no-sync --auth-host=scram-sha-256 --pwfile=/tmp/password
            echo host all all all scram-sha-256 >>$PGDATA/pg_hba.conf
          fi
          exec postgres -h "*" -c shared_buffers=16MB
        env:
        - {name: PGDATA, value: /data/pgdata}
        - {name: POSTGRES_PASSWORD, value: only-for-tests}
        readinessProbe:
          exec: {command: [pg_isready, -U, postgres]}
          periodSeconds: 5
        volumeMounts:
        - {name: data, mountPath: /data}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
