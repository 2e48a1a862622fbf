software: JDBC
servers: [postgres, postgresql, postgis, timescaledb, spilo, patroni, pgvector, pgbouncer, mysql, mariadb, percona]
phrases:
- kind: refused
  pattern: 'Connection is not available, request timed out after \d+ms \(total=0, active=0'
  examples: 'HikariPool-1 - Connection is not available, request timed out after 30000ms (total=0, active=0, idle=0, waiting=4)'
  meaning: its pool gets no connection to its server
