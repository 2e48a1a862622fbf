software: PostgreSQL
servers: [postgres, postgresql, postgis, timescaledb, spilo, patroni, pgvector, pgbouncer]
phrases:
- kind: login-denied
  pattern: 'password authentication failed for user "{user}"'
  examples: 'FATAL:  password authentication failed for user "app"'
- kind: login-denied
  pattern: 'no pg_hba\.conf entry for (?:replication connection from )?host "[^"]+", user "{user}"'
  meaning: 'no line of pg_hba.conf lets this user ({user}) in from its address: PostgreSQL has not looked at the password'
  advice: 'Add a line for this user, this database and the network of the pods to pg_hba.conf, with scram-sha-256, and let PostgreSQL read it again. If the user or database is misspelt, correct that instead'
  risk: 'the method trust would let anybody in'
  examples: 'FATAL:  no pg_hba.conf entry for host "10.244.1.7", user "app", database "shop", SSL encryption'
- kind: login-denied
  pattern: 'FATAL: +role "{user}" does not exist'
  examples: 'FATAL:  role "app" does not exist'
- kind: login-denied
  pattern: 'FATAL: +role "{user}" is not permitted to log in'
  meaning: 'its role ({user}) may not log in at all; the password is not the reason'
  advice: 'Ask who took the login from the role ({user}), and why. If it is still needed, let it in again: ALTER ROLE ... LOGIN. Nothing has to be restarted'
  risk: 'do not give the application another account, such as postgres, instead'
  examples: 'FATAL:  role "reports" is not permitted to log in'
- kind: login-denied
  pattern: '(?:peer|ident) authentication failed for user "{user}"'
  examples: 'FATAL:  Peer authentication failed for user "postgres"'
- kind: login-denied
  pattern: 'fe_sendauth: no password supplied'
  examples: 'connection to server at "db" (10.0.0.9), port 5432 failed: fe_sendauth: no password supplied'
- kind: login-denied
  pattern: 'SCRAM-based authentication, but no password was provided'
  examples: 'The server requested SCRAM-based authentication, but no password was provided.'
- kind: login-denied
  pattern: 'SASL: SCRAM-SERVER-FIRST-MESSAGE: client password must be a string'
  examples: 'Error: SASL: SCRAM-SERVER-FIRST-MESSAGE: client password must be a string'
- kind: no-privilege
  pattern: 'permission denied for (?:table|relation|schema|database|sequence|function|view) "?{name}'
  examples: 'ERROR:  permission denied for schema public'
- kind: no-privilege
  pattern: 'must be owner of (?:table|relation|schema|database|extension) {name}'
  examples: 'ERROR:  must be owner of table orders'
- kind: too-many-connections
  pattern: 'sorry, too many clients already'
  examples: 'FATAL:  sorry, too many clients already'
- kind: too-many-connections
  pattern: 'remaining connection slots are reserved for'
  examples: 'FATAL:  remaining connection slots are reserved for roles with the SUPERUSER attribute'
- kind: too-many-connections
  pattern: 'too many connections for (?:role|database) "{name}"'
  meaning: 'a role or database ({name}) has reached its own CONNECTION LIMIT'
  advice: 'Raise that limit with ALTER ROLE or ALTER DATABASE ... CONNECTION LIMIT, or let its clients open fewer connections. Raising max_connections does not help'
  risk: 'nothing has to be restarted'
  examples: 'FATAL:  too many connections for role "app"'
- kind: full
  pattern: 'reached maximum value of sequence "{name}"'
  meaning: 'a sequence ({name}) has no numbers left, so no row can be inserted'
  advice: 'Change the column, those that refer to it, and the sequence to bigint (ALTER TABLE ... TYPE bigint, ALTER SEQUENCE ... AS bigint)'
  risk: 'that rewrites the table, and locks it meanwhile. Do not restart the sequence: its numbers are in use'
  examples: 'ERROR:  nextval: reached maximum value of sequence "items_id_seq" (2147483647)'
