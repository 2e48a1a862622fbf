manifest: redis-single.yaml
images:
- redis:7.0.15
namespace: redis-single-6b993c
application: redis
replicas:
  redis: 1
pods:
  redis-0:
    ip: 10.244.2.32
    ready: true
status:
  software: redis
  leaders:
  - redis-0
  writable: true
  can_lose: 0
  problems: {}
  outcomes: {}
  gaps: []
replies:
  redis-0:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:991904\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nmaster_failover_state:no-failover\r\nmaster_replid:8a0dff093ae490a6493a10c443efc7d791d24b0c\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:0\r\n"
