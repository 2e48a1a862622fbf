manifest: mysql-replication.yaml
images:
- mysql:8.4.2
namespace: mysql-replication-475900
application: db
replicas:
  db: 1
pods:
  db-0:
    ip: 10.244.2.139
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
        version: 8.4.2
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
        rpl_semi_sync_source_wait_for_replica_count: 1
        Log_name: binlog.000001
        File_size: 863
        Encrypted: No
        Log_name: binlog.000002
        File_size: 118758
        Encrypted: No
        Log_name: binlog.000003
        File_size: 37276
        Encrypted: No
        Log_name: binlog.000004
        File_size: 158
        Encrypted: No
        complete: 1
