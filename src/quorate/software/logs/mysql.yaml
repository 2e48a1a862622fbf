software: MySQL
servers: [mysql, mariadb, percona]
phrases:
- kind: login-denied
  pattern: "Access denied for user '{user}'@'(?!(?:localhost|127\\.0\\.0\\.1|::1)')[^']*'(?! \\(using password: NO)"
  examples: "Access denied for user 'app'@'10.244.0.31' (using password: YES)"
- kind: no-privilege
  pattern: "Access denied for user '{user}'@'[^']*' to database '{name}'"
  examples: "Access denied for user 'app'@'%' to database 'shop'"
- kind: no-privilege
  pattern: "command denied to user '{user}'@'[^']*' for table '{name}'"
  examples: "INSERT command denied to user 'app'@'10.244.0.31' for table 'orders'"
- kind: login-denied
  pattern: "Host '[^']+' is not allowed to connect to this (?:MySQL|MariaDB) server"
  meaning: 'MySQL has no account that may log in from this address: the user exists only for other hosts, such as localhost'
  advice: "Give the user an account for the addresses of pods, from within the pod of the server: CREATE USER 'app'@'%' IDENTIFIED BY ..., and its rights. The variables of the image create users only with an empty volume"
  examples: "Host '10.244.0.31' is not allowed to connect to this MySQL server"
- kind: login-denied
  pattern: "Access denied for user '{user}'@'[^']*'\\. Account is locked"
  meaning: 'its account ({user}) is locked in the server; the password is not the reason'
  advice: 'Ask who locked the account ({user}), and why. If it is still needed, let it in again: ALTER USER ... ACCOUNT UNLOCK. Nothing has to be restarted'
  risk: 'do not give the application another account, such as root, instead'
  examples: "ERROR 3118 (HY000): Access denied for user 'shop'@'10.244.0.31'. Account is locked."
- kind: login-denied
  pattern: 'Your password has expired\. To log in you must change it'
  meaning: 'the password of its user has expired in the server'
  advice: 'Give the user a new password (ALTER USER), and the application the same. For accounts of applications switch the expiry off (PASSWORD EXPIRE NEVER)'
  examples: 'ERROR 1862 (HY000): Your password has expired. To log in you must change it using a client that supports expired passwords.'
- kind: auth-method
  pattern: 'Public Key Retrieval is not allowed'
  meaning: 'without TLS its driver needs the public key of the server for this login, and may not ask for it'
  advice: 'Connect with TLS, or allow it in the address: allowPublicKeyRetrieval=true&useSSL=false'
  risk: 'without TLS others in the network can read along'
  examples: 'java.sql.SQLNonTransientConnectionException: Public Key Retrieval is not allowed'
- kind: auth-method
  pattern: 'Client does not support authentication protocol requested by server|Authentication plugin .* cannot be loaded'
  examples: 'ER_NOT_SUPPORTED_AUTH_MODE: Client does not support authentication protocol requested by server; consider upgrading MySQL client'
- kind: too-many-connections
  pattern: 'Too many connections|ER_CON_COUNT_ERROR'
  examples: ['ERROR 1040 (HY000): Too many connections', 'Error: ER_CON_COUNT_ERROR: Too many connections']
- kind: too-many-connections
  pattern: "User '?{user}'? (?:has already more than|already has more than) 'max_user_connections' active connections"
  examples: "User app already has more than 'max_user_connections' active connections"
- kind: too-many-connections
  pattern: "Host '[^']+' is blocked because of many connection errors"
  examples: "Host '10.244.0.31' is blocked because of many connection errors; unblock with 'mysqladmin flush-hosts'"
- kind: read-only
  pattern: '(?:MySQL|MariaDB) server is running with the --(?:super-)?read-only option'
  examples: 'The MySQL server is running with the --super-read-only option so it cannot execute this statement'
- kind: refused
  pattern: "Can't connect to (?:MySQL |MariaDB )?server on '{host}(?::{port})?' \\("
  examples: ["Can't connect to MySQL server on 'orders-db:3306' (111)", "(2003, \"Can't connect to MySQL server on 'orders-db' ([Errno 111] Connection refused)\")"]
- kind: refused
  pattern: "Can't connect to local (?:MySQL |MariaDB )?server through socket '{file}'"
  examples: "Can't connect to local MySQL server through socket '/var/run/mysqld/mysqld.sock' (2)"
