manifest: mysql-replication.yaml
images:
- mysql:8.4.2
namespace: mysql-replication-475900
application: db
replicas:
  db: 3
pods:
  db-0:
    ip: 10.244.2.139
    ready: true
  db-1:
    ip: 10.244.1.99
    ready: true
  db-2:
    ip: 10.244.3.146
    ready: true
status:
  leaders: []
  writable: null
  problems: {}
  outcomes: {}
  gaps:
  - db-0
  - db-1
  - db-2
  in_sync: []
replies:
  db-0:
    sql:
    - text: |
        version: 8.4.2
        server_id: 10
        read_only: 0
        skip_networking: 0
        user: app@%
        ERROR 1227 (42000) at line 7: Access denied; you need (at least one of) the SUPER, REPLICATION CLIENT privilege(s) for this operation
        ERROR 1243 (HY000) at line 7: Unknown prepared statement handler (s) given to EXECUTE
        dumps: 0
        waiting: 0
        Rpl_semi_sync_source_clients: 0
        Rpl_semi_sync_source_status: OFF
        rpl_semi_sync_source_enabled: OFF
        rpl_semi_sync_source_timeout: 100
        rpl_semi_sync_source_wait_for_replica_count: 1
        ERROR 1227 (42000) at line 14: Access denied; you need (at least one of) the SUPER, REPLICATION CLIENT privilege(s) for this operation
        ERROR 1243 (HY000) at line 14: Unknown prepared statement handler (s) given to EXECUTE
        complete: 1
  db-1:
    sql:
    - text: |
        version: 8.4.2
        server_id: 11
        read_only: 0
        skip_networking: 0
        user: app@%
        ERROR 1227 (42000) at line 7: Access denied; you need (at least one of) the SUPER, REPLICATION CLIENT privilege(s) for this operation
        ERROR 1243 (HY000) at line 7: Unknown prepared statement handler (s) given to EXECUTE
        dumps: 0
        waiting: 0
        Rpl_semi_sync_source_clients: 0
        Rpl_semi_sync_source_status: OFF
        rpl_semi_sync_source_enabled: OFF
        rpl_semi_sync_source_timeout: 10000
        rpl_semi_sync_source_wait_for_replica_count: 1
        ERROR 1227 (42000) at line 14: Access denied; you need (at least one of) the SUPER, REPLICATION CLIENT privilege(s) for this operation
        ERROR 1243 (HY000) at line 14: Unknown prepared statement handler (s) given to EXECUTE
        complete: 1
  db-2:
    sql:
    - text: |
        version: 8.4.2
        server_id: 12
        read_only: 0
        skip_networking: 0
        user: app@%
        ERROR 1227 (42000) at line 7: Access denied; you need (at least one of) the SUPER, REPLICATION CLIENT privilege(s) for this operation
        ERROR 1243 (HY000) at line 7: Unknown prepared statement handler (s) given to EXECUTE
        dumps: 0
        waiting: 0
        Rpl_semi_sync_source_clients: 0
        Rpl_semi_sync_source_status: OFF
        rpl_semi_sync_source_enabled: OFF
        rpl_semi_sync_source_timeout: 10000
        rpl_semi_sync_source_wait_for_replica_count: 1
        ERROR 1227 (42000) at line 14: Access denied; you need (at least one of) the SUPER, REPLICATION CLIENT privilege(s) for this operation
        ERROR 1243 (HY000) at line 14: Unknown prepared statement handler (s) given to EXECUTE
        complete: 1