- kind: too-many-connections
  pattern: 'no more connections allowed \(max_client_conn\)'
  examples: 'ERROR: no more connections allowed (max_client_conn)'
- kind: read-only
  pattern: '\b(?:code|sql ?state)\W{1,4}25006\b'
  examples: 'could not save order: SQLSTATE 25006'
- kind: read-only
  pattern: 'cannot execute [A-Z ]+ in a read-only transaction'
  examples: 'ERROR:  cannot execute INSERT in a read-only transaction'
- kind: read-only
  pattern: 'cannot execute [A-Z ]+ during recovery'
  examples: 'ERROR:  cannot execute VACUUM during recovery'
- kind: read-only
  pattern: 'session is (?:read-only|not read-write)|could not find a (?:writable|read-write) (?:server|connection)|targetServerType: (?:primary|master)'
  examples: 'Could not find a server with specified targetServerType: primary'
- kind: refused
  pattern: 'connection to server at "{host}"(?: \([^)]*\))?, port {port} failed: (?:Connection refused|timeout expired|Connection timed out|No route to host|Operation timed out)'
  examples: 'psycopg2.OperationalError: connection to server at "orders-db" (10.96.4.2), port 5432 failed: Connection refused'
- kind: refused
  pattern: 'Is the server running on (?:that )?host "{host}"(?: \([^)]*\))? and accepting TCP/IP connections on port {port}'
  examples: 'Is the server running on host "orders-db" (10.96.4.2) and accepting TCP/IP connections on port 5432?'
- kind: refused
  pattern: 'connection to server on socket "{file}" failed: No such file or directory'
  examples: 'psql: error: connection to server on socket "/var/run/postgresql/.s.PGSQL.5432" failed: No such file or directory'
- kind: refused
  pattern: 'Connection to {host}:{port} refused\. Check that the hostname and port are correct'
  examples: 'org.postgresql.util.PSQLException: Connection to orders-db:5432 refused. Check that the hostname and port are correct and that the postmaster is accepting TCP/IP connections.'
- kind: refused
  pattern: 'the database system is (?:starting up|shutting down|in recovery mode|not yet accepting connections)'
  routine: true
  meaning: 'PostgreSQL is still starting, or replays its write-ahead log after a hard stop, and takes no connections until then'
  advice: 'Let it finish, and connect again later: its own log shows how far it is (redo in progress). If a probe ends it before that, give it a startupProbe with more time'
  examples: 'FATAL:  the database system is starting up'
- kind: unresolved
  pattern: 'could not translate host name "{host}" to address'
  examples: 'could not translate host name "orders-db" to address: Name or service not known'
- kind: tls-mismatch
  pattern: 'server does not support SSL, but SSL was required|The server does not support SSL'
  examples: ['server does not support SSL, but SSL was required', 'Error: The server does not support SSL connections']
- kind: certificate
  pattern: 'server certificate for .+ does not match host name "{host}"'
  examples: 'server certificate for "db.example.net" does not match host name "orders-db"'
- kind: missing-file
  pattern: 'root certificate file "{file}" does not exist'
  examples: 'root certificate file "/root/.postgresql/root.crt" does not exist'
- kind: missing-data
  pattern: 'database "{name}" does not exist'
  examples: 'FATAL:  database "shop" does not exist'
- kind: migration
  pattern: '(?:relation|column|type) "?{name}"? (?:of relation "[^"]+" )?does not exist'
  examples: ['ERROR:  relation "orders" does not exist at character 15', 'ERROR: column "paid_at" of relation "orders" does not exist']
- kind: locked
  pattern: 'lock file "{file}" already exists'
  examples: 'FATAL:  lock file "postmaster.pid" already exists'
- kind: locked
  pattern: 'canceling statement due to lock timeout|could not obtain lock on'
  examples: 'ERROR:  canceling statement due to lock timeout'
- kind: old-data
  pattern: 'database files are incompatible with server'
  examples: 'FATAL:  database files are incompatible with server'