- kind: refused
  pattern: 'Communications link failure'
  examples: 'com.mysql.cj.jdbc.exceptions.CommunicationsException: Communications link failure'
- kind: unresolved
  pattern: "Unknown (?:MySQL |MariaDB )?server host '{host}'|WSREP: Failed to resolve \\w+://{host}:{port}"
  examples: "Unknown MySQL server host 'orders-db' (-2)"
- kind: missing-data
  pattern: "Unknown database '{name}'"
  examples: "ERROR 1049 (42000): Unknown database 'shop'"
- kind: migration
  pattern: "Table '{name}' doesn't exist|Unknown column '[^']+' in"
  examples: ["Table 'shop.orders' doesn't exist", "Unknown column 'paid_at' in 'field list'"]
- kind: locked
  pattern: 'Unable to lock \S*(?:ibdata\d|ib_logfile\d|#ib_redo\d+|\.ibd),? error: 11'
  meaning: 'another MySQL server already uses the same data files: a further replica, or the old pod of a rolling update, with the same claim'
  advice: 'Let one server use a claim: one replica, and strategy Recreate for a Deployment; further replicas need claims of their own (volumeClaimTemplates of a StatefulSet) and replication. If no other one runs, an NFS server may still hold the lock of a dead client'
  risk: 'two servers on the same files damage them: remove no lock or file by hand'
  examples: ['[ERROR] [MY-012574] [InnoDB] Unable to lock ./ibdata1 error: 11', '[ERROR] [MY-012574] [InnoDB] Unable to lock ./ib_logfile0 error: 11']
- kind: locked
  pattern: 'Lock wait timeout exceeded'
  routine: true
  examples: 'Lock wait timeout exceeded; try restarting transaction'
- kind: old-data
  pattern: 'Invalid MySQL server (?:upgrade|downgrade): Cannot (?:upgrade|downgrade) from {version} to {expected}'
  examples: '[ERROR] [MY-014061] [Server] Invalid MySQL server downgrade: Cannot downgrade from 80400 to 80040. Downgrade is only permitted between patch versions.'
- kind: old-data
  pattern: 'Upgrading the data dictionary from dictionary version .?\d+.? is not supported|Data dictionary upgrade from MySQL 5\.7 .{0,40}failed'
  meaning: 'the data was written by a version of MySQL that this one cannot upgrade, such as one from before the first release of 8.0 (8.0.11)'
  advice: 'Run the image with the version that wrote the data, dump the databases there (mysqldump), and load the dump into an empty volume with the new version'
  risk: 'the data is still there: do not delete the claim before it is dumped'
  examples: "[ERROR] [MY-011092] [Server] Upgrading the data dictionary from dictionary version '1' is not supported."
- kind: old-data
  pattern: 'Cannot boot server version {expected} on data directory built by version {version}'
  examples: '[ERROR] [MY-013171] [InnoDB] Cannot boot server version 80030 on data directory built by version 80036. Downgrade is not supported'
- kind: old-data
  pattern: 'Upgrade (?:after a crash )?is not supported\. (?:This|The) redo log was created (?:with|by) (?:MySQL |MariaDB )?{version}|Unsupported redo log format'
  examples: '[ERROR] InnoDB: Upgrade after a crash is not supported. The redo log was created with MariaDB 10.5.12.'
- kind: corrupt
  pattern: 'Database page corruption|is marked as crashed|InnoDB:.*\bcorrupt'
  examples: 'InnoDB: Database page corruption on disk or a failed file read'
- kind: no-bootstrap
  pattern: 'It may not be safe to bootstrap the cluster from this node|failed to open gcomm backend connection(?!: 131)|FULL_PXC_CLUSTER_CRASH|situation of a full PXC cluster crash'
  examples: ['[ERROR] WSREP: It may not be safe to bootstrap the cluster from this node. It was not the last one to leave the cluster', '[ERROR] WSREP: failed to open gcomm backend connection: 110: failed to reach primary view']
- kind: no-bootstrap
  pattern: 'It is not safe to bootstrap (?:from|form) this node'
  examples: "It is not safe to bootstrap form this node ('safe_to_bootstrap=0' is set in 'grastate.dat')"
- kind: no-leader
  pattern: 'WSREP has not yet prepared node for application use'
  examples: 'ERROR 1047 (08S01): WSREP has not yet prepared node for application use'
