name: Redis Cluster
rank: 20
leadership: shared
recognise:
- image: [redis-cluster, valkey-cluster]
- image: [redis, valkey, keydb, redict]
  text: ^\s*cluster-enabled\s+["']?yes|--cluster-enabled[= ]+["']?yes|^(?:REDIS|VALKEY)_NODES=|^SETUP_MODE=cluster
needed: one
synchronous: false
copies: copies
members-copy: true
parts-go-on: cluster-require-full-coverage["']?[= ]+["']?no
stops-without-votes: {of: node-timeout}
settings:
  copies:
    read: (?:--cluster-replicas|_CLUSTER_REPLICAS)[= ]+["']?(\d+)
    default: "2"
    add: 1
  node-timeout:
    read: cluster-node-timeout["']?[= ]+["']?(\d+)
    default: 15s
    unit: ms
takeover:
  stopped: {of: node-timeout, plus: [3, 7]}
  killed: {of: node-timeout, plus: [2, 6]}
  hung: {of: node-timeout, plus: [4, 14]}
handover: cluster["']?\s+["']?failover
handover-takes: [0.1, 0.3]
handover-hook:
  script: redis-cluster.sh
  unless: ^(?:\S*_)?TLS_ENABLED=(?:yes|true)|\btls-port["']?\s+["']?[1-9]|(?:^|--)port["']?\s+["']?(?!6379|26379|0)\d|^\s*requirepass\s+["']?[\w-]+["']?\s*$
form: {of: node-timeout, times: [0, 1.8], plus: 2}
start: 0.5
resumes: true
by-address: true
hand:
  after: full stop
  do: "introduce the members to each other, since all have new addresses: on one of them, redis-cli cluster meet ADDRESS PORT for each other one"
  unless: cluster["']?\s+["']?meet|^(?:REDIS|VALKEY)_(?:NODES|CLUSTER_DYNAMIC_IPS)=
unsaved: 300
saved-if: appendonly["']?[= ]+["']?yes|_AOF_ENABLED=yes
cache-if: (?:^\s*|--)save["']?\s+(?:["']{2}|--|$)|maxmemory-policy["']?[= ]+["']?allkeys-
groups-by: ^StatefulSet ([\w-]+?)(?:-(?:leader|follower))? of
probes:
- read: cluster_state|cluster info
  tells: group
source: measured with Redis 7.0.15; the snapshot after 300 s is documented
measured:
  stopped: [18, 22]
  killed: [17, 21]
  hung: [19, 29]
  handed over: [0.19, 0.29]
