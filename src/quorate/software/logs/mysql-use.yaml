# What MySQL and MariaDB say of statements and settings, and of a data directory that does not start.
software: MySQL
servers: [mysql, mariadb, percona]
phrases:
- kind: too-large
  pattern: '(?:packet bigger than|larger than) ''?max_allowed_packet|Packet for query is too large'
  meaning: 'a statement is larger than max_allowed_packet, mostly as it carries a file, or comes from a dump'
  advice: 'Raise max_allowed_packet in the server, such as to 64M, and in the client if that has its own'
  examples: ["ERROR 1153 (08S01): Got a packet bigger than 'max_allowed_packet' bytes", "Packet for query is too large (5000000 > 4194304). You can change this value on the server by setting the 'max_allowed_packet' variable."]
- kind: locked
  pattern: 'Deadlock found when trying to get lock|Transactions deadlock detected|\*\*\* (?:\(\d\) )?WAITING FOR THIS LOCK TO BE GRANTED|\*\*\* WE ROLL BACK TRANSACTION'
  routine: true
  meaning: 'two transactions waited for each other, and one was undone'
  advice: 'Let the client run that transaction again. If it happens often, let all change the same rows in the same order (SHOW ENGINE INNODB STATUS names both)'
  examples: 'ERROR 1213 (40001): Deadlock found when trying to get lock; try restarting transaction'
- kind: full
  pattern: 'ERROR 1114|The table ''[^'']+'' is full'
  meaning: 'a table takes no further rows: the volume or the one for temporary tables is full, or a table in memory has reached its limit'
  advice: 'See df in the container, also for /tmp. If there is room: raise tmp_table_size and max_heap_table_size'
  examples: "ERROR 1114 (HY000): The table '/tmp/#sql1_2' is full"
- kind: migration
  pattern: 'Specified key was too long; max key length is \d+ bytes'
  meaning: 'an index is longer than this server allows, as the column takes up to four bytes for each character'
  advice: 'For 767 bytes: use MySQL 5.7 or newer with ROW_FORMAT=DYNAMIC. Else index the first 191 characters only, or let the column be shorter'
  examples: 'ERROR 1071 (42000): Specified key was too long; max key length is 767 bytes'
- kind: other-release
  pattern: 'Unknown (?:collation|character set): ''?(?P<name>\w+)'
  meaning: 'the dump or client uses a collation that this server does not know ({name}): utf8mb4_0900_ai_ci is of MySQL 8, not of MariaDB'
  advice: 'Use a server of the same kind and version, or replace the collation in the dump, such as by utf8mb4_unicode_ci'
  examples: "ERROR 1273 (HY000): Unknown collation: 'utf8mb4_0900_ai_ci'"
- kind: invalid-setting
  pattern: 'incompatible with sql_mode=(?P<variable>only_full_group_by)'
  meaning: 'the application has queries that the server refuses in its strict mode (ONLY_FULL_GROUP_BY)'
  advice: 'Update the application. Until then set sql_mode of the server to what its documentation asks for, without ONLY_FULL_GROUP_BY'
  examples: 'Expression #1 of SELECT list is not in GROUP BY clause and contains nonaggregated column; this is incompatible with sql_mode=only_full_group_by'
- kind: no-privilege
  pattern: 'do not have the SUPER privilege and binary logging is enabled|(?:NO SQL|READS SQL DATA) in its declaration and binary logging is enabled'
  meaning: 'it creates a function or trigger, which the server only lets administrators do while it writes a binary log'
  advice: 'Set log_bin_trust_function_creators=1 in the server while the schema is created, or let an administrator create it'
  examples: ['ERROR 1419 (HY000): You do not have the SUPER privilege and binary logging is enabled (you *might* want to use the less safe log_bin_trust_function_creators variable)', 'This function has none of DETERMINISTIC, NO SQL, or READS SQL DATA in its declaration and binary logging is enabled']
- kind: invalid-setting
  pattern: 'The server time ?zone value ''(?P<value>[^'']+)'' is unrecogni[sz]ed'
  meaning: 'the driver does not understand the time zone of the server ({value})'
  advice: 'Add serverTimezone=UTC to the address of the database, or set default_time_zone=+00:00 in the server'
  examples: "The server time zone value 'CET' is unrecognized or represents more than one time zone."
- kind: twice
  pattern: 'Operation CREATE USER failed for ''{user}'''
  meaning: 'the user exists already ({user})'
  advice: 'Write CREATE USER IF NOT EXISTS, or ALTER USER for a new password'
  examples: "ERROR 1396 (HY000): Operation CREATE USER failed for 'app'@'%'"
