# One PostgreSQL on a PVC, behind the Service "pg". It trusts every client. Its image's stop signal, SIGINT, is a fast shutdown.
# It meets the Pod Security level "restricted".
apiVersion: v1
kind: Service
metadata:
  name: pg
spec:
  selector: {app: pg}
  ports:
  - {name: postgresql, port: 5432}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: pg
spec:
  serviceName: pg
  replicas: 1
  selector:
    matchLabels: {app: pg}
  template:
    metadata:
      labels: {app: pg}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: postgres
        image: postgres:18.6
        command: [sh, -ec]
        args:
        - |
          if [ ! -e "$PGDATA/PG_VERSION" ]; then
            initdb --no-sync -U postgres --auth=trust
            echo "host all all all trust" >>"$PGDATA/pg_hba.conf"
          fi
          exec postgres -h '*' -k /tmp -c shared_buffers=16MB
        env:
        - {name: PGDATA, value: /data/pgdata}
        - {name: PGHOST, value: /tmp}
        ports:
        - {name: postgresql, containerPort: 5432}
        readinessProbe:
          exec: {command: [pg_isready, -U, postgres]}
          periodSeconds: 5
          timeoutSeconds: 5
        securityContext:
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: data, mountPath: /data}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
