name: Redis Sentinel, without Redis
rank: 25
leadership: elected
recognise:
- images: [redis-sentinel, valkey-sentinel]
- images: [redis, valkey, keydb, redict]
  text: ^StatefulSet \S*sentinel\S* of \S+(?:\s\S*exporter\S*)*$
- images: [redis, valkey, keydb, redict]
  runs: \A(?![\s\S]*-server\b(?!.*--sentinel\b))[\s\S]*(?:(?:redis|valkey|keydb)-sentinel\s+\S|(?:\.conf|\$).*\s--sentinel\b|--sentinel\b.*\.conf)
server:
  names: [sentinel]
  port: 26379
members:
  groups-by: sentinel monitor (\S+)
  any-name: true
  start-takes: 0.5
storage:
  holds-data: false
health:
  listener:
    port: 26379
    port-settings:
    - (?:^[ \t]*|--)port["']?[ \t]+["']?(\S+)
    - ^\w*SENTINEL_PORT(?:_NUMBER)?=(.*)
source: general knowledge
status:
  like: redis
  tried: [Valkey 8.1.1]
  queries:
    server: []
    sentinel:
    - {script: ask_sentinel "$1", args: ["${settings}"], stdin-flag: requirepass}
  metrics:
    role: "" # none: these are the metrics of servers
