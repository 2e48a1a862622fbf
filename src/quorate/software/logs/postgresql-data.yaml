# What PostgreSQL says of its data directory, its start and its recovery.
software: PostgreSQL
servers: [postgres, postgresql, postgis, timescaledb, spilo, patroni, pgvector]
phrases:
- kind: corrupt
  pattern: 'could not access status of transaction \d+|missing chunk number \d+ for toast value|invalid memory alloc request size \d+|page verification failed, calculated checksum|invalid pages? (?:in block|among blocks)|initialized with PG_CONTROL_VERSION (?:-\d|\d{6})|found xmin \d+ from before relfrozenxid'
  meaning: 'part of its data is damaged, as after a disk that lied about what it had written, a copy of the files while it ran, or two servers on one volume'
  advice: 'Copy the volume first. Let a replica that reads the same rows take over, or restore a backup. If there is neither, dump what can still be read, table by table'
  risk: 'pg_resetwal and zero_damaged_pages throw data away: only ever use them on a copy'
  examples: ['ERROR:  could not access status of transaction 12345', 'ERROR:  missing chunk number 0 for toast value 12345 in pg_toast_2619', 'WARNING:  page verification failed, calculated checksum 1234 but expected 5678']
- kind: locked
  pattern: 'bogus data in lock file "{file}"|lock file "{file}" is empty'
  meaning: 'its lock file ({file}) is empty or damaged, as after a full disk or a power failure'
  advice: 'Make sure that no other pod uses the volume, and that it has free space. Then move this one file away, and start again'
  risk: 'two servers on the same data damage it: with the file gone, nothing prevents that'
  examples: 'FATAL:  bogus data in lock file "postmaster.pid": ""'
- kind: locked
  pattern: 'immediate shutdown because data directory lock file is invalid'
  meaning: 'its lock file was replaced or removed while it ran: mostly a second pod has started on the same volume, or somebody has deleted files there'
  advice: 'Let only one pod use the claim: one replica with strategy Recreate, or a StatefulSet with a claim for each'
  risk: 'two servers on the same data damage it: check the data (pg_amcheck) before you go on'
  examples: 'LOG:  performing immediate shutdown because data directory lock file is invalid'
- kind: not-permitted
  pattern: '"root" execution of the PostgreSQL server is not permitted|(?:initdb|pg_ctl): (?:error: )?cannot be run as root'
  meaning: 'it is started as root, which PostgreSQL refuses'
  advice: 'Set runAsUser to the user of the image (999 in the official ones, 70 in those with Alpine), with fsGroup alike; or leave command out, so that the script of the image changes the user'
  examples: ['"root" execution of the PostgreSQL server is not permitted.', 'initdb: error: cannot be run as root']
- kind: invalid-setting
  pattern: 'could not look up effective user ID (?P<value>\d+)'
  meaning: 'it runs as a user that the image does not know ({value})'
  advice: 'Set runAsUser to the user of the image (999 in the official ones, 70 in those with Alpine). On OpenShift use an image that takes any user, such as those of Red Hat or Bitnami'
  examples: 'initdb: error: could not look up effective user ID 1001: user does not exist'
- kind: wrong-runtime
  pattern: 'database locale is incompatible with operating system|invalid locale name "{name}"'
  meaning: 'the image lacks the locale with which the data was created or is to be created'
  advice: 'Use the kind of image that created the data: those with Alpine have other locales than those with Debian. For a new cluster take C.UTF-8, or install the locale in an own image'
  risk: 'do not mix both kinds on the same data: they sort text otherwise, and its indexes become wrong'
  examples: ['FATAL:  database locale is incompatible with operating system', 'initdb: error: invalid locale name "de_DE.UTF-8"']
- kind: harmless
  pattern: 'has a collation version mismatch|was created using collation version \S+ but the operating system provides'
  meaning: 'the image has another version of the C library than the one that made the database. Rebuild the indexes on text at a quiet time (REINDEX DATABASE), then run ALTER DATABASE ... REFRESH COLLATION VERSION'
  examples: ['WARNING:  database "shop" has a collation version mismatch', 'DETAIL:  The database was created using collation version 2.31, but the operating system provides version 2.36.']
- kind: harmless
  pattern: 'database system was (?:interrupted(?:; last known up| while in recovery at)|not properly shut down; automatic recovery)|invalid record length at [0-9A-F/]+: (?:wanted|expected at least) \d+, got 0|redo is not required'
  meaning: 'it was ended abruptly before, and recovers from its write-ahead log, as it is meant to'
  examples: ['LOG:  database system was interrupted; last known up at 2026-01-01 00:00:00 UTC', 'LOG:  database system was not properly shut down; automatic recovery in progress', 'LOG:  invalid record length at 0/1A2B3C8: wanted 24, got 0']
