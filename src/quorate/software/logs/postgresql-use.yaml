# What PostgreSQL, PgBouncer and their clients say of connections, statements and limits.
software: PostgreSQL
servers: [postgres, postgresql, postgis, timescaledb, spilo, patroni, pgvector, pgbouncer]
phrases:
- kind: out-of-memory
  pattern: '\(PID \d+\) was terminated by signal 9\b'
  meaning: 'the kernel has killed a process of PostgreSQL, mostly as the pod reached its memory limit; all connections were cut then'
  advice: 'Raise the memory limit, or lower work_mem, max_connections and shared_buffers (a quarter of the limit): each connection can take work_mem several times'
  examples: ['LOG:  server process (PID 123) was terminated by signal 9: Killed', 'LOG:  client backend (PID 123) was terminated by signal 9: Killed']
- kind: program
  pattern: '(?:server process|client backend|\bworker\b.{0,60}) \(PID \d+\) was terminated by signal (?:4|6|11)\b'
  meaning: 'a process of PostgreSQL has crashed, mostly by an extension or damaged data; all connections were cut then'
  advice: 'The next line (Failed process was running) has the query. Update the extension that it uses; if it crashes only for certain rows, look for damage with amcheck, and restore them'
  examples: ['LOG:  server process (PID 123) was terminated by signal 11: Segmentation fault', 'LOG:  client backend (PID 123) was terminated by signal 11: Segmentation fault']
- kind: connection-gone
  pattern: 'terminating connection because of crash of another server process'
  meaning: 'another process of PostgreSQL ended abruptly, mostly killed for its memory, so the server cut all connections'
  advice: 'Look in the log of PostgreSQL for "was terminated by signal" just before it: signal 9 means that the memory limit of the pod is too low'
  examples: 'WARNING:  terminating connection because of crash of another server process'
- kind: connection-gone
  pattern: 'server closed the connection unexpectedly|SSL SYSCALL error: EOF detected|SSL connection has been closed unexpectedly|Connection terminated unexpectedly'
  meaning: 'the connection to PostgreSQL was cut: the server crashed or was restarted, or something between them ends idle connections'
  advice: 'Look in the log of PostgreSQL at that time. If it says nothing, a proxy or load balancer did it: let the client send keepalives (keepalives_idle=60), and let its pool test connections before it uses them'
  examples: ['psycopg2.OperationalError: server closed the connection unexpectedly', 'SSL SYSCALL error: EOF detected', 'Error: Connection terminated unexpectedly']
- kind: leak
  pattern: 'terminating connection due to idle-in-transaction timeout'
  meaning: 'a client begins transactions and does not end them, so the server ends its connection'
  advice: 'Let the client commit or roll back before it waits for something else, also after errors'
  examples: 'FATAL:  terminating connection due to idle-in-transaction timeout'
- kind: locked
  pattern: '(?:canceling statement|terminating connection) due to conflict with recovery'
  meaning: 'a long query on a replica stood in the way of changes from the primary, and was ended'
  advice: 'Set hot_standby_feedback = on, or a longer max_standby_streaming_delay, on that replica; or run long queries, such as dumps, on the primary'
  examples: 'ERROR:  canceling statement due to conflict with recovery'
- kind: too-large
  pattern: 'canceling statement due to statement timeout'
  meaning: 'a statement takes longer than its statement_timeout allows'
  advice: 'Look what it waits for (pg_stat_activity, columns wait_event and query): a lock, or a missing index. Let long work, such as a migration, set its own statement_timeout'
  examples: 'ERROR:  canceling statement due to statement timeout'
- kind: twice
  pattern: 'unique constraint "(?:pg_type_typname_nsp_index|pg_class_relname_nsp_index|pg_namespace_nspname_index|pg_extension_name_index|pg_database_datname_index|pg_proc_proname_args_nsp_index)"'
  meaning: 'two processes create the same table, schema or extension at the same time, mostly as several replicas migrate the database at their start'
  advice: 'Let one alone migrate: a Job, or a migration that takes a lock first. The next start succeeds, as the object is there then'
  examples: 'ERROR:  duplicate key value violates unique constraint "pg_type_typname_nsp_index"'
- kind: migration
  pattern: '(?<!NOTICE:  )(?:relation|column|constraint|type) "{name}" (?:(?:of|for) relation "[^"]+" )?already exists(?!, skipping)'
  meaning: 'a migration wants to create what is there already ({name}): an earlier run of it was interrupted, or the table that lists the migrations is missing or empty'
  advice: 'Compare that list with the schema, and mark the migration as done if all of it is there (such as --fake of Django, baseline of Flyway, resolve --applied of Prisma)'
  examples: 'ERROR:  relation "orders" already exists'
- kind: migration
  pattern: 'schema "{name}" does not exist'
  examples: 'ERROR:  schema "shop" does not exist at character 15'
