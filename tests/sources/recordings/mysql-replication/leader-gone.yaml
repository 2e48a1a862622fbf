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
  writable: false
  problems:
    no-leader: []
    member-down:
    - db-0
    replication-stopped:
    - db-1
    - db-2
replies:
  db-0:
    sql:
    - outcome: not-running
      stderr: 'Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "0c139c0384c7c5f7759c6cce9b2ef69cb1415b975afad3d92fbd1fe2656b04f9": OCI runtime exec failed: exec failed: cannot exec in a stopped container: unknown'
  db-1:
    sql:
    - text: |
        version: 8.4.2
        server_id: 11
        read_only: 0
        skip_networking: 0
        user: root@localhost
        Replica_IO_State: Reconnecting after a failed source event read
        Source_Host: db-0.db
        Source_User: copy
        Source_Port: 3306
        Connect_Retry: 2
        Source_Log_File: binlog.000003
        Read_Source_Log_Pos: 37276
        Relay_Log_File: db-1-relay-bin.000004
        Relay_Log_Pos: 602
        Relay_Source_Log_File: binlog.000003
        Replica_IO_Running: Connecting
        Replica_SQL_Running: Yes
        Last_Errno: 0
        Skip_Counter: 0
        Exec_Source_Log_Pos: 37276
        Relay_Log_Space: 36989
        Until_Condition: None
        Until_Log_Pos: 0
        Source_SSL_Allowed: No
        Seconds_Behind_Source: NULL
        Source_SSL_Verify_Server_Cert: No
        Last_IO_Errno: 2003
        Last_IO_Error: Error reconnecting to source 'copy@db-0.db:3306'. This was attempt 1/0, with a delay of 2 seconds between attempts. Message: Can't connect to MySQL server on 'db-0.db:3306' (111)
        Last_SQL_Errno: 0
        Source_Server_Id: 10
        Source_UUID: 42335553-0165-11f2-a97b-62a7f88dc2fd
        Source_Info_File: mysql.slave_master_info
        SQL_Delay: 0
        SQL_Remaining_Delay: NULL
        Replica_SQL_Running_State: Replica has read all relay log; waiting for more updates
        Source_Retry_Count: 0
        Last_IO_Error_Timestamp: 261226 19:55:14
        Auto_Position: 0
        Get_Source_public_key: 1
        dumps: 0
        waiting: 0
        Rpl_semi_sync_source_clients: 0
        Rpl_semi_sync_source_status: OFF
        rpl_semi_sync_source_enabled: OFF
        rpl_semi_sync_source_timeout: 10000
        rpl_semi_sync_source_wait_for_replica_count: 1
        Log_name: binlog.000001
        File_size: 160439
        Encrypted: No
        complete: 1
  db-2:
    sql:
    - text: |
        version: 8.4.2
        server_id: 12
        read_only: 0
        skip_networking: 0
        user: root@localhost
        Replica_IO_State: Reconnecting after a failed source event read
        Source_Host: db-0.db
        Source_User: copy
        Source_Port: 3306
        Connect_Retry: 2
        Source_Log_File: binlog.000003
        Read_Source_Log_Pos: 37276
        Relay_Log_File: db-2-relay-bin.000006
        Relay_Log_Pos: 37487
        Relay_Source_Log_File: binlog.000003
        Replica_IO_Running: Connecting
        Replica_SQL_Running: Yes
        Last_Errno: 0
        Skip_Counter: 0
        Exec_Source_Log_Pos: 37276
        Relay_Log_Space: 37741
        Until_Condition: None
        Until_Log_Pos: 0
        Source_SSL_Allowed: No
        Seconds_Behind_Source: NULL
        Source_SSL_Verify_Server_Cert: No
        Last_IO_Errno: 2003
        Last_IO_Error: Error reconnecting to source 'copy@db-0.db:3306'. This was attempt 1/0, with a delay of 2 seconds between attempts. Message: Can't connect to MySQL server on 'db-0.db:3306' (111)
        Last_SQL_Errno: 0
        Source_Server_Id: 10
        Source_UUID: 42335553-0165-11f2-a97b-62a7f88dc2fd
        Source_Info_File: mysql.slave_master_info
        SQL_Delay: 0
        SQL_Remaining_Delay: NULL
        Replica_SQL_Running_State: Replica has read all relay log; waiting for more updates
        Source_Retry_Count: 0
        Last_IO_Error_Timestamp: 261226 19:55:14
        Auto_Position: 0
        Get_Source_public_key: 1
        dumps: 0
        waiting: 0
        Rpl_semi_sync_source_clients: 0
        Rpl_semi_sync_source_status: OFF
        rpl_semi_sync_source_enabled: OFF
        rpl_semi_sync_source_timeout: 10000
        rpl_semi_sync_source_wait_for_replica_count: 1
        Log_name: binlog.000001
        File_size: 159885
        Encrypted: No
        complete: 1