- kind: missing-setting
  pattern: '(?:You need to|please) specify one of (?:the following|{variable})'
  examples: 'You need to specify one of the following:'
- kind: missing-setting
  pattern: 'password option is not specified'
  meaning: 'its volume has no data yet, and it is given no password for root'
  advice: 'Give it MYSQL_ROOT_PASSWORD (MariaDB: MARIADB_ROOT_PASSWORD) from a Secret. If it had data before, see first whether the right volume is mounted at its data directory'
  examples: 'Database is uninitialized and password option is not specified'
- kind: invalid-setting
  pattern: "unknown (?:variable|option) '(?:--)?{variable}"
  examples: "[ERROR] [MY-000067] [Server] unknown variable 'query_cache_size=64M'."
- kind: not-empty
  pattern: 'initialize specified but the data directory has files in it'
  examples: '[ERROR] [MY-010457] [Server] --initialize specified but the data directory has files in it. Aborting.'
- kind: port-taken
  pattern: "Do you already have another (?:mysqld server|server|mysqld) running on port: {port}"
  examples: '[ERROR] Do you already have another mysqld server running on port: 3306 ?'
- kind: port-taken
  pattern: "Can't start server: Bind on TCP/IP port"
  examples: "[ERROR] Can't start server: Bind on TCP/IP port: Address already in use"
- kind: corrupt
  pattern: 'Missing MLOG_CHECKPOINT|log sequence number \d+ is in the future|Aria recovery failed|Incorrect file format .user|Ignoring the redo log due to missing|Plugin initialization aborted with error Data structure corruption'
  examples: ['[ERROR] InnoDB: Missing MLOG_CHECKPOINT at 1626007 between the checkpoint 1625991 and the end 1626007', '[ERROR] mariadbd: Aria recovery failed. Please run aria_chk -r on all Aria tables']
- kind: corrupt
  pattern: '(?:privilege tables|mysql\.plugin table).*''{name}'' doesn''t exist'
  meaning: 'its data has no system tables: they were never created, or part of the data is missing'
  advice: 'If this database has never run: let the script of the image create the data (leave out command) in a new folder of the volume (subPath). Otherwise copy the volume first, and restore a backup'
  steps:
    rebuild: 'Build this member again from another one'
  risk: 'if it has run before, do not create the system tables anew: accounts and rights would be lost'
  examples: 'Fatal error: Can''t open and lock privilege tables: Table ''mysql.user'' doesn''t exist'
- kind: old-data
  pattern: 'Upgrade is not supported after a crash or shutdown with innodb_fast_shutdown'
  examples: '[ERROR] [MY-012526] [InnoDB] Upgrade is not supported after a crash or shutdown with innodb_fast_shutdown = 2.'
- kind: no-leader
  pattern: 'wsrep::connect\(gcomm://{host}?[^)]*\) failed|failed to reach primary view|Timeout on wait for view after joining group|Error on opening a connection to {host}:{port} on local port|The member was unable to join the group|(?:group_replication|Plugin).*not able to (?:contact|reach) (?:a )?majority'
  examples: ['[ERROR] WSREP: wsrep::connect(gcomm://mariadb-galera.shop.svc.cluster.local) failed: 7', '[ERROR] [MY-011640] [Repl] Plugin group_replication reported: ''Timeout on wait for view after joining group''']
- kind: copy-failed
  pattern: 'Process completed with error: wsrep_sst_|State transfer to \S+ \([^)]*\) failed|\bSST failed|SST (?:request|script) (?:aborted|failed)|Failed to prepare for .?(?:mysqldump|rsync|mariabackup|xtrabackup)|Will never receive state'
  examples: ['[ERROR] WSREP: Process completed with error: wsrep_sst_mariabackup --role ''joiner'' --address ''10.1.0.5'': 2 (No such file or directory)', '[ERROR] WSREP: SST failed: 1 (Operation not permitted)']
- kind: left-behind
  pattern: 'This member has more executed transactions than those present in the group|(?:Slave|Replica) has more GTIDs than the (?:master|source) has'
  over: 'This server was declared online'
  ahead: true
  meaning: 'it has transactions that the others lack'
  advice: 'Copy its volume first: it is ahead, and may have the only copy of them. Compare gtid_executed of the members, and let the owner of the data decide which copy counts'
  examples: ['The member contains transactions not present in the group: This member has more executed transactions than those present in the group.']