- kind: migration
  pattern: 'function (?P<name>uuid_generate_v\d|gen_random_uuid|similarity|digest|crypt|gen_salt|unaccent|st_\w+|create_hypertable|time_bucket)\([^)]*\) does not exist'
  meaning: 'the extension that has this function ({name}) is not created in the database'
  advice: 'Create it there as a superuser: CREATE EXTENSION "uuid-ossp" (or pg_trgm, pgcrypto, unaccent, postgis, timescaledb). If it is created: it may be in another schema than the search_path of the user'
  examples: 'ERROR:  function uuid_generate_v4() does not exist at character 8'
- kind: locked
  pattern: '(?:database|source database) "{name}" is being accessed by other users'
  meaning: 'other clients are connected to the database ({name}), which would have to be free'
  advice: 'Stop its clients first. pg_stat_activity names them; for template1 it is mostly a tool that connects there without need'
  examples: ['ERROR:  database "shop" is being accessed by other users', 'ERROR:  source database "template1" is being accessed by other users']
- kind: no-room
  pattern: 'out of shared memory|increase "?max_locks_per_transaction'
  meaning: 'a transaction locks more tables than max_locks_per_transaction has room for, as with many partitions or a dump of many tables'
  advice: 'Raise max_locks_per_transaction, for example from 64 to 256'
  steps:
    restart-server: 'Then restart PostgreSQL, its replicas first'
  examples: ['ERROR:  out of shared memory', 'HINT:  You might need to increase max_locks_per_transaction.']
- kind: unfinished
  pattern: 'must be vacuumed within \d+ transactions|is not accepting commands (?:to avoid wraparound|that assign new)'
  meaning: 'transaction numbers run out, since VACUUM could not clean up for long; then the database takes no more writes'
  advice: 'Find what holds it up: prepared transactions (pg_prepared_xacts), replication slots that nobody reads (pg_replication_slots), and transactions that are open for days (pg_stat_activity). End them, and run VACUUM in the database that the message names'
  risk: 'drop a slot only if its reader is gone for good'
  examples: ['WARNING:  database "shop" must be vacuumed within 10985967 transactions', 'ERROR:  database is not accepting commands to avoid wraparound data loss in database "shop"']
- kind: no-room
  pattern: 'number of requested standby connections exceeds "?max_wal_senders|all replication slots are in use'
  meaning: 'more replicas and backups want the write-ahead log than max_wal_senders or max_replication_slots allows'
  advice: 'Look for slots that nobody reads any more (pg_replication_slots, active = f), or raise the setting'
  steps:
    restart-server: 'For a new setting, restart PostgreSQL'
  risk: 'drop a slot only if its reader is gone for good'
  examples: ['FATAL:  number of requested standby connections exceeds "max_wal_senders" (currently 10)', 'ERROR:  all replication slots are in use']
- kind: missing-setting
  pattern: 'logical decoding requires "?(?P<variable>wal_level)"? >= "?logical'
  meaning: 'logical replication needs wal_level = logical, and the server has another one'
  advice: 'Set wal_level = logical; managed databases have a parameter of their own for it (rds.logical_replication, cloudsql.logical_decoding)'
  steps:
    restart-server: 'Then restart PostgreSQL'
  examples: 'ERROR:  logical decoding requires wal_level >= logical'
- kind: invalid-setting
  pattern: 'prepared statement "{name}" (?:already exists|does not exist)'
  meaning: 'a pooler such as PgBouncer gives each transaction another connection, on which prepared statements of the client are missing or there already'
  advice: 'Set max_prepared_statements = 200 in PgBouncer (1.21 or newer), or switch them off in the client: prepareThreshold=0 (JDBC), statement_cache_size=0 (asyncpg), pgbouncer=true (Prisma)'
  examples: ['ERROR:  prepared statement "S_1" already exists', 'ERROR:  prepared statement "lrupsc_1_0" does not exist']
- kind: invalid-setting
  pattern: 'unsupported startup parameter(?: in options)?: {variable}'
  meaning: 'PgBouncer does not know a setting with which its client begins ({variable})'
  advice: 'Add it to ignore_startup_parameters of PgBouncer, such as extra_float_digits,search_path; then set it for the user instead (ALTER ROLE ... SET)'
  examples: 'FATAL:  unsupported startup parameter: extra_float_digits'
- kind: pool-empty
  pattern: '\bquery_wait_timeout\b'
  meaning: 'PgBouncer had no free connection to PostgreSQL for too long'
  advice: 'Look for long transactions (SHOW POOLS, pg_stat_activity), and see whether PostgreSQL can be reached at all. Only then raise default_pool_size, within max_connections of the server'
  examples: 'FATAL:  query_wait_timeout'
- kind: refused
  pattern: 'server login has been failing|server_login_retry|closing because: server conn crashed\?'
  meaning: 'PgBouncer does not get into PostgreSQL itself'
  advice: 'Read the log of PostgreSQL, and the line before it in that of PgBouncer: the address, the password of the user, or a server that does not run'
  examples: ['FATAL: server login has been failing, try again later (server_login_retry)', 'closing because: server conn crashed? (age=0s)']
- kind: missing-data
  pattern: 'no such database: {name}'
  meaning: 'PgBouncer does not know the database ({name})'
  advice: 'Add it to [databases] of PgBouncer, or a line for all: * = host=...'
  examples: 'FATAL:  no such database: shop'
