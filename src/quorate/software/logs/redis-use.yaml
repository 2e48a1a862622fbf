# What Redis says of clients that come too early or speak something else.
software: Redis
servers: [redis, valkey, keydb, dragonfly]
phrases:
- kind: refused
  pattern: '\bLOADING (?:Redis|Valkey|\w+) is loading the dataset in memory'
  routine: true
  meaning: 'the server is reading its data from disk after a start, and answers nothing else until then'
  advice: 'Let it finish, and connect again later: its log says how long it takes. If a probe ends it before that, give it a startupProbe with more time'
  examples: 'LOADING Redis is loading the dataset in memory'
- kind: harmless
  pattern: 'Possible SECURITY ATTACK detected'
  meaning: 'something asks the port of Redis by HTTP: mostly a probe, a scraper or a load balancer that takes it for a web server. Redis closes such connections'
  examples: '# Possible SECURITY ATTACK detected. It looks like somebody is sending POST or Host: commands to Redis. Connection aborted.'
- kind: tls-mismatch
  pattern: 'Protocol error, got "H" as reply type byte'
  meaning: 'a web server answers where it expects Redis: the address or port is that of something else'
  advice: 'Correct the address: Redis listens on 6379, its exporter for Prometheus on 9121'
  examples: 'ReplyError: Protocol error, got "H" as reply type byte'
- kind: unresolved
  pattern: "Can't resolve master instance hostname"
  meaning: 'Sentinel finds no address for the name of its master: a pod has a name only when it is ready, unless its headless Service gives it one before'
  advice: 'See whether the pod of the master runs. Then set publishNotReadyAddresses: true in its headless Service: Sentinel starts in the same moment, and before it the pod cannot become ready'
  examples: "Can't resolve master instance hostname."