- kind: old-data
  pattern: 'initialized by PostgreSQL version {version}, which is not compatible with this version {expected}'
  examples: 'DETAIL:  The data directory was initialized by PostgreSQL version 15, which is not compatible with this version 17.2.'
- kind: old-data
  pattern: 'there appears to be PostgreSQL data in:'
  examples: 'Error: in 18+, these Docker images are configured to store database data in a new place. Counter to that, there appears to be PostgreSQL data in:'
- kind: corrupt
  pattern: 'could not locate a valid checkpoint record|invalid (?:primary )?checkpoint record|invalid page in block|could not read block \d+'
  examples: 'PANIC:  could not locate a valid checkpoint record'
- kind: full
  pattern: 'could not resize shared memory segment \S+ to \d+ bytes: No space left on device'
  meaning: 'its shared memory is too small: /dev/shm of a container has 64 MiB. No volume is full'
  advice: 'Mount an emptyDir with medium: Memory at /dev/shm; it counts towards the memory limit. Until then max_parallel_workers_per_gather=0 avoids the error'
  examples: 'ERROR:  could not resize shared memory segment "/PostgreSQL.1322" to 8388608 bytes: No space left on device'
- kind: disk-full
  pattern: 'could not (?:write to|extend|create|write) file "{file}".*No space left on device'
  examples: 'ERROR:  could not extend file "base/16386/16388": No space left on device'
- kind: disk-full
  pattern: 'could not (?:write to|create) file "(?P<file>pg_wal/[^"]+)".*No space left on device'
  meaning: 'its write-ahead log has no more room'
  advice: 'See what keeps old WAL: an inactive replication slot (pg_replication_slots), or archiving that fails (pg_stat_archiver). Start the consumer of such a slot again'
  risk: 'delete nothing in pg_wal by hand; if a slot is dropped, its consumer has to copy all data again'
  examples: 'PANIC:  could not write to file "pg_wal/xlogtemp.66": No space left on device'
- kind: not-permitted
  pattern: 'data directory "{file}" has wrong ownership'
  meaning: 'its data directory belongs to another user than the one that runs PostgreSQL'
  advice: 'Let the same user own both: runAsUser with the owner of the files, or chown by an init container. On NFS the export decides: one that maps users (root_squash, all_squash, mapping on a NAS) has to map them to that user; on SMB and some hostPath volumes of Docker Desktop it cannot work. Otherwise keep the data on a block volume'
  examples: 'FATAL:  data directory "/var/lib/postgresql/data" has wrong ownership'
- kind: not-permitted
  pattern: 'could not (?:change permissions of|access|create|open|read) (?:directory|file) "{file}": (?:Operation not permitted|Permission denied)'
  examples: 'initdb: error: could not change permissions of directory "/var/lib/postgresql/data": Operation not permitted'
- kind: too-open
  pattern: 'private key file "{file}" (?:has group or world access|must be owned by)'
  examples: 'FATAL:  private key file "/certs/tls.key" has group or world access'
- kind: missing-file
  pattern: 'could not (?:access|load|open) (?:file|library|server certificate file) "(?!pg_wal/|pg_xlog/|global/|base/){file}": .*No such file or directory'
  examples: 'FATAL:  could not access file "pg_stat_kcache": No such file or directory'
- kind: invalid-setting
  pattern: 'unrecognized configuration parameter "{variable}"'
  examples: 'LOG:  unrecognized configuration parameter "stats_temp_directory" in file "/etc/postgresql.conf" line 3'
- kind: invalid-setting
  pattern: 'invalid value for parameter "{variable}"'
  examples: 'FATAL:  invalid value for parameter "shared_buffers": "lots"'
- kind: invalid-setting
  pattern: 'configuration file "{file}" contains errors'
  examples: 'FATAL:  configuration file "/etc/postgresql.conf" contains errors'
- kind: not-empty
  pattern: 'directory "{file}" exists but is not empty'
  examples: 'initdb: error: directory "/var/lib/postgresql/data" exists but is not empty'
