name: PostgreSQL
rank: 60
leadership: separate
recognise:
- images: [postgres, postgresql, postgis, pgvector, timescaledb, citus, harbor-database, harbor-db]
- text: ^PGDATA=
replication:
  needed: one
  enable-with: Patroni, or an operator such as CloudNativePG
storage:
  second-server: writes
health:
  probes:
  - read: pg_isready|psql
    tells: member
source: general knowledge
