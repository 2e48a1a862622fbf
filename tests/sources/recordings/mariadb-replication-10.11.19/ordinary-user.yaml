manifest: mariadb-replication.yaml
images:
- mariadb:10.11.19
namespace: mariadb-replication-48641e
application: db
replicas:
  db: 3
pods:
  db-0:
    ip: 10.244.2.175
    ready: true
  db-1:
    ip: 10.244.3.194
    ready: true
  db-2:
    ip: 10.244.1.135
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
        version: 10.11.18-MariaDB-0+deb12u1-log
        server_id: 10
        read_only: 0
        skip_networking: 0
        user: app@%
        --------------
        EXECUTE s
        --------------

        ERROR 1227 (42000) at line 7: Access denied; you need (at least one of) the SUPER, SLAVE MONITOR privilege(s) for this operation
        dumps: 0
        waiting: 0
        Rpl_semi_sync_source_clients: 0
        Rpl_semi_sync_source_status: OFF
        rpl_semi_sync_source_enabled: OFF
        rpl_semi_sync_source_timeout: 100
        --------------
        EXECUTE s
        --------------

        ERROR 1227 (42000) at line 14: Access denied; you need (at least one of) the SUPER, BINLOG MONITOR privilege(s) for this operation
        complete: 1
  db-1:
    sql:
    - text: |
        version: 10.11.18-MariaDB-0+deb12u1-log
        server_id: 11
        read_only: 0
        skip_networking: 0
        user: app@%
        --------------
        EXECUTE s
        --------------

        ERROR 1227 (42000) at line 7: Access denied; you need (at least one of) the SUPER, SLAVE MONITOR privilege(s) for this operation
        dumps: 0
        waiting: 0
        Rpl_semi_sync_source_clients: 0
        Rpl_semi_sync_source_status: OFF
        rpl_semi_sync_source_enabled: OFF
        rpl_semi_sync_source_timeout: 10000
        --------------
        EXECUTE s
        --------------

        ERROR 1227 (42000) at line 14: Access denied; you need (at least one of) the SUPER, BINLOG MONITOR privilege(s) for this operation
        complete: 1
  db-2:
    sql:
    - text: |
        version: 10.11.18-MariaDB-0+deb12u1-log
        server_id: 12
        read_only: 0
        skip_networking: 0
        user: app@%
        --------------
        EXECUTE s
        --------------

        ERROR 1227 (42000) at line 7: Access denied; you need (at least one of) the SUPER, SLAVE MONITOR privilege(s) for this operation
        dumps: 0
        waiting: 0
        Rpl_semi_sync_source_clients: 0
        Rpl_semi_sync_source_status: OFF
        rpl_semi_sync_source_enabled: OFF
        rpl_semi_sync_source_timeout: 10000
        --------------
        EXECUTE s
        --------------

        ERROR 1227 (42000) at line 14: Access denied; you need (at least one of) the SUPER, BINLOG MONITOR privilege(s) for this operation
        complete: 1