- kind: missing-setting
  pattern: 'Database is uninitialized and superuser password is not specified'
  meaning: 'it has no data yet, and no password for its first user: POSTGRES_PASSWORD is missing or empty'
  advice: 'Give the container the variable POSTGRES_PASSWORD from a Secret. If there should be data: see whether the right claim is mounted, at the place where the image keeps it'
  examples: 'Error: Database is uninitialized and superuser password is not specified.'
- kind: missing-setting
  pattern: 'You must specify {variable} to a non-empty value'
  examples: 'You must specify POSTGRES_PASSWORD to a non-empty value for the superuser.'
- kind: port-taken
  pattern: 'could not bind IPv[46] address "{host}": Address already in use(?:.* on port {port})?'
  examples: 'LOG:  could not bind IPv4 address "0.0.0.0": Address already in use'
- kind: not-empty
  pattern: 'It contains a (?P<name>lost\+found) directory'
  examples: 'It contains a lost+found directory, perhaps due to it being a mount point.'
- kind: not-empty
  pattern: 'Expected empty archive'
  meaning: 'the place for its write-ahead logs holds those of another cluster already, often of the one from which it is restored'
  advice: 'Give the new cluster a place of its own for its backups: another serverName or destinationPath'
  risk: 'do not empty that place: it holds the backups of the other cluster'
  examples: 'WAL archive check failed for server orders-db: Expected empty archive'
- kind: too-open
  pattern: 'data directory "{file}" has (?:group or world access|invalid permissions)|Permissions should be u=rwx \(0700\)'
  examples: ['FATAL:  data directory "/var/lib/postgresql/data" has group or world access', 'FATAL:  data directory "/data/pgdata" has invalid permissions', 'DETAIL:  Permissions should be u=rwx (0700) or u=rwx,g=rx (0750).']
- kind: disk-full
  pattern: 'low-disk space condition'
  meaning: 'the volume of its write-ahead log is full, so CloudNativePG does not start it'
  advice: 'Enlarge the volume in the Cluster (spec.walStorage.size, or spec.storage.size if it has no own one for the log). If the claim stays as it is, enlarge that, too. Then see whether archiving works: what cannot be archived is never removed'
  risk: 'delete no file of the write-ahead log: the data would be damaged'
  examples: 'Detected low-disk space condition, avoid starting the instance'
- kind: corrupt
  pattern: 'could not (?:open|read) file "?(?P<file>(?:global/pg_|base/|pg_xact/|pg_multixact/|global/\d)[^"]*)"?|could not find redo location|unexpected pageaddr .* in (?:log|WAL) (?:segment|file).*|invalid record length at .* wanted .* got [1-9]'
  examples: ['FATAL:  could not open file "global/pg_filenode.map": No such file or directory', 'FATAL:  could not find redo location referenced by checkpoint record']
- kind: invalid-setting
  pattern: 'insufficient parameter settings|{variable} = \d+ is a lower setting than on the primary'
  examples: ['FATAL:  recovery aborted because of insufficient parameter settings', 'DETAIL:  max_connections = 100 is a lower setting than on the primary server, where its value was 200.']
- kind: missing-setting
  pattern: 'must be (?:pre)?loaded via (?P<variable>shared_preload_libraries)|extension "{name}" must be preloaded'
  examples: ['FATAL:  extension "timescaledb" must be preloaded', 'ERROR:  pg_stat_statements must be loaded via shared_preload_libraries']
- kind: missing-file
  pattern: 'could not load library "{file}"'
  examples: 'FATAL:  could not load library "/usr/lib/postgresql/16/lib/timescaledb.so": undefined symbol: x'
- kind: plugin
  pattern: 'extension "{name}" is not available|could not open extension control file "[^"]*/{name}\.control"|\bno {name} extension (?:was |is )?(?:found|available|installed)\b|extension ["''`]?{name}["''`]? (?:is )?not (?:found|installed|available) (?:in|on) (?:the )?(?:database|postgres\w*|server)'
  meaning: 'the image of the database lacks an extension ({name}) that is asked for'
  advice: 'Run the database from an image that has this extension ({name}), of the same major version of PostgreSQL: the documentation of the application names one. The data can stay'
  risk: 'copy the database first; an image of another base system may sort text in another way, so that indexes have to be built anew'
  examples: ['ERROR:  extension "vector" is not available', 'ERROR: could not open extension control file "/usr/share/postgresql/16/extension/postgis.control": No such file or directory', 'Error: No vector extension found. Available extensions: vectors, vector']