- kind: no-longer-there
  pattern: 'recovery ended before configured recovery target was reached'
  meaning: 'the archive has no write-ahead log up to the time to which it should be restored'
  advice: 'Choose a target before the last archived log, or leave the target out to get all that there is. Times without a zone count as UTC'
  examples: 'FATAL:  recovery ended before configured recovery target was reached'
- kind: copy-failed
  pattern: 'WAL ends before (?:consistent recovery point|end of online backup)'
  meaning: 'the backup is not complete: the write-ahead log from the time when it was taken is missing'
  advice: 'Let the restore find the archive (restore_command, or the same serverName and path with CloudNativePG), or take an older backup whose log is there'
  examples: ['FATAL:  WAL ends before consistent recovery point', 'FATAL:  WAL ends before end of online backup']
- kind: invalid-setting
  pattern: 'WAL was generated with "?wal_level=(?P<value>minimal)'
  meaning: 'the primary writes too little log for a replica or a restore (wal_level = minimal)'
  advice: 'Set wal_level = replica on the primary, and take a new base backup once it runs with that'
  examples: 'FATAL:  WAL was generated with wal_level=minimal, cannot continue recovering'
- kind: invalid-setting
  pattern: 'target server needs to use either data checksums or "(?P<variable>wal_log_hints) = on"'
  meaning: 'pg_rewind cannot bring back the old primary: its data has no checksums, and wal_log_hints is off'
  over: 'started streaming WAL from primary|pg_rewind: Done'
  ahead: true
  advice: 'Copy its volumes, also that of the WAL: it may have writes that the new primary never got. Compare the data of both, and let its owner decide. It follows again only after a new base backup, which discards those writes. Set wal_log_hints = on for the next time'
  examples: 'pg_rewind: fatal: target server needs to use either data checksums or "wal_log_hints = on"'
- kind: invalid-setting
  pattern: 'syntax error in file "{file}" line'
  meaning: 'a line of its configuration is not valid ({file}): the message names the line and the word'
  advice: 'Correct that line: a text with spaces or other signs than letters, digits and dots has to be in single quotation marks'
  examples: 'LOG:  syntax error in file "/etc/postgresql/postgresql.conf" line 7, near token "MB"'
- kind: certificate
  pattern: 'could not load private key file "{file}": (?!No such)|key values mismatch'
  meaning: 'its private key does not belong to its certificate, or is protected by a password'
  advice: 'Let tls.crt and tls.key come from the same Secret, and from the same issue of it'
  examples: 'FATAL:  could not load private key file "server.key": key values mismatch'
- kind: no-room
  pattern: 'bootstrap script \.\.\. .{0,60}Bus error|child process was terminated by signal 7: Bus error'
  meaning: 'the node offers huge pages, PostgreSQL takes them for its shared memory, and its container may not use them'
  advice: 'Set huge_pages = off in its configuration (for the first start in postgresql.conf.sample of the image), or give the container a limit of hugepages-2Mi'
  examples: ['running bootstrap script ... Bus error (core dumped)', 'child process was terminated by signal 7: Bus error']
- kind: refused
  pattern: 'the database system is (?:not yet accepting connections|starting up)|Consistent recovery state has not been yet reached'
  routine: true
  over: 'database system is ready to accept'
  meaning: 'PostgreSQL still reads its write-ahead log, and takes connections once its data is consistent'
  advice: 'Wait while its log goes on. If it stays there for long, the log that it needs is missing: look for "requested WAL segment" or errors of restore_command'
  examples: ['FATAL:  the database system is not yet accepting connections', 'DETAIL:  Consistent recovery state has not been yet reached.']
- kind: invalid-setting
  pattern: '(?P<variable>max_\w+) = (?P<value>\d+) is a lower setting than on the (?:primary|master) server, where its value was {expected}'
  meaning: 'a limit in its settings ({variable}) is lower than on its primary, and with that a copy cannot follow'
  advice: 'Raise it on this copy to at least the value of the primary ({expected}). Raise such limits on the copies first, and lower them on the primary first'
  examples: 'FATAL:  hot standby is not possible because of insufficient parameter settings. DETAIL:  max_connections = 100 is a lower setting than on the primary server, where its value was 300.'
- kind: corrupt
  pattern: 'unexpected chunk number \d+ \(expected \d+\) for toast value|missing chunk number \d+ for toast value'
  examples: ['ERROR:  missing chunk number 0 for toast value 16400 in pg_toast_2619', 'ERROR:  unexpected chunk number 0 (expected 1) for toast value 16400 in pg_toast_2619']
