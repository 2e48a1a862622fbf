# A primary and two replicas. As with Bitnami's chart, the password is in a file, and the replicas are not read-only.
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
        image: mariadb:11.8.9
        command: [sh, -ec]
        args:
        - |
          while [ -e /data/hold ]; do sleep 1; done
          cat >/data/my.cnf <<END
          [mariadbd]
          datadir = /data/db
          socket = /tmp/mysqld.sock
          server_id = 1${HOSTNAME##*-}
          log_bin = binlog
          skip_name_resolve
          innodb_buffer_pool_size = 16M
          innodb_log_file_size = 8M
          innodb_flush_log_at_trx_commit = 0
          END
          : >/data/init.sql
          if [ ! -d /data/db ]; then
            mariadb-install-db --defaults-file=/data/my.cnf --skip-test-db --skip-log-bin
            echo "it's a secret" >/data/admin
            cat >/data/init.sql <<END
          SET sql_log_bin = 0;
          ALTER USER root@localhost IDENTIFIED BY 'it''s a secret';
          CREATE USER app IDENTIFIED BY 'ordinary';
          CREATE USER copy IDENTIFIED BY 'copy';
          GRANT REPLICATION SLAVE ON *.* TO copy;
          END
            [ $HOSTNAME = db-0 ] || echo "CHANGE MASTER TO master_host = 'db-0.db', master_user = 'copy', master_password = 'copy',
              master_use_gtid = slave_pos, master_connect_retry = 2;
            START SLAVE;" >>/data/init.sql
          fi
          exec mariadbd --defaults-file=/data/my.cnf --init-file=/data/init.sql
        env:
        - {name: MARIADB_MASTER_ROOT_PASSWORD_FILE, value: /data/admin}
        - {name: MARIADB_USER, value: app}
        - {name: MARIADB_PASSWORD_FILE, value: /data/user}
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - {name: data, emptyDir: {}}