- kind: no-leader
  pattern: 'waiting for leader to bootstrap|Bootstrap in progress, not following|Error communicating with DCS|demoting self because DCS is not accessible'
  routine: true
  examples: ['INFO: waiting for leader to bootstrap', 'INFO: demoting self because DCS is not accessible and I was a leader']
- kind: missing-data
  pattern: 'unable to find a valid repository|unable to find primary cluster|stanza "?{name}"? (?:does not exist|is not valid)|archive\.info (?:cannot be opened|does not exist)'
  examples: ['ERROR: [103]: unable to find a valid repository', 'ERROR: [056]: unable to find primary cluster - cannot proceed']
- kind: disk-full
  pattern: 'Failed to resize the disk|WAL volume .*(?:full|exceeded)|could not write to log file: No space left'
  examples: 'could not write to log file: No space left on device'
- kind: locked
  pattern: 'deadlock detected'
  routine: true
  meaning: 'two transactions waited for each other, and one was undone'
  advice: 'Let the client run that transaction again. If it happens often, let all change the same rows in the same order: the lines below it in the log of PostgreSQL name both statements'
  examples: 'ERROR:  deadlock detected'
- kind: tls-mismatch
  pattern: '(?:no pg_hba\.conf entry for|pg_hba\.conf rejects connection for) (?:replication connection from )?host "[^"]+", user "{user}"(?:, database "{name}")?, (?:no encryption|SSL off)'
  meaning: 'PostgreSQL has no rule for a connection of this user ({user}) without TLS'
  advice: 'Mostly all have to connect with TLS: sslmode=require in its connection string or PGSSLMODE, for node-postgres the option ssl. Zalando''s and Crunchy''s operators demand it by default. If it is refused with TLS as well, pg_hba.conf lacks a line for this user, database and address'
  examples: ['FATAL:  no pg_hba.conf entry for host "10.244.1.7", user "app", database "shop", no encryption', 'FATAL: pg_hba.conf rejects connection for host "10.0.0.7", user "app", database "shop", SSL off']
- kind: auth-method
  pattern: 'authentication (?:method|type) \d+ (?:is )?not supported|SCRAM authentication requires libpq version|unknown authentication (?:method|type)|client and server disagree about authentication'
  examples: ['org.postgresql.util.PSQLException: The authentication type 10 is not supported.', 'psycopg2.OperationalError: SCRAM authentication requires libpq version 10 or above', 'error: authentication method 10 not supported']
- kind: no-privilege
  pattern: 'permission denied (?:to (?:create|drop|alter|set) \w+|for (?:materialized view|foreign \w+|tablespace|type|language|large object) {name})'
  examples: ['ERROR:  permission denied to create extension "pg_trgm"', 'ERROR:  permission denied for materialized view sales']
- kind: no-privilege
  pattern: 'User does not have CONNECT privilege'
  examples: 'DETAIL:  User does not have CONNECT privilege.'
- kind: tls-mismatch
  pattern: 'SSL is not enabled on the server'
  examples: 'pq: SSL is not enabled on the server'
- kind: left-behind
  pattern: '^ERROR: +requested WAL segment {file} has already been removed'
  routine: true # The primary says so, and is well.
  meaning: 'a standby asks it for write-ahead log that it has removed, so that one stays behind for good'
  advice: 'Look at the standby that logs the same. Let this primary keep more log (a replication slot, or wal_keep_size)'
  examples: 'ERROR:  requested WAL segment 000000010000000000000005 has already been removed'
