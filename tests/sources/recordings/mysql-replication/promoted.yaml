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
  writable: true
  problems:
    split-brain:
    - db-0
    - db-1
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
  db-1:
    sql:
    - text: |
        version: 8.4.2
        server_id: 11
        read_only: 0
        skip_networking: 0
        user: root@localhost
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
    - text: |
        version: 8.4.2
        server_id: 11
        read_only: 0
        skip_networking: 0
        user: root@localhost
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
    - text: |
        version: 8.4.2
        server_id: 11
        read_only: 0
        skip_networking: 0
        user: root@localhost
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
        Replica_IO_State: Waiting for source to send event
        Source_Host: db-0.db
        Source_User: copy
        Source_Port: 3306
        Connect_Retry: 2
        Source_Log_File: binlog.000004
        Read_Source_Log_Pos: 158
        Relay_Log_File: db-2-relay-bin.000008
        Relay_Log_Pos: 369
        Relay_Source_Log_File: binlog.000004
        Replica_IO_Running: Yes
        Replica_SQL_Running: Yes
        Last_Errno: 0
        Skip_Counter: 0
        Exec_Source_Log_Pos: 158
        Relay_Log_Space: 746
        Until_Condition: None
        Until_Log_Pos: 0
        Source_SSL_Allowed: No
        Seconds_Behind_Source: 0
        Source_SSL_Verify_Server_Cert: No
        Last_IO_Errno: 0
        Last_SQL_Errno: 0
        Source_Server_Id: 10
        Source_UUID: 42335553-0165-11f2-a97b-62a7f88dc2fd
        Source_Info_File: mysql.slave_master_info
        SQL_Delay: 0
        SQL_Remaining_Delay: NULL
        Replica_SQL_Running_State: Replica has read all relay log; waiting for more updates
        Source_Retry_Count: 0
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
    - text: |
        version: 8.4.2
        server_id: 12
        read_only: 0
        skip_networking: 0
        user: root@localhost
        Replica_IO_State: Waiting for source to send event
        Source_Host: db-0.db
        Source_User: copy
        Source_Port: 3306
        Connect_Retry: 2
        Source_Log_File: binlog.000004
        Read_Source_Log_Pos: 158
        Relay_Log_File: db-2-relay-bin.000008
        Relay_Log_Pos: 369
        Relay_Source_Log_File: binlog.000004
        Replica_IO_Running: Yes
        Replica_SQL_Running: Yes
        Last_Errno: 0
        Skip_Counter: 0
        Exec_Source_Log_Pos: 158
        Relay_Log_Space: 746
        Until_Condition: None
        Until_Log_Pos: 0
        Source_SSL_Allowed: No
        Seconds_Behind_Source: 0
        Source_SSL_Verify_Server_Cert: No
        Last_IO_Errno: 0
        Last_SQL_Errno: 0
        Source_Server_Id: 10
        Source_UUID: 42335553-0165-11f2-a97b-62a7f88dc2fd
        Source_Info_File: mysql.slave_master_info
        SQL_Delay: 0
        SQL_Remaining_Delay: NULL
        Replica_SQL_Running_State: Replica has read all relay log; waiting for more updates
        Source_Retry_Count: 0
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
    - text: |
        version: 8.4.2
        server_id: 12
        read_only: 0
        skip_networking: 0
        user: root@localhost
        Replica_IO_State: Waiting for source to send event
        Source_Host: db-0.db
        Source_User: copy
        Source_Port: 3306
        Connect_Retry: 2
        Source_Log_File: binlog.000004
        Read_Source_Log_Pos: 158
        Relay_Log_File: db-2-relay-bin.000008
        Relay_Log_Pos: 369
        Relay_Source_Log_File: binlog.000004
        Replica_IO_Running: Yes
        Replica_SQL_Running: Yes
        Last_Errno: 0
        Skip_Counter: 0
        Exec_Source_Log_Pos: 158
        Relay_Log_Space: 746
        Until_Condition: None
        Until_Log_Pos: 0
        Source_SSL_Allowed: No
        Seconds_Behind_Source: 0
        Source_SSL_Verify_Server_Cert: No
        Last_IO_Errno: 0
        Last_SQL_Errno: 0
        Source_Server_Id: 10
        Source_UUID: 42335553-0165-11f2-a97b-62a7f88dc2fd
        Source_Info_File: mysql.slave_master_info
        SQL_Delay: 0
        SQL_Remaining_Delay: NULL
        Replica_SQL_Running_State: Replica has read all relay log; waiting for more updates
        Source_Retry_Count: 0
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
