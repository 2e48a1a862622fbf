name: ClickHouse
rank: 60
leadership: separate
recognise:
- images: [clickhouse, clickhouse-server]
server:
  names: [clickhouse]
  port: 9000
  speaks: [http]
replication:
  needed: one
  enable-with: replicated tables with ClickHouse Keeper
storage:
  second-server: refuses
  directories:
  - image: '^docker\.io/clickhouse/clickhouse-server:'
    path: /var/lib/clickhouse
source: general knowledge