- kind: not-permitted
  pattern: 'data file ''{file}'' must be writable|Can''t create/write to file ''{file}'' \((?:Errcode:|OS errno) 13|Operating system error number 13 in a file operation|data directory exists (?:and|but) is not writable'
  meaning: 'the user that runs MySQL may not write to the volume of its data'
  advice: 'Give the volume to that user (999 in the official images, 1001 in those of Bitnami): fsGroup in the securityContext of the pod. NFS, SMB and hostPath ignore fsGroup: there change the owner where the files are kept, or by an init container'
  examples: '[ERROR] [MY-012271] [InnoDB] The innodb_system data file ''ibdata1'' must be writable'
- kind: disk-full
  pattern: 'Operating system error number 28|Errcode: 28'
  examples: 'InnoDB: Write to file ./ib_logfile101 failed at offset 0, 512 bytes should have been written, only 0 were written. Operating system error number 28.'
- kind: locked
  pattern: 'Can''t lock aria control file ''{file}'''
  meaning: 'another server uses the same folder for data: several replicas share one claim (such as existingClaim of a chart), or an earlier pod still runs'
  advice: 'Give each replica a claim of its own (volumeClaimTemplates; with a chart persistence.existingClaim left empty). With a single replica, see which older pod still uses the claim'
  examples: '[ERROR] mariadbd: Can''t lock aria control file ''/bitnami/mariadb/data/aria_log_control'' for exclusive use, error: 11. Will retry for 30 seconds'
- kind: out-of-memory
  pattern: 'Cannot allocate memory for the buffer pool'
  examples: '[ERROR] InnoDB: Cannot allocate memory for the buffer pool'
- kind: tls-mismatch
  pattern: 'insecure transport are prohibited|ER_SECURE_TRANSPORT_REQUIRED|require_secure_transport'
  examples: 'ERROR 3159 (HY000): Connections using insecure transport are prohibited while --require_secure_transport=ON.'
- kind: tls-mismatch
  pattern: 'SSL (?:connection )?(?:is )?required,? but (?:the )?server does(?: not|n''t) support it|TLS requested but server does not support TLS|Server does not support secure connection'
  examples: ['ERROR 2026 (HY000): SSL connection error: SSL is required but the server doesn''t support it', 'TLS requested but server does not support TLS', 'Error: Server does not support secure connection']
- kind: tls-mismatch
  pattern: 'Authentication requires secure connection'
  examples: "ERROR 2061 (HY000): Authentication plugin 'caching_sha2_password' reported error: Authentication requires secure connection."
- kind: auth-method
  pattern: 'this user requires (?:mysql native|old|clear text) password authentication|unknown auth plugin|auth_gssapi_client|Unable to load authentication plugin'
  examples: ['this user requires mysql native password authentication.', "Unable to load authentication plugin 'caching_sha2_password'."]
- kind: no-privilege
  pattern: 'Access denied; you need (?:\(at least one of\) )?the {name} privilege'
  examples: 'Access denied; you need (at least one of) the SUPER privilege(s) for this operation'
- kind: no-privilege
  pattern: "command denied to user '{user}'@'[^']*' for table `"
  examples: "SELECT command denied to user 'app'@'10.244.0.31' for table `shop`.`orders`"
- kind: tls-mismatch
  pattern: 'SSL connection error: (?:.{0,30}wrong version number|unknown error number|socket layer receive error)'
  examples: "OperationalError: (2026, 'SSL connection error: wrong version number')"
- kind: left-behind
  pattern: 'connecting (?:slave|replica) requested to start from GTID \S+ which is not in the|Client requested (?:source|master) to start replication from (?:position > file size|impossible position)'
  over: 'receiver thread .*connected to source|Slave I/O thread: connected to master'
  ahead: true
  meaning: 'it asks for a position that its source has never reached, so it may have transactions that the source lacks'
  advice: 'Copy its volume first: it may have the only copy of them. Find out whether the source has crashed, was restored or was behind when it took over, and let the owner of the data decide which copy counts'
  risk: 'do not just begin at the newest log of the source: their data would differ'
  examples:
  - "[ERROR] Slave I/O: Got fatal error 1236 from master when reading data from binary log: 'Error: connecting slave requested to start from GTID 0-1-900, which is not in the master's binlog', Internal MariaDB error code: 1236"
  - "[ERROR] [MY-013114] [Repl] Replica I/O for channel '': Got fatal error 1236 from source when reading data from binary log: 'Client requested source to start replication from position > file size', Error_code: MY-013114"
  - "[ERROR] Slave I/O: Got fatal error 1236 from master when reading data from binary log: 'Client requested master to start replication from impossible position; the first event 'mysql-bin.000001' at 784321388'"