- kind: old-data
  pattern: 'Table flags are 0 in the data dictionary but the flags in file'
  meaning: 'its data was written by MySQL 8, and this server is older or MariaDB'
  advice: 'Run the version that wrote the data. For another server dump the data there, and load it into a new volume'
  risk: 'the data is whole: do not delete the claim'
  examples: '[ERROR] [FATAL] InnoDB: Table flags are 0 in the data dictionary but the flags in file ./ibdata1 are 0x4800!'
- kind: corrupt
  pattern: 'Missing redo log file|File \S*ib_logfile0 was not found|Inconsistent tablespace ID|Cannot create redo log files because data files are corrupt|Multiple files found for the same tablespace ID'
  meaning: 'files of its data are missing or doubled: a copy of the volume that is not complete, files that were removed by hand, or a first start that was interrupted'
  advice: 'If it was the first start, and there is no data yet: let it initialize a new folder of the volume (subPath), and give the container more time and memory. Otherwise copy the volume first, and restore a backup'
  steps:
    rebuild: 'Build this member again from another one'
  risk: 'remove no ib_logfile, #innodb_redo or ibdata1: what is not yet in the tables would be lost'
  examples: ['[ERROR] [MY-013882] [InnoDB] Missing redo log file ./#innodb_redo/#ib_redo10 (with start_lsn = 19656704).', '[ERROR] [MY-012960] [InnoDB] Cannot create redo log files because data files are corrupt or the database was not shut down cleanly after creating the data files.']
- kind: unfinished
  pattern: 'Failed to find valid data directory|designated data directory \S+ is unusable|Data Dictionary initialization failed'
  routine: true
  meaning: 'its first start was interrupted, so its data directory is only half there; or an error in the lines above it keeps it from its data'
  advice: 'Read the lines above it first. If this database has never run: let it initialize a new folder of the volume (subPath), and give the container enough memory, and a startupProbe of some minutes'
  risk: 'if it has run before, its data is still there: do not delete the claim'
  examples: ['[ERROR] [MY-011011] [Server] Failed to find valid data directory.', '[ERROR] [MY-013236] [Server] The designated data directory /var/lib/mysql/ is unusable. You can remove all files that the server added to it.']
- kind: node-setup
  pattern: 'io_setup\(\) failed with EAGAIN'
  meaning: 'the node allows no further asynchronous requests to disks (fs.aio-max-nr), which all its databases share'
  advice: 'Raise it on the node: sysctl -w fs.aio-max-nr=1048576, and in /etc/sysctl.d. innodb_use_native_aio=0 does without them'
  examples: '[Warning] [MY-012582] [InnoDB] io_setup() failed with EAGAIN after 5 attempts.'
- kind: not-a-member
  pattern: 'Error connecting to the local group communication engine instance|error when trying to access the server with user: mysql\.session'
  routine: true
  meaning: 'the server cannot join its own group: its name or address for it is not that of this pod'
  advice: 'Let group_replication_local_address be the name of the pod behind its headless Service, and group_replication_ip_allowlist include the range of the pods'
  examples: "[ERROR] [MY-011735] [Repl] Plugin group_replication reported: '[GCS] Error connecting to the local group communication engine instance.'"
- kind: no-bootstrap
  pattern: 'metadata exists, instance belongs to that metadata, but GR is not active'
  meaning: 'all members of the InnoDB cluster were stopped, and none starts the group again by itself'
  advice: 'Once all members run: dba.rebootClusterFromCompleteOutage() in MySQL Shell, on the one with the newest transactions, which it names otherwise'
  risk: 'force: true leaves members out whose transactions may be newer'
  examples: 'ERROR: Dba.getCluster: This function is not available through a session to a standalone instance (metadata exists, instance belongs to that metadata, but GR is not active) (MYSQLSH 51314)'
- kind: harmless
  pattern: 'Insecure configuration for --pid-file|''proxies_priv'' entry .* ignored in --skip-name-resolve|The syntax ''[\w-]+'' is deprecated|deprecated TLS version|''mysql_native_password'' is deprecated|IP address ''[^'']+'' could not be resolved|already upgraded|Setting lower_case_table_names=\d'
  examples: ["[Warning] [MY-010055] [Server] IP address '10.244.0.1' could not be resolved: Name or service not known", "[Warning] [MY-011810] [Server] Insecure configuration for --pid-file: Location '/var/run/mysqld' in the path is accessible to all OS users.", "[Warning] [MY-013360] [Server] Plugin mysql_native_password reported: ''mysql_native_password' is deprecated and will be removed in a future release."]
