# Three members of Group Replication with one primary. The test starts the group.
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
          report_host = $HOSTNAME.db
          skip_name_resolve
          innodb_buffer_pool_size = 16M
          innodb_redo_log_capacity = 8M
          innodb_flush_log_at_trx_commit = 0
          sync_binlog = 0
          gtid_mode = ON
          enforce_gtid_consistency
          plugin_load_add = group_replication.so
          loose_group_replication_group_name = 11111111-2222-3333-4444-555555555555
          loose_group_replication_local_address = $HOSTNAME.db:33061
          loose_group_replication_group_seeds = db-0.db:33061,db-1.db:33061,db-2.db:33061
          loose_group_replication_start_on_boot = OFF
          loose_group_replication_recovery_get_public_key = ON
          loose_group_replication_ip_allowlist = 10.0.0.0/8
          END
          : >/data/init.sql
          if [ ! -d /data/db ]; then
            mysqld --defaults-file=/data/my.cnf --initialize-insecure --skip-log-bin
            echo "it's a secret" >/data/admin
            cat >/data/init.sql <<END
          SET sql_log_bin = 0;
          ALTER USER root@localhost IDENTIFIED BY 'it''s a secret';
          CREATE USER copy IDENTIFIED BY 'copy';
          GRANT REPLICATION SLAVE, CONNECTION_ADMIN ON *.* TO copy;
          END
          fi
          exec mysqld --defaults-file=/data/my.cnf --init-file=/data/init.sql
        env:
        - {name: MYSQL_ROOT_PASSWORD_FILE, value: /data/admin}
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - {name: data, emptyDir: {}}
