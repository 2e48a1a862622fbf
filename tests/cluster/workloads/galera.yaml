# Three members of Galera, with the variables of the official image. The first starts the cluster when it has no data.
# A server does not start while the file /data/hold exists.
apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: db}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  replicas: 3
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: server
        image: mariadb:11.8.9
        command: [sh, -ec]
        args:
        - |
          while [ -e /data/hold ]; do sleep 1; done
          cat >/data/my.cnf <<END
          [mariadbd]
          datadir = /data/db
          socket = /tmp/mysqld.sock
          skip_name_resolve
          innodb_buffer_pool_size = 16M
          innodb_log_file_size = 8M
          innodb_flush_log_at_trx_commit = 0
          binlog_format = row
          wsrep_on = ON
          wsrep_provider = /usr/lib/libgalera_smm.so
          wsrep_provider_options = gcache.size=8M;evs.suspect_timeout=PT10S;evs.inactive_timeout=PT20S;evs.install_timeout=PT15S
          wsrep_cluster_address = gcomm://db-0.db,db-1.db,db-2.db
          wsrep_node_address = $POD_IP
          END
          if [ ! -d /data/db ]; then
            echo "it's a secret" >/data/admin
            mkdir /data/db
            if [ $HOSTNAME = db-0 ]; then
              mariadb-install-db --defaults-file=/data/my.cnf --skip-test-db
              echo "ALTER USER root@localhost IDENTIFIED BY 'it''s a secret';" >/data/init.sql
              exec mariadbd --defaults-file=/data/my.cnf --init-file=/data/init.sql --wsrep-new-cluster
            fi
          fi
          exec mariadbd --defaults-file=/data/my.cnf
        env:
        - {name: MARIADB_ROOT_PASSWORD_FILE, value: /data/admin}
        - name: POD_IP
          valueFrom: {fieldRef: {fieldPath: status.podIP}}
        readinessProbe: {tcpSocket: {port: 3306}, periodSeconds: 3}
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - {name: data, emptyDir: {}}
