# A primary and two standbys, with the StatefulSets, variables and password files of Bitnami's chart. Every login needs a password.
# The postmaster is PID 1. It does not start while the file /data/hold exists.
apiVersion: v1
kind: Secret
metadata:
  name: db
stringData: {postgres: "it's a $ecret", app: ordinary}
---
apiVersion: v1
kind: Service
metadata:
  name: db-primary
spec:
  selector: {app: db-primary}
  ports:
  - {name: postgresql, port: 5432}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: db
data:
  start: |
    while [ -e /data/hold ]; do sleep 1; done
    cp -n /secret/postgres /data/admin
    export PGPASSWORD="$(cat /secret/postgres)"
    if [ ! -d $PGDATA ] && [ $POSTGRES_REPLICATION_MODE = master ]; then
      initdb --no-sync -U postgres -A scram-sha-256 --pwfile=/secret/postgres
      printf 'host all all all scram-sha-256\nhost replication all all scram-sha-256\n' >>$PGDATA/pg_hba.conf
      echo "CREATE USER app PASSWORD 'ordinary'" | postgres --single postgres
    fi
    until [ -d $PGDATA ]; do pg_basebackup -d "host=$POSTGRES_MASTER_HOST user=postgres application_name=standby" -R -N -c fast -D $PGDATA || sleep 2; done
    exec postgres -p $POSTGRESQL_PORT_NUMBER -k /tmp -h '*' -c shared_buffers=16MB -c fsync=off -c wal_keep_size=256MB
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db-primary
spec:
  serviceName: db-primary
  replicas: 1
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: db-primary}
  template:
    metadata:
      labels: {app: db-primary}
    spec:
      securityContext: {runAsUser: 999, runAsGroup: 999, fsGroup: 999}
      containers:
      - name: postgresql
        image: postgres:18.6
        command: [sh, -e, /scripts/start]
        env:
        - {name: PGDATA, value: /data/pgdata}
        - {name: POSTGRESQL_PORT_NUMBER, value: "5432"}
        - {name: POSTGRES_USER, value: app}
        - {name: POSTGRES_PASSWORD_FILE, value: /secret/app}
        - {name: POSTGRES_POSTGRES_PASSWORD_FILE, value: /data/admin}
        - {name: POSTGRES_REPLICATION_MODE, value: master}
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: scripts, mountPath: /scripts}
        - {name: secret, mountPath: /secret}
      volumes:
      - {name: data, emptyDir: {}}
      - {name: scripts, configMap: {name: db}}
      - {name: secret, secret: {secretName: db}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db-read
spec:
  serviceName: db-read
  replicas: 2
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: db-read}
  template:
    metadata:
      labels: {app: db-read}
    spec:
      securityContext: {runAsUser: 999, runAsGroup: 999, fsGroup: 999}
      containers:
      - name: postgresql
        image: postgres:18.6
        command: [sh, -e, /scripts/start]
        env:
        - {name: PGDATA, value: /data/pgdata}
        - {name: POSTGRESQL_PORT_NUMBER, value: "5432"}
        - {name: POSTGRES_USER, value: app}
        - {name: POSTGRES_PASSWORD_FILE, value: /secret/app}
        - {name: POSTGRES_POSTGRES_PASSWORD_FILE, value: /data/admin}
        - {name: POSTGRES_REPLICATION_MODE, value: slave}
        - {name: POSTGRES_MASTER_HOST, value: db-primary}
        - {name: PGHOST, value: db-primary}
        volumeMounts:
        - {name: data, mountPath: /data}
        - {name: scripts, mountPath: /scripts}
        - {name: secret, mountPath: /secret}
      volumes:
      - {name: data, emptyDir: {}}
      - {name: scripts, configMap: {name: db}}
      - {name: secret, secret: {secretName: db}}