- kind: left-behind
  pattern: 'Got fatal error 1236 from (?:source|master) when reading data from binary log|binary logs containing GTIDs that the (?:slave|replica) requires'
  over: 'receiver thread .*connected to source|Slave I/O thread: connected to master'
  meaning: 'its source no longer has the binary log that this copy needs next, so it stays behind for good'
  advice: 'Let the source keep its binary logs longer (binlog_expire_logs_seconds)'
  steps:
    rebuild: 'Provision the copy again from a backup or a clone of its source, and let clients read from the source until then'
  risk: 'do not reset the binary logs of the source, and skip no transactions: the copy would differ from it'
  examples: "[ERROR] [MY-013114] [Repl] Replica I/O for channel '': Got fatal error 1236 from source when reading data from binary log: 'Cannot replicate because the source purged required binary logs.'"
- kind: left-behind
  pattern: '(?:Replica|Slave) SQL\b.*(?:Could not execute|failed executing transaction|Error_code: \d)|(?:replica|slave) SQL thread aborted'
  over: '(?:Replica|Slave) SQL thread .*(?:initialized|starting replication)'
  meaning: 'it cannot apply a change of its source, as its own data differs, and has stopped to follow it'
  advice: 'Find out who writes to the copy, and make it read-only (read_only; in MySQL super_read_only)'
  steps:
    rebuild: 'Provision it again from a backup or a clone of its source'
  risk: 'to skip the change would only hide that the data differs'
  examples: "[ERROR] [MY-010584] [Repl] Replica SQL for channel '': Could not execute Write_rows event on table shop.orders; Duplicate entry '5' for key 'orders.PRIMARY', Error_code: 1062"
- kind: left-behind
  pattern: "[Ee]rror (?:re)?connecting to (?:source|master) '{user}@{host}:{port}'"
  over: 'receiver thread .*connected to source|Slave I/O thread: connected to master'
  meaning: 'it does not get into its source'
  advice: 'Correct the address, user or password of replication that the message is about'
  examples: "[ERROR] [MY-010584] [Repl] Replica I/O for channel '': Error connecting to source 'repl@mysql-0:3306'. This was attempt 3/86400, with a delay of 60 seconds between attempts. Message: Access denied for user 'repl'@'10.244.0.9' (using password: YES)"
- kind: other-release
  pattern: "Unknown table 'column_statistics' in information_schema|Unsupported server version:? {expected}|can only perform backups and restores against MySQL"
  advice: 'Run it from an image whose client programs are of the same version as the server'
  examples: ["mysqldump: Couldn't execute 'SELECT COLUMN_NAME FROM information_schema.COLUMN_STATISTICS': Unknown table 'COLUMN_STATISTICS' in information_schema (1109)", "Error: Unsupported server version 8.4.2"]
- kind: connection-gone
  pattern: 'MySQL server has gone away|No operations allowed after connection closed|connection is in closed state|Cannot enqueue \w+ after fatal error'
  examples: ["(2006, 'MySQL server has gone away')", 'java.sql.SQLNonTransientConnectionException: No operations allowed after connection closed.', "Error: Can't add new command when connection is in closed state"]
- kind: plugin
  pattern: 'Plugin [''"`]?{name}[''"`]? is not loaded'
  meaning: 'its account logs in by a plugin ({name}) that the server does not load'
  advice: 'Let the server load the plugin ({name}), by plugin_load_add in its configuration, or let the account log in by another one (ALTER USER ... IDENTIFIED ...)'
  risk: 'do not put an older image on data that a newer one has upgraded'
  examples: "ERROR 1524 (HY000): Plugin 'ed25519' is not loaded"
- kind: plugin
  pattern: 'Plugin [''"`]?(?P<name>mysql_native_password)[''"`]? is not loaded'
  meaning: 'its account logs in by mysql_native_password, which MySQL no longer loads by itself since version 8.4'
  risk: 'do not put the older image back: the newer one may have upgraded the data'
  advice: 'Set mysql_native_password=ON under [mysqld] in the configuration of the server. Then let each account use caching_sha2_password (ALTER USER ... IDENTIFIED WITH caching_sha2_password BY ...): MySQL 9 no longer has the old plugin'
  examples: ["ERROR 1524 (HY000): Plugin 'mysql_native_password' is not loaded", "SQLSTATE[HY000] [1524] Plugin 'mysql_native_password' is not loaded"]