- kind: left-behind
  pattern: ': +ERROR: +requested WAL segment {file} has already been removed'
  over: 'started streaming WAL from primary|selected new timeline ID'
  meaning: 'its primary no longer has the write-ahead log that this copy needs next, so it stays behind for good'
  advice: 'Let the primary keep more write-ahead log (a replication slot, or wal_keep_size)'
  steps:
    rebuild: 'Build the copy again from its primary (pg_basebackup; with Patroni patronictl reinit), and let clients read from the primary until then'
  examples: 'FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 0000000100000A2F000000D1 has already been removed'
- kind: left-behind
  pattern: 'requested starting point \S+ on timeline \d+ is not in this server''s history|requested timeline \d+ (?:is not a child of this server''s history|does not contain minimum recovery point)|highest timeline \d+ of the primary is behind recovery timeline|new timeline \d+ forked off current database system timeline \d+ before current recovery point|WAL stream: +ERROR: +requested starting point \S+ is ahead of the WAL flush position'
  over: 'started streaming WAL from primary'
  meaning: 'after a takeover it has writes that the new primary never had, so it cannot follow that one'
  advice: 'Copy its volume, and let the owner of the data decide whether those writes are needed. It follows again only after pg_rewind or a new base backup, and both discard them'
  ahead: true
  risk: 'writes that only this member has are gone then: keep a copy of its volume if they may matter'
  examples:
  - 'FATAL:  requested timeline 7 is not a child of this server''s history'
  - 'LOG:  new timeline 2 forked off current database system timeline 1 before current recovery point 0/F0000A0'
  - 'FATAL:  could not receive data from WAL stream: ERROR:  requested starting point 0/6000000 is ahead of the WAL flush position of this server 0/50006E0'
- kind: left-behind
  pattern: 'replication slot "{name}" does not exist|can no longer get changes from replication slot "{name}"|invalidating (?:obsolete )?(?:replication )?slot "{name}"'
  over: 'started streaming WAL from primary|selected new timeline ID'
  meaning: 'the replication slot that it reads from is gone or no longer valid'
  advice: 'Create the slot again on the primary'
  steps:
    rebuild: 'If the copy then misses write-ahead log, build it again from its primary'
  examples: 'FATAL:  could not start WAL streaming: ERROR:  replication slot "standby_2" does not exist'
- kind: archive
  pattern: 'archive command (?:failed with exit code \d+|was terminated by)'
  over: 'pushed WAL file|FILE PATH: |archived write-ahead log'
  examples: 'LOG:  archive command failed with exit code 1'
- kind: archive
  pattern: 'archiving write-ahead log file "{file}" failed too many times'
  over: 'pushed WAL file|FILE PATH: |archived write-ahead log'
  examples: 'WARNING:  archiving write-ahead log file "0000000100000A2F000000D1" failed too many times, will try again later'
- kind: archive
  pattern: 'failed to upload ''?{file}''? to bucket ''?{name}\b'
  over: 'FILE PATH: '
  examples: "failed to upload 'wal_005/0000000100000A2F000000D1.lz4' to bucket 'acme-wal': operation error S3: PutObject, api error AccessDenied: Access Denied"
- kind: archive
  pattern: 'unable to push WAL file|(?:WAL file|archive).*do(?:es)? not match (?:the )?(?:stanza|database)|backup and archive info files exist but do not match the database'
  over: 'pushed WAL file'
  meaning: 'pgBackRest refuses its write-ahead log: the repository is of another version or system id, mostly since an upgrade'
  advice: 'Upgrade the repository for the new server: pgbackrest stanza-upgrade. Then take a full backup'
  examples: 'ERROR: [044]: unable to push WAL file ''0000000100000A2F000000D1'' with version 16 to archive of version 15'
- kind: archive
  pattern: 'barman-cloud-wal-archive.{0,60}(?:exit status|error|failed)|error (?:while )?(?:calling|invoking|executing) (?:ArchiveWAL|barman-cloud-wal-archive)'
  over: 'Archived WAL file'
  examples: 'Error invoking barman-cloud-wal-archive: unexpected failure invoking barman-cloud-wal-archive: exit status 4'
