# A primary and two replicas without GTIDs, with the variables of the official image. The replicas are not read-only.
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
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
      - name: server
        image: mysql:8.4.2
        command: [sh, -ec]
        args:
        - |
          while [ -e /data/hold ]; do sleep 1; done
          cat >/data/my.cnf <<END
          [mysqld]
          datadir = /data/db
          socket = /tmp/mysqld.sock
          server_id = 1${HOSTNAME##*-}
          skip_name_resolve
          innodb_buffer_pool_size = 16M
          innodb_redo_log_capacity = 8M
          innodb_flush_log_at_trx_commit = 0
          sync_binlog = 0
          plugin_load_add = semisync_source.so;semisync_replica.so
          END
          : >/data/init.sql
          if [ ! -d /data/db ]; then
            mysqld --defaults-file=/data/my.cnf --initialize-insecure --skip-log-bin
            echo "it's a secret" >/data/admin
            cat >/data/init.sql <<END
          SET sql_log_bin = 0;
          ALTER USER root@localhost IDENTIFIED BY 'it''s a secret';
          CREATE USER app IDENTIFIED BY 'ordinary';
          CREATE USER copy IDENTIFIED BY 'copy';
          GRANT REPLICATION SLAVE ON *.* TO copy;
          END
            [ $HOSTNAME = db-0 ] || echo "CHANGE REPLICATION SOURCE TO source_host = 'db-0.db', source_user = 'copy', source_password = 'copy',
              get_source_public_key = 1, source_connect_retry = 2, source_retry_count = 0;" >>/data/init.sql
          fi
          exec mysqld --defaults-file=/data/my.cnf --init-file=/data/init.sql
        env:
        - {name: MYSQL_ROOT_PASSWORD_FILE, value: /data/admin}
        - {name: MYSQL_USER, value: app}
        - {name: MYSQL_PASSWORD_FILE, value: /data/user}
        - {name: MYSQL_HOST, value: db-0.db}
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - {name: data, emptyDir: {}}
