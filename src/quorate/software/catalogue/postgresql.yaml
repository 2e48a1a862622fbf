name: PostgreSQL
rank: 60
leadership: separate
recognise:
- images: [postgres, postgresql, postgis, pgvector, timescaledb, citus, harbor-database, harbor-db]
- text: ^PGDATA=
server:
  names: [postgres, postgresql]
  abbreviations: [pg]
  port: 5432
  socket: \.s\.PGSQL\.\d+
  starttls: postgres
  programs: [postgres, pg_ctl]
  database-variable: (^|_)(POSTGRES_DB|POSTGRES(QL)?_DATABASE)$
  keeps: [passwords]
  metrics: {pg: postgres-exporter, cnpg: CloudNativePG}
replication:
  needed: one
  enable-with: Patroni, or an operator such as CloudNativePG
storage:
  second-server: writes
  directories:
  - image: ^docker\.io/(?:library/)?postgres:(?:9|1[0-7])\b
    path: /var/lib/postgresql/data
  - image: '^docker\.io/(?:library/)?postgres:'
    path: /var/lib/postgresql
clients:
  programs: [psql, pg_isready, pg_restore, createdb]
  dump-programs: [pg_dump, pg_dumpall]
  show-grants: psql -U "${POSTGRES_USER:-postgres}" -d "${POSTGRES_DB:-postgres}" -c '\dp'
  grant: GRANT ... TO {user}
  errors:
    refused: 'connection to server at "{host}" ({address}), port {port} failed: Connection refused'
    unresolved: 'could not translate host name "{host}" to address: Name or service not known'
    timeout: 'connection to server at "{host}" ({address}), port {port} failed: Connection timed out'
    dns-timeout: 'could not translate host name "{host}" to address: Temporary failure in name resolution'
health:
  probes:
  - read: pg_isready|psql
    checks: member
  ready-as-replica: true
  without-login: \bpg_isready\b
  readiness:
  - image: postgres
    probe: {exec: {command: [pg_isready, -U, postgres]}}
source: general knowledge
