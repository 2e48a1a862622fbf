manifest: valkey-watched.yaml
images:
- valkey/valkey:8.1.1
namespace: valkey-watched-610871
application: valkey
replicas:
  sentinel: 3
  valkey: 3
pods:
  valkey-0:
    ip: 10.244.1.59
    ready: true
  valkey-1:
    ip: 10.244.2.77
    ready: true
  valkey-2:
    ip: 10.244.3.98
    ready: true
  sentinel-0:
    ip: 10.244.1.60
    ready: true
  sentinel-1:
    ip: 10.244.3.97
    ready: true
  sentinel-2:
    ip: 10.244.2.76
    ready: true
status:
  writable: true
  can_lose: null
  problems: {}
  outcomes:
    valkey-0: denied
replies:
  sentinel-0:
    sentinel:
    - text: "redis_version:7.2.4\r\nvalkey_version:8.1.1\r\nsentinel_masters:1\r\nmaster0:name=main,status=ok,address=10.244.2.77:6379,slaves=2,sentinels=3\r\nOK 3 usable Sentinels. Quorum and failover authorization can be reached\nflags:master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
  sentinel-1:
    sentinel:
    - text: "redis_version:7.2.4\r\nvalkey_version:8.1.1\r\nsentinel_masters:1\r\nmaster0:name=main,status=ok,address=10.244.2.77:6379,slaves=2,sentinels=3\r\nOK 3 usable Sentinels. Quorum and failover authorization can be reached\nflags:master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
  sentinel-2:
    sentinel:
    - text: "redis_version:7.2.4\r\nvalkey_version:8.1.1\r\nsentinel_masters:1\r\nmaster0:name=main,status=ok,address=10.244.2.77:6379,slaves=2,sentinels=3\r\nOK 3 usable Sentinels. Quorum and failover authorization can be reached\nflags:master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
  valkey-0:
    server:
    - text: |
        NOAUTH Authentication required.
        NOAUTH Authentication required.
      stderr: |
        AUTH failed: WRONGPASS invalid username-password pair or user is disabled.
  valkey-1:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:1485560\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=10.244.1.59,port=6379,state=online,offset=46656,lag=1,type=replica\r\nmaster_failover_state:no-failover\r\nmaster_replid:9f18b59d15335377396e3fe0c52c64a10878db03\r\nmaster_replid2:35aa209df15dfad3a4d170b4789b17d86f0d6dae\r\nmaster_repl_offset:46922\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
  valkey-2:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:1263328\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:valkey-0.valkey\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:1\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:46922\r\nslave_repl_offset:46922\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:9f18b59d15335377396e3fe0c52c64a10878db03\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:46922\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