- kind: invalid-setting
  pattern: '(?P<variable>bouncer config error)'
  meaning: 'PgBouncer cannot ask PostgreSQL for the passwords of users: auth_user or auth_query is wrong'
  advice: 'Let the user of auth_user be in userlist.txt with its password, and have the right to run auth_query in the database'
  examples: 'FATAL:  bouncer config error'
- kind: other-release
  pattern: 'unsupported version \([\d.]+\) in file header'
  meaning: 'the dump was made by a newer pg_dump than this pg_restore knows'
  advice: 'Run pg_restore from an image that is at least as new as that of pg_dump'
  examples: 'pg_restore: error: unsupported version (1.15) in file header'
- kind: harmless
  pattern: 'terminating connection due to administrator command'
  meaning: 'the server was stopped or restarted, or somebody ended this connection on purpose; clients connect again'
  examples: 'FATAL:  terminating connection due to administrator command'
- kind: harmless
  pattern: 'current transaction is aborted, commands ignored until end of transaction block'
  meaning: 'it only follows from an earlier error of the same transaction, which is the one that counts'
  examples: 'ERROR:  current transaction is aborted, commands ignored until end of transaction block'
- kind: harmless
  pattern: 'checkpoints are occurring too frequently|could not bind IPv6 address "[^"]*": Cannot assign requested address|could not flush dirty data: Function not implemented|contain a database; Skipping initialization|another server might be running; trying to start server anyway'
  examples: ['LOG:  checkpoints are occurring too frequently (9 seconds apart)', 'LOG:  could not bind IPv6 address "::1": Cannot assign requested address', 'PostgreSQL Database directory appears to contain a database; Skipping initialization']
- kind: no-leader
  pattern: 'all backend nodes are down, pgpool requires'
  meaning: 'Pgpool has given up all PostgreSQL servers behind it, and does not take them back by itself'
  advice: 'Look whether they run and have a primary. If they do: attach the servers (pcp_attach_node)'
  steps:
    restart: 'Or restart the pods of Pgpool'
  examples: 'DETAIL:  all backend nodes are down, pgpool requires at least one valid node'
- kind: certificate
  pattern: 'connection requires a valid client certificate'
  meaning: 'PostgreSQL wants a certificate of this client, and it has none'
  advice: 'Give it one of the authority that PostgreSQL knows (sslcert, sslkey), or let it log in with a password by another line of pg_hba.conf'
  examples: 'FATAL:  connection requires a valid client certificate'
- kind: harmless
  pattern: 'could not accept SSL connection: (?:EOF detected|Connection reset by peer|Success)'
  meaning: 'a probe or load balancer only tries whether the port is open, and closes the connection'
  examples: 'LOG:  could not accept SSL connection: EOF detected'
- kind: auth-method
  pattern: 'cannot do SCRAM authentication: (?:wrong password type|password is not plain text)|server login failed: wrong password type'
  meaning: 'PostgreSQL asks PgBouncer for a SCRAM login, and its list of users has only an MD5 hash of the password, or another one than the server'
  advice: 'Write the password itself, or exactly the SCRAM secret of the server (pg_authid), into userlist.txt; with a chart set its auth_type to scram-sha-256. A newer PgBouncer may be needed for that'
  examples: ['ERROR S-0x5592: shop/app@10.0.0.7:5432 cannot do SCRAM authentication: wrong password type', 'ERROR:  server login failed: wrong password type']
- kind: twice
  pattern: 'duplicate key value violates unique constraint "{name}"'
  routine: true
  meaning: 'it adds a row whose key is there already ({name})'
  advice: 'If the same work was done before, such as by a job that ran twice: let it skip what is there (ON CONFLICT DO NOTHING). If new rows fail after a restore, the sequence is behind its table: setval() to the highest value'
  examples: 'ERROR:  duplicate key value violates unique constraint "orders_pkey"'
- kind: refused
  pattern: '@{host}:{port} closing because: connect failed'
  meaning: 'PgBouncer does not reach the PostgreSQL server behind it'
  advice: 'See whether the server runs and listens at this address. PgBouncer tries again by itself, but its clients wait for it'
  examples: 'LOG S-0x5638447521b0: shop/app@10.0.0.9:5432 closing because: connect failed (age=0s)'
- kind: unresolved
  pattern: 'DNS lookup failed: {host}: result='
  examples: 'WARNING DNS lookup failed: orders-db.shop: result=0'
- kind: invalid-setting
  pattern: 'unknown parameter: pgbouncer/{variable}'
  examples: 'ERROR unknown parameter: pgbouncer/pool_mod'
- kind: too-slow
  pattern: '\bLOG: +duration: (?:[2-9]\d{3}|\d{5,})\.\d+ ms'
  routine: true
  meaning: 'statements take seconds in PostgreSQL'
  advice: 'Look at the plan of the statement that the line names (EXPLAIN ANALYZE): mostly an index is missing, or the table needs ANALYZE'
  risk: 'build an index with CREATE INDEX CONCURRENTLY, or writes wait for it'
  examples: "LOG:  duration: 8123.441 ms  statement: SELECT * FROM orders WHERE customer = 'x'"
