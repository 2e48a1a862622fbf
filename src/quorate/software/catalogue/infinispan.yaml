name: Infinispan
leadership: shared
recognise:
- images: [infinispan, infinispan-server, datagrid]
settings:
  copies:
    read: \bowners["']?\s*[=:]\s*["']?(\d+)
    default: "2"
replication:
  needed: one
  factor-setting: copies
  writes-anywhere: true
failover:
  votes: one
members:
  grows: true
source: general knowledge; its data is in memory