- kind: harmless
  pattern: 'CA certificate \S+ is self signed'
  examples: ['[Warning] [MY-010068] [Server] CA certificate ca.pem is self signed.']
- kind: login-denied
  pattern: "Access denied for user '{user}'@'(?:localhost|127\\.0\\.0\\.1|::1)'(?! (?:\\(using password: NO|to database))"
  meaning: 'who logs in from within its own pod, such as its probe, gives another password than its data has'
  advice: 'MySQL takes passwords from its settings only when it starts with an empty volume. If the Secret was changed or made anew since, put the old password back, or give the user the new one in the server (ALTER USER)'
  risk: 'a new volume would lose the data'
  examples: "[Note] Access denied for user 'root'@'localhost' (using password: YES)"
- kind: login-denied
  pattern: "Access denied for user '{user}'@'[^']*' \\(using password: NO"
  meaning: 'MySQL wants a password, and none is given'
  advice: 'Give the client or the probe that logs in its password: the variable may be empty, misspelt or not set in that container'
  examples: "Access denied for user 'root'@'localhost' (using password: NO)"
- kind: invalid-setting
  pattern: 'MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user|MARIADB_USER and MARIADB_PASSWORD are for configuring'
  meaning: 'MYSQL_USER is root, which always exists: the variable is for a further user'
  advice: 'Remove MYSQL_USER, and give root its password by MYSQL_ROOT_PASSWORD'
  examples: '[ERROR] [Entrypoint]: MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user'
- kind: invalid-setting
  pattern: 'Different lower_case_table_names settings for server \(''{value}''\) and data dictionary \(''{expected}''\)'
  meaning: 'lower_case_table_names is another one than when its data was created, and cannot change after that'
  advice: 'Set lower_case_table_names back to the value of the data dictionary ({expected})'
  risk: 'for another value the data has to be dumped, and loaded into a new volume'
  examples: "[ERROR] [MY-011087] [Server] Different lower_case_table_names settings for server ('1') and data dictionary ('0')."
- kind: refused
  pattern: "Lost connection to (?:MySQL|server|MySQL server) at 'reading initial communication packet'"
  meaning: 'a proxy takes its connection, but has no MySQL server behind it that is ready'
  advice: 'Look at the pods of the database behind the proxy: whether they run and are ready, and what their log says. In a group one of them has to be synced or the primary'
  examples: "ERROR 2013 (HY000): Lost connection to MySQL server at 'reading initial communication packet', system error: 2"
- kind: harmless
  pattern: 'Configurations based on environment variables will not be applied|Could not open mysql\.plugin table\. Some plugins may be not loaded|This connection closed normally without authentication'
  examples: ["mariadb 14:08:12.60 WARN  ==> The mariadb configuration file '/opt/bitnami/mariadb/conf/my.cnf' is not writable. Configurations based on environment variables will not be applied for this file.", "[Warning] Aborted connection 45 to db: 'unconnected' user: 'unauthenticated' host: '10.42.1.7' (This connection closed normally without authentication)"]
- kind: copy-failed
  pattern: 'xtrabackup: Error: cannot open \./xtrabackup_checkpoints|target seems not to have correct metadata'
  meaning: 'no backup has arrived from the pod before it, so there is nothing to prepare'
  advice: 'Read the log of the container xtrabackup in the pod before it, such as mysql-0: it has to listen on its port, and its XtraBackup has to fit the version of MySQL (2.4 for 5.7, 8.0 for 8.0)'
  examples: ['xtrabackup: Error: cannot open ./xtrabackup_checkpoints', 'xtrabackup: This target seems not to have correct metadata...']
- kind: harmless
  pattern: 'Got (?:an error|timeout) reading communication packets'
  meaning: 'a client closed its connection without a word, as probes and load balancers do that only try the port'
  examples: ['2026-01-31T21:38:55.333670Z 362671 [Note] Got an error reading communication packets', "[Warning] Aborted connection 23 to db: 'shop' user: 'app' host: '10.244.0.31' (Got timeout reading communication packets)"]
