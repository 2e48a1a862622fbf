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
  writable: false
  problems:
    waiting-for-standby:
    - db-0
    member-unresponsive:
    - db-1
  gaps: []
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
        waiting: 2
        Rpl_semi_sync_source_clients: 1
        Rpl_semi_sync_source_status: ON
        rpl_semi_sync_source_enabled: ON
        rpl_semi_sync_source_timeout: 3600000
        complete: 1
  db-1:
    sql:
    - stderr: |
        ERROR 2013 (HY000): Lost connection to server at 'handshake: reading initial communication packet', system error: 110
  db-2:
    sql:
    - text: |
        version: 10.11.18-MariaDB-0+deb12u1-log
        server_id: 12
        read_only: 0
        skip_networking: 0
        user: root@localhost
        Replica_SQL_State: Slave has read all relay log; waiting for more updates
        Replica_IO_State: Waiting for master to send event
        Source_Host: db-0.db
        Source_User: copy
        Source_Port: 3306
        Connect_Retry: 2
        Source_Log_File: binlog.000003
        Read_Source_Log_Pos: 5176
        Relay_Log_File: db-2-relay-bin.000006
        Relay_Log_Pos: 5472
        Relay_Source_Log_File: binlog.000003
        Replica_IO_Running: Yes
        Replica_SQL_Running: Yes
        Last_Errno: 0
        Skip_Counter: 0
        Exec_Source_Log_Pos: 5176
        Relay_Log_Space: 5824
        Until_Condition: None
        Until_Log_Pos: 0
        Source_SSL_Allowed: No
        Seconds_Behind_Source: 0
        Source_SSL_Verify_Server_Cert: No
        Last_IO_Errno: 0
        Last_SQL_Errno: 0
        Source_Server_Id: 10
        Using_Gtid: Slave_Pos
        Gtid_IO_Pos: 0-10-117
        Parallel_Mode: optimistic
        SQL_Delay: 0
        SQL_Remaining_Delay: NULL
        Replica_SQL_Running_State: Slave has read all relay log; waiting for more updates
        Replica_DDL_Groups: 2
        Replica_Non_Transactional_Groups: 0
        Replica_Transactional_Groups: 115
        Retried_transactions: 0
        Max_relay_log_size: 1073741824
        Executed_log_entries: 490
        Replica_received_heartbeats: 0
        Replica_heartbeat_period: 30.000
        Gtid_Slave_Pos: 0-10-117
        dumps: 0
        waiting: 0
        Rpl_semi_sync_source_clients: 0
        Rpl_semi_sync_source_status: OFF
        rpl_semi_sync_source_enabled: OFF
        rpl_semi_sync_source_timeout: 10000
        Log_name: binlog.000001
        File_size: 325
        complete: 1
