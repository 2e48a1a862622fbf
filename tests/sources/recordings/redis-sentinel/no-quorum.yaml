manifest: redis-sentinel.yaml
images:
- missing.invalid/image:1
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
  writable: true
  can_lose: 0
  problems:
    member-down:
    - redis-0
    - redis-1
    no-failover:
    - redis-2
replies:
  redis-0:
    sentinel:
    - outcome: not-running
      stderr: container not found ("sentinel")
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1812288\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:384\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:redis-2.redis-headless.redis-sentinel-727f4d.svc.cluster.local\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:0\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:242651\r\nslave_repl_offset:242651\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:68809392948308ff20a0001ae6a680a9a620f9db\r\nmaster_replid2:e57aaefb73b853b46940d304b181fb5410d5d2fc\r\nmaster_repl_offset:242651\r\ncluster_enabled:0\r\ndb0:keys=2,expires=0,avg_ttl=0\r\n"
  redis-1:
    sentinel:
    - outcome: not-running
      stderr: container not found ("sentinel")
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1800960\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:384\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:redis-2.redis-headless.redis-sentinel-727f4d.svc.cluster.local\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:0\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:242651\r\nslave_repl_offset:242651\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:68809392948308ff20a0001ae6a680a9a620f9db\r\nmaster_replid2:e57aaefb73b853b46940d304b181fb5410d5d2fc\r\nmaster_repl_offset:242651\r\ncluster_enabled:0\r\ndb0:keys=2,expires=0,avg_ttl=0\r\n"
  redis-2:
    sentinel:
    - text: "redis_version:7.0.15\r\nsentinel_masters:1\r\nmaster0:name=mymaster,status=ok,address=redis-2.redis-headless.redis-sentinel-727f4d.svc.cluster.local:6379,slaves=2,sentinels=3\r\nNOQUORUM 1 usable Sentinels. Not enough available Sentinels to reach the specified quorum for this master. Not enough available Sentinels to reach the majority and authorize a failover\nflags:master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1861832\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:1024\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=redis-1.redis-headless.redis-sentinel-727f4d.svc.cluster.local,port=6379,state=online,offset=242651,lag=1\r\nslave1:ip=redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local,port=6379,state=online,offset=242411,lag=1\r\nmaster_failover_state:no-failover\r\nmaster_replid:68809392948308ff20a0001ae6a680a9a620f9db\r\nmaster_replid2:e57aaefb73b853b46940d304b181fb5410d5d2fc\r\nmaster_repl_offset:242651\r\ncluster_enabled:0\r\ndb0:keys=2,expires=0,avg_ttl=0\r\n"
