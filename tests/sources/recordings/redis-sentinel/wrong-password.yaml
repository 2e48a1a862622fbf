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
  writable: true
  can_lose: null
  problems: {}
  outcomes:
    redis-1: denied
replies:
  redis-0:
    sentinel:
    - text: "redis_version:7.0.15\r\nsentinel_masters:1\r\nmaster0:name=mymaster,status=ok,address=redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local:6379,slaves=2,sentinels=3\r\nOK 3 usable Sentinels. Quorum and failover authorization can be reached\nflags:master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:2018624\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:384\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=redis-1.redis-headless.redis-sentinel-727f4d.svc.cluster.local,port=6379,state=online,offset=254536,lag=1\r\nslave1:ip=redis-2.redis-headless.redis-sentinel-727f4d.svc.cluster.local,port=6379,state=online,offset=254536,lag=2\r\nmaster_failover_state:no-failover\r\nmaster_replid:84457cb3cd0b82851977efecd666aa24761f933a\r\nmaster_replid2:68809392948308ff20a0001ae6a680a9a620f9db\r\nmaster_repl_offset:255016\r\ncluster_enabled:0\r\ndb0:keys=2,expires=0,avg_ttl=0\r\n"
  redis-1:
    sentinel:
    - text: "redis_version:7.0.15\r\nsentinel_masters:1\r\nmaster0:name=mymaster,status=ok,address=redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local:6379,slaves=2,sentinels=3\r\nOK 3 usable Sentinels. Quorum and failover authorization can be reached\nflags:master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
    server:
    - text: |
        NOAUTH Authentication required.
        NOAUTH Authentication required.
  redis-2:
    sentinel:
    - text: "redis_version:7.0.15\r\nsentinel_masters:1\r\nmaster0:name=mymaster,status=ok,address=redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local:6379,slaves=2,sentinels=3\r\nOK 3 usable Sentinels. Quorum and failover authorization can be reached\nflags:master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1408768\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:8\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:redis-0.redis-headless.redis-sentinel-727f4d.svc.cluster.local\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:1\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:255016\r\nslave_repl_offset:255016\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:84457cb3cd0b82851977efecd666aa24761f933a\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:255016\r\ncluster_enabled:0\r\ndb0:keys=2,expires=0,avg_ttl=0\r\n"
