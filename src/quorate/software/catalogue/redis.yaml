name: Redis
rank: 60
leadership: separate
recognise:
- images: [redis, valkey, keydb, dragonfly, redict]
- text: \b(?:redis|valkey|keydb)-server\b
replication:
  needed: one
  enable-with: Redis with Sentinel, or Redis Cluster
members:
  start-takes: 0.5
storage:
  cache-if: (?:^\s*|--)save["']?\s+(?:["']{2}|--|$)|maxmemory-policy["']?[= ]+["']?allkeys-
  unsaved: 300
  saved-if: appendonly["']?[= ]+["']?yes|_AOF_ENABLED=yes
  second-server: writes
health:
  probes:
  - read: ping
    tells: process
source: start measured with Redis 7.0.15; the snapshot after 300 s is documented
