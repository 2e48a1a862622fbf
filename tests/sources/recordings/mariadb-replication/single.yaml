manifest: mariadb-replication.yaml
images:
- mariadb:11.8.9
namespace: mariadb-replication-5f9ed3
application: db
replicas:
  db: 1
pods:
  db-0:
    ip: 10.244.1.73
    ready: true
status:
  writable: true
  can_lose: 0
  problems: {}
  outcomes: {}
  roles:
    db-0: primary
replies:
  db-0:
    sql:
    - text: |
        version: 11.8.9-MariaDB-0+deb13u1 from Debian-log
        server_id: 10
        read_only: 0
        skip_networking: 0
        user: root@localhost
        dumps: 2
        waiting: 0
        Rpl_semi_sync_source_clients: 0
        Rpl_semi_sync_source_status: OFF
        rpl_semi_sync_source_enabled: OFF
        rpl_semi_sync_source_timeout: 10000
        Log_name: binlog.000001
        File_size: 109188
        Log_name: binlog.000002
        File_size: 339
        complete: 1
