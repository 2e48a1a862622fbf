name: Redis with a fixed primary
rank: 40
leadership: fixed
recognise:
- image: [redis, valkey, keydb, redict]
  text: ^(?:REDIS|VALKEY|KEYDB)_REPLICATION_MODE=|(?:replicaof|slaveof)["']?\s+["']?[\w$]
needed: one
synchronous: false
start: 0.5
unsaved: 300
wipes-copies: true
saved-if: appendonly["']?[= ]+["']?yes|_AOF_ENABLED=yes
cache-if: (?:^\s*|--)save["']?\s+(?:["']{2}|--|$)|maxmemory-policy["']?[= ]+["']?allkeys-
primary: ^(?:REDIS|VALKEY|KEYDB)_REPLICATION_MODE=(?:master|primary)|^[\w-]*(?:master|primary)[\w-]*$
groups-by: ^(?:(?:REDIS|VALKEY|KEYDB)_(?:MASTER|PRIMARY)_HOST=|StatefulSet )([\w-]+?)(?:-(?:master|primary))?(?:-\d+)?(?:[.\s]|$)
probes:
- read: liveness\w*_(?:master|primary)\.sh
  tells: group
replicate-with: Redis with Sentinel, or Redis Cluster
second-server: writes
source: start measured with Redis 7.0.15; the snapshot after 300 s is documented; that a liveness script of the copies pings the primary is reported in helm/charts 18772
