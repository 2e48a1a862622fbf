manifest: mariadb-replication.yaml
images:
- mariadb:10.11.19
namespace: mariadb-replication-48641e
application: db
replicas:
  db: 1
pods:
  db-0:
    ip: 10.244.2.175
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
        version: 10.11.18-MariaDB-0+deb12u1-log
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
        File_size: 851
        Log_name: binlog.000002
        File_size: 18513
        Log_name: binlog.000003
        File_size: 30703
        Log_name: binlog.000004
        File_size: 339
        complete: 1
