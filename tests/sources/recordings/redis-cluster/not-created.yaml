manifest: redis-cluster.yaml
images:
- redis:7.0.15
namespace: redis-cluster-b751bc
application: redis
replicas:
  redis: 6
pods:
  redis-0:
    ip: 10.244.2.86
    ready: true
  redis-1:
    ip: 10.244.1.66
    ready: true
  redis-2:
    ip: 10.244.3.106
    ready: true
  redis-3:
    ip: 10.244.1.67
    ready: true
  redis-4:
    ip: 10.244.3.107
    ready: true
  redis-5:
    ip: 10.244.2.87
    ready: true
status:
  writable: false
  problems:
    not-a-member:
    - redis-0
    - redis-1
    - redis-2
    - redis-3
    - redis-4
    - redis-5
replies:
  redis-0:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1789048\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nmaster_failover_state:no-failover\r\nmaster_replid:e9681cbcfca7d4bfb7723d64519222a2e152e786\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:0\r\ncluster_slots_ok:0\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:1\r\ncluster_size:0\r\ncluster_current_epoch:0\r\ncluster_my_epoch:0\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\na5be7a734c8e4eed990933eda6b12ec2b08b655c :6379@16379 myself,master - 0 0 0 connected\n"
  redis-1:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1714984\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nmaster_failover_state:no-failover\r\nmaster_replid:ca0b3e34194eeb4958e740aa1bb84c7cd3c282f6\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:0\r\ncluster_slots_ok:0\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:1\r\ncluster_size:0\r\ncluster_current_epoch:0\r\ncluster_my_epoch:0\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\n9d3fa8d1b3f57982873d001aa51f7d5186963316 :6379@16379 myself,master - 0 0 0 connected\n"
  redis-2:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1715200\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nmaster_failover_state:no-failover\r\nmaster_replid:29956a4a706bc8b44b4658b76a779a85338c8e8c\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:0\r\ncluster_slots_ok:0\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:1\r\ncluster_size:0\r\ncluster_current_epoch:0\r\ncluster_my_epoch:0\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\n742255e7b363259be092e2d90e015695fce95857 :6379@16379 myself,master - 0 0 0 connected\n"
  redis-3:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1715080\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nmaster_failover_state:no-failover\r\nmaster_replid:497e2e3ce309a0260ccae6b7ed69c78af292c6cc\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:0\r\ncluster_slots_ok:0\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:1\r\ncluster_size:0\r\ncluster_current_epoch:0\r\ncluster_my_epoch:0\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\n20d3aa6a0557515e7cea8e25c1c8459efbff0037 :6379@16379 myself,master - 0 0 0 connected\n"
  redis-4:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1714920\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nmaster_failover_state:no-failover\r\nmaster_replid:722be74ea490e2b4a9f9e08a586f5f2889911bdf\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:0\r\ncluster_slots_ok:0\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:1\r\ncluster_size:0\r\ncluster_current_epoch:0\r\ncluster_my_epoch:0\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\n5ae0e5c895717e058fac424d62f89a824e263557 :6379@16379 myself,master - 0 0 0 connected\n"
  redis-5:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1789296\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nmaster_failover_state:no-failover\r\nmaster_replid:42d36a59b86974215e919e69439d99e3339e5a25\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:0\r\ncluster_slots_ok:0\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:1\r\ncluster_size:0\r\ncluster_current_epoch:0\r\ncluster_my_epoch:0\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\n22e8399fb8b14b28cb7e0cfa4a89c1c7c45844a3 :6379@16379 myself,master - 0 0 0 connected\n"