- kind: other-cluster
  pattern: 'database system identifier differs between the primary and standby|system ID mismatch, node {name} belongs to a different cluster'
  meaning: 'its data was not copied from the present primary: one of both was initialised again'
  advice: 'Find out which member has the data that counts'
  steps:
    rebuild: 'If that is the primary, build this member again from it (with Patroni patronictl reinit)'
  risk: 'keep the volumes of both until you know which data counts'
  examples: ['FATAL:  database system identifier differs between the primary and standby', 'CRITICAL: system ID mismatch, node db-1 belongs to a different cluster: 7312 != 7455']
- kind: other-release
  pattern: 'aborting because of server version mismatch(?:.*?server version: {expected}\b.*?version: {version}\b)?'
  advice: 'Run it from an image whose client programs are at least as new as the server ({expected})'
  risk: 'there is no backup since the server was upgraded: start one as soon as the image is right'
  examples: ['pg_dump: error: aborting because of server version mismatch', 'pg_dump: error: aborting because of server version mismatch DETAIL: server version: 17.2 (Debian 17.2-1.pgdg120+1); pg_dump version: 16.6 (Debian 16.6-1)']
- kind: connection-gone
  pattern: 'InterfaceError: (?:the )?connection (?:is )?(?:already )?closed|This connection has been closed|connection error and is not queryable|reconnect until invalid transaction is rolled back|psycopg\.OperationalError: the connection is closed'
  examples: ['psycopg2.InterfaceError: connection already closed', 'org.postgresql.util.PSQLException: This connection has been closed.', 'Error: Client has encountered a connection error and is not queryable', "Can't reconnect until invalid transaction is rolled back."]
- kind: locked
  pattern: 'Process(?:es)? holding the lock: {holder}'
  examples: 'DETAIL:  Process holding the lock: 3977. Wait queue: 4821, 4830.'
- kind: wrong-file-system
  pattern: 'could not link file "{file}".*: (?:Operation not (?:supported|permitted)|Function not implemented)'
  meaning: 'the file system of its volume has no hard links, as with SMB (Azure Files) and some FUSE drivers'
  advice: 'Keep the data of PostgreSQL on a block volume, such as Azure Disk instead of Azure Files: a storage class of its own, a new claim, and the data restored into it'
  examples: 'LOG:  could not link file "pg_wal/xlogtemp.36" to "pg_wal/000000010000000000000001": Operation not supported'
- kind: corrupt
  pattern: 'could not open file "(?P<file>(?:pg_wal|pg_xlog|global|base)/[^"]+)": No such file'
  examples: 'FATAL:  could not open file "pg_wal/000000010000000000000001": No such file or directory'
- kind: corrupt
  pattern: 'could not open (?:directory|relation mapping file) "{file}": No such file'
  meaning: 'directories are missing in its data, so the volume came back incomplete, or was copied without its empty directories'
  advice: 'Copy the volume first. Find out what happened to the storage: if just empty directories such as pg_tblspc and pg_replslot are missing, create them again (mkdir, mode 0700, same owner); if more is missing, restore a backup'
  steps:
    rebuild: 'A copy of a running primary is best built anew from that'
  examples: 'FATAL:  could not open directory "pg_replslot": No such file or directory'
- kind: harmless
  pattern: '^FATAL: +(?:role|database) "(?:root|-\w)" does not exist'
  examples: ['FATAL:  role "root" does not exist', 'FATAL:  role "-d" does not exist']
- kind: harmless
  pattern: '^LOG: +(?:could not receive data from client: Connection reset by peer|incomplete startup packet|invalid length of startup packet|unexpected EOF on client connection)'
  examples: ['LOG:  could not receive data from client: Connection reset by peer', 'LOG:  incomplete startup packet']
- kind: refused
  pattern: 'failed to connect to PostgreSQL server on "{host}:{port}"'
  examples: 'failed to connect to PostgreSQL server on "ledger-0.ledger:5432", getsockopt() failed'
