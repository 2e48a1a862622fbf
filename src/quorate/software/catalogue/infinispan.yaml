name: Infinispan
leadership: shared
recognise:
- images: [infinispan, infinispan-server, datagrid]
settings:
  replication-factor:
    read: \bowners["']?\s*[=:]\s*["']?(\d+)
    default: "2"
replication:
  needed: one
  factor-setting: replication-factor
  writes-anywhere: true
failover:
  votes: one
members:
  grows: true
source: general knowledge; its data is in memory
