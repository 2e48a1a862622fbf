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
  writable: null
  problems:
    wrong-leader:
    - sentinel-0
    member-unresponsive:
    - sentinel-1
    - sentinel-2
    - valkey-0
    no-failover:
    - sentinel-0
replies:
  sentinel-0:
    sentinel:
    - text: "redis_version:7.2.4\r\nvalkey_version:8.1.1\r\nsentinel_masters:1\r\nmaster0:name=main,status=sdown,address=10.244.1.59:6379,slaves=2,sentinels=3\r\nNOQUORUM 1 usable Sentinels. Not enough available Sentinels to reach the specified quorum for this master. Not enough available Sentinels to reach the majority and authorize a failover\nflags:s_down,master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
    - text: "redis_version:7.2.4\r\nvalkey_version:8.1.1\r\nsentinel_masters:1\r\nmaster0:name=main,status=sdown,address=10.244.1.59:6379,slaves=2,sentinels=3\r\nNOQUORUM 1 usable Sentinels. Not enough available Sentinels to reach the specified quorum for this master. Not enough available Sentinels to reach the majority and authorize a failover\nflags:s_down,master,disconnected\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
    - text: "redis_version:7.2.4\r\nvalkey_version:8.1.1\r\nsentinel_masters:1\r\nmaster0:name=main,status=sdown,address=10.244.1.59:6379,slaves=2,sentinels=3\r\nNOQUORUM 1 usable Sentinels. Not enough available Sentinels to reach the specified quorum for this master. Not enough available Sentinels to reach the majority and authorize a failover\nflags:s_down,master\nnum-other-sentinels:2\nquorum:2\nflags:slave\nflags:slave\n"
  sentinel-1:
    sentinel:
    - outcome: timeout
  sentinel-2:
    sentinel:
    - outcome: timeout
  valkey-0:
    server:
    - outcome: timeout
  valkey-1:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:1188032\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:valkey-0.valkey\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:16\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:7018\r\nslave_repl_offset:7018\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:abb924aa551596bc7ead59914cb8cebbfcb2eaf5\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:7018\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:1187008\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:valkey-0.valkey\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:21\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:7018\r\nslave_repl_offset:7018\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:abb924aa551596bc7ead59914cb8cebbfcb2eaf5\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:7018\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:1188032\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:valkey-0.valkey\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:24\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:7018\r\nslave_repl_offset:7018\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:abb924aa551596bc7ead59914cb8cebbfcb2eaf5\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:7018\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
  valkey-2:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:1217624\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:valkey-0.valkey\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:16\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:7018\r\nslave_repl_offset:7018\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:abb924aa551596bc7ead59914cb8cebbfcb2eaf5\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:7018\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:1216600\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:valkey-0.valkey\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:21\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:7018\r\nslave_repl_offset:7018\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:abb924aa551596bc7ead59914cb8cebbfcb2eaf5\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:7018\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:1217624\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:valkey-0.valkey\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:24\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:7018\r\nslave_repl_offset:7018\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:abb924aa551596bc7ead59914cb8cebbfcb2eaf5\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:7018\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
