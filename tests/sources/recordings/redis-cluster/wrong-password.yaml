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
  writable: true
  can_lose: null
  problems: {}
  outcomes:
    redis-4: denied
replies:
  redis-0:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1907944\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=10.244.3.107,port=6379,state=online,offset=72,lag=0\r\nmaster_failover_state:no-failover\r\nmaster_replid:812b56a6823bd3fb129b7b1b132688f08150066c\r\nmaster_replid2:ce5f69e603e040eb40fce2e3fac924dea55bf0b5\r\nmaster_repl_offset:86\r\ncluster_enabled:1\r\ndb0:keys=1,expires=0,avg_ttl=0\r\ncluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:16384\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:8\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\na5be7a734c8e4eed990933eda6b12ec2b08b655c 10.244.2.86:6379@16379 myself,master - 0 1798313712000 8 connected 0-5460\n22e8399fb8b14b28cb7e0cfa4a89c1c7c45844a3 10.244.2.87:6379@16379 slave 9d3fa8d1b3f57982873d001aa51f7d5186963316\
        \ 0 1798313713136 2 connected\n20d3aa6a0557515e7cea8e25c1c8459efbff0037 10.244.1.67:6379@16379 slave 742255e7b363259be092e2d90e015695fce95857 0 1798313711107 3 connected\n742255e7b363259be092e2d90e015695fce95857 10.244.3.106:6379@16379 master - 0 1798313710000 3 connected 10923-16383\n9d3fa8d1b3f57982873d001aa51f7d5186963316 10.244.1.66:6379@16379 master - 0 1798313712000 2 connected 5461-10922\n5ae0e5c895717e058fac424d62f89a824e263557 10.244.3.107:6379@16379 slave a5be7a734c8e4eed990933eda6b12ec2b08b655c 0 1798313712111 8 connected\n"
  redis-1:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1984624\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=10.244.2.87,port=6379,state=online,offset=112,lag=0\r\nmaster_failover_state:no-failover\r\nmaster_replid:3d1314f1ed7ad81610b982d2011476fbe5e566ea\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:112\r\ncluster_enabled:1\r\ncluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:16384\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:2\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\n20d3aa6a0557515e7cea8e25c1c8459efbff0037 10.244.1.67:6379@16379 slave 742255e7b363259be092e2d90e015695fce95857 0 1798313711250 3 connected\n22e8399fb8b14b28cb7e0cfa4a89c1c7c45844a3 10.244.2.87:6379@16379 slave 9d3fa8d1b3f57982873d001aa51f7d5186963316\
        \ 0 1798313713321 2 connected\na5be7a734c8e4eed990933eda6b12ec2b08b655c 10.244.2.86:6379@16379 master - 0 1798313712183 8 connected 0-5460\n5ae0e5c895717e058fac424d62f89a824e263557 10.244.3.107:6379@16379 slave a5be7a734c8e4eed990933eda6b12ec2b08b655c 0 1798313712000 8 connected\n742255e7b363259be092e2d90e015695fce95857 10.244.3.106:6379@16379 master - 0 1798313714000 3 connected 10923-16383\n9d3fa8d1b3f57982873d001aa51f7d5186963316 10.244.1.66:6379@16379 myself,master - 0 1798313712000 2 connected 5461-10922\n"
  redis-2:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1985208\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=10.244.1.67,port=6379,state=online,offset=126,lag=0\r\nmaster_failover_state:no-failover\r\nmaster_replid:e7fa4f942a877924dada5991eeee8f16b5b5c88c\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:126\r\ncluster_enabled:1\r\ncluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:16384\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:3\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\n742255e7b363259be092e2d90e015695fce95857 10.244.3.106:6379@16379 myself,master - 0 1798313714000 3 connected 10923-16383\n5ae0e5c895717e058fac424d62f89a824e263557 10.244.3.107:6379@16379 slave a5be7a734c8e4eed990933eda6b12ec2b08b655c 0 1798313714222\
        \ 8 connected\na5be7a734c8e4eed990933eda6b12ec2b08b655c 10.244.2.86:6379@16379 master - 0 1798313712105 8 connected 0-5460\n22e8399fb8b14b28cb7e0cfa4a89c1c7c45844a3 10.244.2.87:6379@16379 slave 9d3fa8d1b3f57982873d001aa51f7d5186963316 0 1798313713135 2 connected\n9d3fa8d1b3f57982873d001aa51f7d5186963316 10.244.1.66:6379@16379 master - 0 1798313712719 2 connected 5461-10922\n20d3aa6a0557515e7cea8e25c1c8459efbff0037 10.244.1.67:6379@16379 slave 742255e7b363259be092e2d90e015695fce95857 0 1798313711055 3 connected\n"
  redis-3:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1922096\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:10.244.3.106\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:2\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:126\r\nslave_repl_offset:126\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:e7fa4f942a877924dada5991eeee8f16b5b5c88c\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:126\r\ncluster_enabled:1\r\ncluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:16384\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:3\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\n9d3fa8d1b3f57982873d001aa51f7d5186963316 10.244.1.66:6379@16379 master - 0 1798313714228\
        \ 2 connected 5461-10922\n5ae0e5c895717e058fac424d62f89a824e263557 10.244.3.107:6379@16379 slave a5be7a734c8e4eed990933eda6b12ec2b08b655c 0 1798313712000 8 connected\n742255e7b363259be092e2d90e015695fce95857 10.244.3.106:6379@16379 master - 0 1798313714123 3 connected 10923-16383\n20d3aa6a0557515e7cea8e25c1c8459efbff0037 10.244.1.67:6379@16379 myself,slave 742255e7b363259be092e2d90e015695fce95857 0 1798313711000 3 connected\na5be7a734c8e4eed990933eda6b12ec2b08b655c 10.244.2.86:6379@16379 master - 0 1798313712146 8 connected 0-5460\n22e8399fb8b14b28cb7e0cfa4a89c1c7c45844a3 10.244.2.87:6379@16379 slave 9d3fa8d1b3f57982873d001aa51f7d5186963316 0 1798313713157 2 connected\n"
  redis-4:
    server:
    - text: |
        NOAUTH Authentication required.
        NOAUTH Authentication required.
      stderr: |
        AUTH failed: WRONGPASS invalid username-password pair or user is disabled.
  redis-5:
    server:
    - text: "PONG\nredis_version:7.0.15\r\nused_memory:1920112\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:10.244.1.66\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:4\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:112\r\nslave_repl_offset:112\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:3d1314f1ed7ad81610b982d2011476fbe5e566ea\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:112\r\ncluster_enabled:1\r\ncluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:16384\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:2\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\na5be7a734c8e4eed990933eda6b12ec2b08b655c 10.244.2.86:6379@16379 master - 0 1798313712000\
        \ 8 connected 0-5460\n742255e7b363259be092e2d90e015695fce95857 10.244.3.106:6379@16379 master - 0 1798313712000 3 connected 10923-16383\n22e8399fb8b14b28cb7e0cfa4a89c1c7c45844a3 10.244.2.87:6379@16379 myself,slave 9d3fa8d1b3f57982873d001aa51f7d5186963316 0 1798313713000 2 connected\n20d3aa6a0557515e7cea8e25c1c8459efbff0037 10.244.1.67:6379@16379 slave 742255e7b363259be092e2d90e015695fce95857 0 1798313711000 3 connected\n9d3fa8d1b3f57982873d001aa51f7d5186963316 10.244.1.66:6379@16379 master - 0 1798313713686 2 connected 5461-10922\n5ae0e5c895717e058fac424d62f89a824e263557 10.244.3.107:6379@16379 slave a5be7a734c8e4eed990933eda6b12ec2b08b655c 0 1798313712649 8 connected\n"
