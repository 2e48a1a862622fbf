name: Redis
rank: 60
leadership: separate
recognise:
- images: [redis, valkey, keydb, dragonfly, redict]
- text: \b(?:redis|valkey|keydb)-server\b
server:
  names: [redis, valkey]
  port: 6379
  schemes: {rediss: 6379, valkeys: 6379}
  peer-ports: [16379]
  peer-ports-if: cluster
  metrics: {redis: redis-exporter}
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
  save:
  # Without its password Redis saves nothing, and redis-cli ends with 0 all the same.
  - if-set: REDIS_PASSWORD
    run: [sh, -c, 'REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli "$@"', "-", BGSAVE]
    check: [sh, -c, 'REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli "$@"', "-", INFO, persistence]
  - run: [redis-cli, BGSAVE]
    check: [redis-cli, INFO, persistence]
  directories:
  - image: '^docker\.io/(?:(?:library/)?redis|valkey/valkey):'
    path: /data
clients:
  programs: [redis-cli, valkey-cli]
  show-grants: REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli ACL LIST
  grant: ACL SETUSER {user}
  errors:
    refused: 'Could not connect to Redis at {host}:{port}: Connection refused'
    unresolved: 'Could not connect to Redis at {host}:{port}: Name or service not known'
    timeout: 'Could not connect to Redis at {host}:{port}: Connection timed out'
    dns-timeout: 'Could not connect to Redis at {host}:{port}: Temporary failure in name resolution'
health:
  probes:
  - read: ping
    checks: process
  ready-as-replica: true
  readiness:
  # redis-cli ends with 0 also while Redis still loads its data. With a password it says NOAUTH.
  - image: redis
    probe: {exec: {command: [sh, -c, "redis-cli ping | grep -qE 'PONG|NOAUTH'"]}}
source: start measured with Redis 7.0.15; the snapshot after 300 s is documented
