# One server with the readiness probe that Quorate proposes.
apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  selector: {app: db}
  ports:
  - {port: 3306}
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
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: mysql
        image: mysql:8.4.2
        command: [sh, -ec]
        args:
        - |
          server="mysqld --datadir=/data/db --socket=/tmp/mysqld.sock --innodb-buffer-pool-size=16M --innodb-redo-log-capacity=8M --performance-schema=OFF"
          [ -d /data/db ] || $server --initialize-insecure
          echo "CREATE USER IF NOT EXISTS root IDENTIFIED WITH mysql_native_password BY '$MYSQL_ROOT_PASSWORD';
            GRANT ALL ON *.* TO root;" >/tmp/init.sql
          exec $server --skip-name-resolve --mysql-native-password=ON --init-file=/tmp/init.sql
        env:
        - {name: MYSQL_ROOT_PASSWORD, value: only-for-tests}
        readinessProbe:
          exec: {command: [mysqladmin, ping, -h, 127.0.0.1]}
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
