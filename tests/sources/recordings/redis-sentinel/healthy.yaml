manifest: redis-sentinel.yaml
images:
- redis:7.0.15
namespace: redis-sentinel-727f4d
application: redis
replicas:
  redis: 3
pods:
  redis-0:
    ip: 10.244.2.59
    ready: true
  redis-1:
    ip: 10.244.1.49
    ready: true
  redis-2:
    ip: 10.244.3.77
    ready: true
status:
  software: redis-sentinel
  leaders:
  - redis-0
  writable: true
  can_lose: 1
  problems: {}
  outcomes: {}
  gaps: []
replies:
  redis-0:
    sentinel:
    - text: "redis_version:7.0.15\r\nsentinel_masters:1\r\nmaster0:name=mymaster,status=ok,address=redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local:6379,slaves=2,sentinels=3\r\nOK 3 usable Sentinels. Quorum and failover authorization can be reached\nflags:master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
    - text: "redis_version:7.0.15\r\nsentinel_masters:1\r\nmaster0:name=mymaster,status=ok,address=redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local:6379,slaves=2,sentinels=3\r\nOK 3 usable Sentinels. Quorum and failover authorization can be reached\nflags:master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1320384\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:8\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=redis-1.redis-headless.redis-sentinel-727f4d.svc.cluster.local,port=6379,state=online,offset=5340,lag=0\r\nslave1:ip=redis-2.redis-headless.redis-sentinel-727f4d.svc.cluster.local,port=6379,state=online,offset=5340,lag=0\r\nmaster_failover_state:no-failover\r\nmaster_replid:e57aaefb73b853b46940d304b181fb5410d5d2fc\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:5340\r\ncluster_enabled:0\r\n"
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1320352\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:8\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=redis-1.redis-headless.redis-sentinel-727f4d.svc.cluster.local,port=6379,state=online,offset=6563,lag=0\r\nslave1:ip=redis-2.redis-headless.redis-sentinel-727f4d.svc.cluster.local,port=6379,state=online,offset=6323,lag=0\r\nmaster_failover_state:no-failover\r\nmaster_replid:e57aaefb73b853b46940d304b181fb5410d5d2fc\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:7043\r\ncluster_enabled:0\r\n"
  redis-1:
    sentinel:
    - text: "redis_version:7.0.15\r\nsentinel_masters:1\r\nmaster0:name=mymaster,status=ok,address=redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local:6379,slaves=2,sentinels=3\r\nOK 3 usable Sentinels. Quorum and failover authorization can be reached\nflags:master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
    - text: "redis_version:7.0.15\r\nsentinel_masters:1\r\nmaster0:name=mymaster,status=ok,address=redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local:6379,slaves=2,sentinels=3\r\nOK 3 usable Sentinels. Quorum and failover authorization can be reached\nflags:master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1256144\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:8\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:1\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:4140\r\nslave_repl_offset:4140\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:e57aaefb73b853b46940d304b181fb5410d5d2fc\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:4140\r\ncluster_enabled:0\r\n"
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1253040\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:8\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:1\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:6083\r\nslave_repl_offset:6083\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:e57aaefb73b853b46940d304b181fb5410d5d2fc\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:6083\r\ncluster_enabled:0\r\n"
  redis-2:
    sentinel:
    - text: "redis_version:7.0.15\r\nsentinel_masters:1\r\nmaster0:name=mymaster,status=ok,address=redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local:6379,slaves=2,sentinels=3\r\nOK 3 usable Sentinels. Quorum and failover authorization can be reached\nflags:master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
    - text: "redis_version:7.0.15\r\nsentinel_masters:1\r\nmaster0:name=mymaster,status=ok,address=redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local:6379,slaves=2,sentinels=3\r\nOK 3 usable Sentinels. Quorum and failover authorization can be reached\nflags:master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1234712\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:8\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local\r\nmaster_port:6379\r\nmaster_link_status:down\r\nmaster_last_io_seconds_ago:-1\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:1\r\nslave_repl_offset:1\r\nmaster_link_down_since_seconds:-1\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:44328a29687b41e5e6a1ce9e7d1e929050d029e8\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:0\r\n"
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1272192\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:8\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:0\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:6323\r\nslave_repl_offset:6323\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:e57aaefb73b853b46940d304b181fb5410d5d2fc\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:6323\r\ncluster_enabled:0\r\n"