- kind: old-data
  pattern: 'unrecognized configuration parameter "autovacuum_worker_slots" in file'
  meaning: 'the configuration among its data was written by PostgreSQL 18 or newer, so the data is of that version, too'
  advice: 'Put the image of the version back that wrote the data: PG_VERSION in its folder has the number. To go back, dump the databases there, and load the dump into a new volume'
  risk: 'do not remove the line: the server would refuse the data all the same'
  examples: 'LOG:  unrecognized configuration parameter "autovacuum_worker_slots" in file "/var/lib/postgresql/data/postgresql.conf" line 687'
- kind: not-set-up
  pattern: 'postgres: could not access (?:the server configuration file|directory) "{file}": No such file'
  meaning: 'there is no data where it looks for it ({file}): the volume is mounted elsewhere, or the data was never created'
  advice: 'Compare PGDATA with the place where the claim is mounted. In the official images only their own script creates the data at the first start: leave out command, or begin it with docker-entrypoint.sh'
  risk: 'if there should be data, do not run initdb before it is found'
  examples: ['postgres: could not access the server configuration file "/data/postgresql.conf": No such file or directory', 'postgres: could not access directory "/data": No such file or directory']
- kind: no-room
  pattern: 'could not map anonymous shared memory'
  meaning: 'its shared memory (mostly shared_buffers) is larger than what the node has left, or than its huge pages'
  advice: 'Lower shared_buffers to a quarter of the memory limit of the container, and set huge_pages = try'
  examples: 'FATAL:  could not map anonymous shared memory: Cannot allocate memory'
- kind: left-behind
  pattern: 'could not connect to the primary server: .*FATAL: +(?:password authentication failed|no pg_hba\.conf entry)'
  over: 'started streaming WAL from primary|selected new timeline ID'
  meaning: 'its primary refuses its login'
  advice: 'Let user and password in its primary_conninfo agree with the role on the primary, and let pg_hba.conf there allow it replication. Then reload: it catches up by itself'
  risk: 'it has old data until then, so do not promote it'
  examples: 'FATAL:  streaming replication receiver "walreceiver" could not connect to the primary server: connection to server at "postgres" (10.96.159.235), port 5432 failed: FATAL:  password authentication failed for user "replicator"'
- kind: refused
  pattern: 'could not connect to the primary server: .*server at "{host}"(?: \([^)]*\))?, port {port} failed: (?!FATAL)'
  over: 'started streaming WAL from primary|selected new timeline ID'
  meaning: 'this copy does not reach its primary'
  advice: 'See whether the pod of the primary runs and is ready, and whether primary_conninfo still has its address. After a takeover the copy has to follow the new primary'
  risk: 'do not promote this copy while the old primary may still take writes'
  examples: 'FATAL:  streaming replication receiver "walreceiver" could not connect to the primary server: connection to server at "10.0.0.9", port 5432 failed: Connection refused'
- kind: disk-fails
  pattern: 'could not (?:open|read|write|fsync|stat|extend) [^:]{1,160}: (?:I/O|Input/output) error'
  meaning: 'a disk cannot be read or written: the volume was taken away below the running server, or the storage fails. That does not mean that the data is damaged'
  advice: 'Look at the kernel messages of the node (dmesg) and at the storage behind the volume'
  steps:
    restart-pod: 'If that is well again, delete the pod, so that the volume is mounted anew'
  risk: 'repair nothing before the storage is well'
  examples: ['ERROR:  could not open file "base/16384/16433": I/O error', 'PANIC:  could not fsync file "pg_wal/000000010000000000000002": Input/output error']
- kind: corrupt
  pattern: 'could not open file "\S*global/pg_control": No such file'
  meaning: 'its data directory is not complete: its first set-up or a copy was cut short, or files were removed'
  advice: 'See what the volume holds, and whether the right one is mounted. If it ever had data, restore it from a backup or a replica. Only if it never had any, let it set up a new directory'
  risk: 'copy the volume first. A pg_control of another server, or one made by pg_resetwal, makes the rest inconsistent'
  examples: 'could not open file "/srv/ledger/global/pg_control": No such file or directory'
- kind: left-behind
  pattern: 'pg_rewind: (?:error|fatal): could not find (?:previous WAL record|common ancestor)'
  over: 'started streaming WAL from primary|pg_rewind: Done'
  ahead: true
  meaning: 'this former primary cannot be rewound, and may have writes that the new primary never got'
  advice: 'Copy its volumes, also that of the WAL: if the promoted replica was behind, they are the only full copy. Compare the data of both, and let its owner decide. It follows again only after a new base backup, which discards those writes'
  examples: 'pg_rewind: error: could not find previous WAL record at 0/9000028'
