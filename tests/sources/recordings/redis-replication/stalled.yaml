manifest: redis-replication.yaml
images:
- redis:7.0.15
namespace: redis-replication-c58dcc
application: redis-master
replicas:
  redis-master: 1
  redis-replicas: 2
pods:
  redis-master-0:
    ip: 10.244.2.33
    ready: true
  redis-replicas-0:
    ip: 10.244.1.25
    ready: true
  redis-replicas-1:
    ip: 10.244.2.34
    ready: true
status:
  writable: true
  problems:
    replica-stalled:
    - redis-replicas-0
  lagging:
  - redis-replicas-0
replies:
  redis-master-0:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1156360\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=10.244.2.34,port=6380,state=online,offset=60,lag=1\r\nslave1:ip=10.244.1.25,port=6380,state=online,offset=37,lag=1\r\nmaster_failover_state:no-failover\r\nmaster_replid:c4a5768de40b0a2f9a1dec2fbe68d4332f75c54b\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:60\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1156608\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=10.244.2.34,port=6380,state=online,offset=60,lag=1\r\nslave1:ip=10.244.1.25,port=6380,state=online,offset=37,lag=0\r\nmaster_failover_state:no-failover\r\nmaster_replid:c4a5768de40b0a2f9a1dec2fbe68d4332f75c54b\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:60\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1156576\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=10.244.2.34,port=6380,state=online,offset=74,lag=1\r\nslave1:ip=10.244.1.25,port=6380,state=online,offset=37,lag=1\r\nmaster_failover_state:no-failover\r\nmaster_replid:c4a5768de40b0a2f9a1dec2fbe68d4332f75c54b\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:74\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
  redis-replicas-0:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1088432\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:redis-master-0.redis-headless\r\nmaster_port:6380\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:1\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:60\r\nslave_repl_offset:37\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:c4a5768de40b0a2f9a1dec2fbe68d4332f75c54b\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:37\r\ncluster_enabled:0\r\n"
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1088432\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:redis-master-0.redis-headless\r\nmaster_port:6380\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:4\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:60\r\nslave_repl_offset:37\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:c4a5768de40b0a2f9a1dec2fbe68d4332f75c54b\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:37\r\ncluster_enabled:0\r\n"
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1088416\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:redis-master-0.redis-headless\r\nmaster_port:6380\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:2\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:74\r\nslave_repl_offset:37\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:c4a5768de40b0a2f9a1dec2fbe68d4332f75c54b\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:37\r\ncluster_enabled:0\r\n"
  redis-replicas-1:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1088688\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:redis-master-0.redis-headless\r\nmaster_port:6380\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:2\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:60\r\nslave_repl_offset:60\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:c4a5768de40b0a2f9a1dec2fbe68d4332f75c54b\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:60\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1088936\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:redis-master-0.redis-headless\r\nmaster_port:6380\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:4\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:60\r\nslave_repl_offset:60\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:c4a5768de40b0a2f9a1dec2fbe68d4332f75c54b\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:60\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1089120\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:redis-master-0.redis-headless\r\nmaster_port:6380\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:3\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:74\r\nslave_repl_offset:74\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:c4a5768de40b0a2f9a1dec2fbe68d4332f75c54b\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:74\r\ncluster_enabled:0\r\ndb0:keys=1,expires=0,avg_ttl=0\r\n"