- kind: harmless
  pattern: 'Aborted connection \d+ to db: .{1,200}\(Got (?:an error reading|timeout reading) communication packets\)'
  meaning: 'a client went away without saying goodbye, such as a pod that was stopped or a pool that left a connection idle'
  examples: "[Warning] Aborted connection 123 to db: 'shop' user: 'app' host: '10.0.0.1' (Got an error reading communication packets)"
- kind: unfinished
  pattern: 'Column count of mysql\.\w+ is wrong\. Expected \d+, found \d+|Incorrect definition of table mysql\.\w+: expected column'
  meaning: 'its system tables are still those of an older version'
  advice: 'Take a backup, then run mariadb-upgrade -u root -p (mysql_upgrade in older versions) in its container. MARIADB_AUTO_UPGRADE=1 lets the official image do so at its start'
  examples: ['Column count of mysql.proc is wrong. Expected 21, found 20. Created with MariaDB 100108, now running 100412. Please use mysql_upgrade to fix this error', "[ERROR] Incorrect definition of table mysql.event: expected column 'definer' at position 3 to have type varchar(, found type char(141)."]
- kind: corrupt
  pattern: 'Bad magic header in tc log|Can.t init tc log|delete tc log and start \w+ with --tc-heuristic-recover'
  meaning: 'the file tc.log, in which MariaDB notes transactions that it is just committing, is damaged: a hard stop, or a start with another version'
  advice: 'Copy the volume. The file tc.log has to leave its data directory while the server is down, and the next start needs the version that it had. If it still complains, start it once with --tc-heuristic-recover=rollback'
  steps:
    stop: 'Stop the server to move tc.log away'
  risk: 'do not remove other files: all other data is still there'
  examples: ['[ERROR] Bad magic header in tc log', "[ERROR] Can't init tc log", "[ERROR] Crash recovery failed. Either correct the problem (if it's, for example, out of memory error) and restart, or delete tc log and start server with --tc-heuristic-recover={commit|rollback}"]
- kind: locked
  pattern: 'Another process with pid \d+ is using unix socket file|Unix socket lock file is empty|Unable to setup unix socket lock file'
  meaning: 'a lock file beside its socket is left from a hard stop, as the socket is kept on the volume'
  advice: 'While no other pod uses this claim: delete the file that ends in .sock.lock. Keep the socket (and pid-file) in a folder without a claim, such as /var/run/mysqld or an emptyDir'
  risk: 'delete only that file'
  examples: ['[ERROR] [MY-010259] [Server] Another process with pid 41 is using unix socket file.', '[ERROR] Unix socket lock file is empty /var/run/mysqld/mysqld.sock.lock.']
- kind: corrupt
  pattern: 'Header page consists of zero bytes in datafile'
  meaning: 'a file of its data is empty: its first start was interrupted, or the volume lost what was written last'
  advice: 'If this database has never run, let it initialize a new folder of the volume (subPath), and give the first start more time and memory. Otherwise copy the volume, and restore a backup'
  steps:
    rebuild: 'Build this member again from another one'
  examples: '[ERROR] [MY-012224] [InnoDB] Header page consists of zero bytes in datafile: ./ibdata1'
- kind: left-behind
  pattern: 'Could not execute (?:Write|Update|Delete)_rows event on table \S+;|HA_ERR_(?:FOUND_DUPP_KEY|KEY_NOT_FOUND)'
  meaning: 'its rows differ from those of its source, mostly as somebody wrote to this copy, so a change does not fit and replication has stopped'
  advice: 'Let nobody write to copies (read_only; in MySQL super_read_only). Skipping the change leaves the difference'
  steps:
    rebuild: 'Build this one again from its source'
  examples: "Last_SQL_Error: Could not execute Write_rows event on table shop.orders; Duplicate entry '1' for key 'PRIMARY', Error_code: 1062; handler error HA_ERR_FOUND_DUPP_KEY"
- kind: refused
  pattern: 'Max connect timeout reached while reaching hostgroup {offset}'
  meaning: 'ProxySQL finds no server that it may use in a group of its list ({offset})'
  advice: 'See in its admin port which servers it counts as SHUNNED or OFFLINE (runtime_mysql_servers), and whether the user for its checks (monitor) can log in to them'
  examples: 'ERROR 9001 (HY000): Max connect timeout reached while reaching hostgroup 10 after 10000ms'
- kind: refused
  pattern: 'Error on opening a connection to peer node {host}:{port} when joining a group'
  meaning: 'it does not reach another member of its group'
  advice: 'See whether the pod of that member runs, and let port 33061 through between them. If all members were stopped, one of them has to start the group again first: the one with the most transactions (gtid_executed)'
  examples: "[ERROR] [MY-011735] [Repl] Plugin group_replication reported: '[GCS] Error on opening a connection to peer node db-1.db:33061 when joining a group. My local port is: 33061.'"
- kind: missing-setting
  pattern: 'Invalid \(empty\) username when attempting to connect to the (?:master|source) server'
  meaning: 'it has no user for copying the data from another member'
  advice: "Set it once on this member: CHANGE REPLICATION SOURCE TO SOURCE_USER='...', SOURCE_PASSWORD='...' FOR CHANNEL 'group_replication_recovery'. Then START GROUP_REPLICATION"
  examples: "[ERROR] [MY-013117] [Repl] Replica I/O for channel 'group_replication_recovery': Fatal error: Invalid (empty) username when attempting to connect to the source server."
- kind: invalid-setting
  pattern: 'to find out how to run (?P<variable>mysqld) as root'
  meaning: 'it is started as root, which MySQL refuses'
  advice: 'Set runAsUser to the user of the image (999 in the official ones, 1001 in those of Bitnami and Percona), with fsGroup alike; or leave command out, so that the script of the image changes the user'
  examples: '[ERROR] Fatal error: Please read "Security" section of the manual to find out how to run mysqld as root!'
- kind: invalid-setting
  pattern: 'Error while setting value ''(?P<value>[^'']*)'' to ''{variable}'''
  meaning: 'a setting ({variable}) has a value that the server does not take ({value})'
  advice: 'Correct the setting ({variable}) in the configuration or the arguments of the server. Sizes take K, M or G; some values are gone in newer versions, such as NO_AUTO_CREATE_USER of sql_mode'
  examples: ["[ERROR] mariadbd: Error while setting value 'lots' to 'innodb-buffer-pool-size'", "[ERROR] mysqld: Error while setting value 'NO_AUTO_CREATE_USER' to 'sql_mode'"]
- kind: missing-file
  pattern: 'Can''t change dir to ''{file}'' \(Errcode: 2'
  meaning: 'the folder of its data does not exist ({file})'
  advice: 'Let datadir be the place where the claim is mounted'
  examples: "mariadbd: Can't change dir to '/data/mysql/' (Errcode: 2 \"No such file or directory\")"
- kind: plugin
  pattern: 'Can''t open shared library ''[^'']*?(?P<name>[\w-]+)(?:\.so)?'''
  meaning: 'the image of the server lacks a plugin that its configuration names ({name})'
  advice: 'Install the package of the plugin ({name}) in an own image, or take it out of plugin_load_add'
  examples: "[ERROR] mariadbd: Can't open shared library '/usr/lib/mysql/plugin/audit_log.so' (errno: 2, cannot open shared object file)"
- kind: harmless
  pattern: 'Unknown/unsupported storage engine: InnoDB|Plugin ''InnoDB'' registration as a STORAGE ENGINE failed|\[ERROR\] Aborting$'
  meaning: 'it only follows from an earlier line with [ERROR], which is the one that counts'
  examples: '[ERROR] Unknown/unsupported storage engine: InnoDB'
- kind: harmless
  pattern: 'File ''\./ddl_recovery\.log'' not found|\(initiated by: [^)]*\): Normal shutdown|Could not increase number of max_open_files'
  examples: "[ERROR] mariadbd: File './ddl_recovery.log' not found (Errcode: 2 \"No such file or directory\")"
- kind: twice
  pattern: '(?<!; )Duplicate entry ''[^'']*'' for key ''?{name}'
  routine: true
  meaning: 'it adds a row whose key is there already ({name})'
  advice: 'If the same work was done before, such as by a job that ran twice: let it skip what is there (INSERT IGNORE, ON DUPLICATE KEY UPDATE)'
  examples: "ERROR 1062 (23000): Duplicate entry '1' for key 'PRIMARY'"
- kind: left-behind
  pattern: 'equal (?:MySQL |MariaDB )?server ids'
  meaning: 'this copy has the same server_id as its source, so it copies nothing'
  advice: 'Give each member a server_id of its own, such as the number of its pod plus 100, and start the replication again (START REPLICA, in older versions START SLAVE)'
  examples: 'Fatal error: The slave I/O thread stops because master and slave have equal MariaDB server ids; these ids must be different for replication to work'
- kind: left-behind
  pattern: 'Could not find first log file name in binary log index'
  over: 'receiver thread .*connected to source|Slave I/O thread: connected to master'
  meaning: 'its source does not have the binary log at which this copy wants to begin'
  advice: 'Find out whether the source was set up anew, or its logs were purged'
  steps:
    rebuild: 'Provision the copy again from a backup or a clone of it, and let clients read from the source until then'
  risk: 'do not just begin at the newest log: what lies between would be missing'
  examples: "Got fatal error 1236 from master when reading data from binary log: 'Could not find first log file name in binary log index file'"
