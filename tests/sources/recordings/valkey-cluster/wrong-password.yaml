manifest: valkey-cluster.yaml
images:
- valkey/valkey:8.1.1
namespace: valkey-cluster-941f10
application: valkey
replicas:
  valkey: 6
pods:
  valkey-0:
    ip: 10.244.2.176
    ready: true
  valkey-1:
    ip: 10.244.3.202
    ready: true
  valkey-2:
    ip: 10.244.1.136
    ready: true
  valkey-3:
    ip: 10.244.2.177
    ready: true
  valkey-4:
    ip: 10.244.3.201
    ready: true
  valkey-5:
    ip: 10.244.1.137
    ready: true
status:
  writable: true
  can_lose: null
  problems: {}
  outcomes:
    valkey-4: denied
replies:
  valkey-0:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:2950968\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=10.244.3.201,port=6379,state=online,offset=128,lag=0,type=replica\r\nmaster_failover_state:no-failover\r\nmaster_replid:ad70acee6a46a233f73c9dae77f7cdadbd7e0f96\r\nmaster_replid2:c2ea861d1e3c0beabc94b83832d0a9220b5009d8\r\nmaster_repl_offset:128\r\ncluster_enabled:1\r\ndb0:keys=1,expires=0,avg_ttl=0\r\ncluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:16384\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:8\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\nbc43f1a5aa45edff2badf3d39851576c6ebad091 10.244.2.177:6379@16379 slave e7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 0 1798315477434 3 connected\n930a9ad6d81d1eb0d584e26ddd296cc625071f10\
        \ 10.244.3.201:6379@16379 slave ddf8863923417c34c168edf514d02c96c6a115f5 0 1798315478000 8 connected\nf649655fe0bbf1a2a58447cfc0e0bb939154bd69 10.244.3.202:6379@16379 master - 0 1798315476427 2 connected 5461-10922\ne7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 10.244.1.136:6379@16379 master - 0 1798315478446 3 connected 10923-16383\nddf8863923417c34c168edf514d02c96c6a115f5 10.244.2.176:6379@16379 myself,master - 0 0 8 connected 0-5460\n958ef2fc70ec3efb6e60504a2e6da3ab974af28b 10.244.1.137:6379@16379 slave f649655fe0bbf1a2a58447cfc0e0bb939154bd69 0 1798315477000 2 connected\n"
  valkey-1:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:3024968\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=10.244.1.137,port=6379,state=online,offset=126,lag=1,type=replica\r\nmaster_failover_state:no-failover\r\nmaster_replid:6115ded612125b1bf0c624354a276cd1ae2ee4c5\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:126\r\ncluster_enabled:1\r\ncluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:16384\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:2\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\nf649655fe0bbf1a2a58447cfc0e0bb939154bd69 10.244.3.202:6379@16379 myself,master - 0 0 2 connected 5461-10922\nbc43f1a5aa45edff2badf3d39851576c6ebad091 10.244.2.177:6379@16379 slave e7e3f4fb9588c745404cb3f6d5e477f91dd53b3d\
        \ 0 1798315478486 3 connected\nddf8863923417c34c168edf514d02c96c6a115f5 10.244.2.176:6379@16379 master - 0 1798315478000 8 connected 0-5460\n958ef2fc70ec3efb6e60504a2e6da3ab974af28b 10.244.1.137:6379@16379 slave f649655fe0bbf1a2a58447cfc0e0bb939154bd69 0 1798315477000 2 connected\ne7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 10.244.1.136:6379@16379 master - 0 1798315479131 3 connected 10923-16383\n930a9ad6d81d1eb0d584e26ddd296cc625071f10 10.244.3.201:6379@16379 slave ddf8863923417c34c168edf514d02c96c6a115f5 0 1798315478000 8 connected\n"
  valkey-2:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:3024728\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=10.244.2.177,port=6379,state=online,offset=154,lag=1,type=replica\r\nmaster_failover_state:no-failover\r\nmaster_replid:1066a5735f018787873425392c7df8566e1618d7\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:154\r\ncluster_enabled:1\r\ncluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:16384\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:3\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\nddf8863923417c34c168edf514d02c96c6a115f5 10.244.2.176:6379@16379 master - 0 1798315478000 8 connected 0-5460\n930a9ad6d81d1eb0d584e26ddd296cc625071f10 10.244.3.201:6379@16379 slave ddf8863923417c34c168edf514d02c96c6a115f5\
        \ 0 1798315478313 8 connected\nf649655fe0bbf1a2a58447cfc0e0bb939154bd69 10.244.3.202:6379@16379 master - 0 1798315476370 2 connected 5461-10922\nbc43f1a5aa45edff2badf3d39851576c6ebad091 10.244.2.177:6379@16379 slave e7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 0 1798315479322 3 connected\ne7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 10.244.1.136:6379@16379 myself,master - 0 0 3 connected 10923-16383\n958ef2fc70ec3efb6e60504a2e6da3ab974af28b 10.244.1.137:6379@16379 slave f649655fe0bbf1a2a58447cfc0e0bb939154bd69 0 1798315477280 2 connected\n"
  valkey-3:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:2954920\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:10.244.1.136\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:8\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:154\r\nslave_repl_offset:154\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:1066a5735f018787873425392c7df8566e1618d7\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:154\r\ncluster_enabled:1\r\ncluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:16384\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:3\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\nf649655fe0bbf1a2a58447cfc0e0bb939154bd69\
        \ 10.244.3.202:6379@16379 master - 0 1798315476444 2 connected 5461-10922\nddf8863923417c34c168edf514d02c96c6a115f5 10.244.2.176:6379@16379 master - 0 1798315478000 8 connected 0-5460\ne7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 10.244.1.136:6379@16379 master - 0 1798315478460 3 connected 10923-16383\n958ef2fc70ec3efb6e60504a2e6da3ab974af28b 10.244.1.137:6379@16379 slave f649655fe0bbf1a2a58447cfc0e0bb939154bd69 0 1798315477000 2 connected\nbc43f1a5aa45edff2badf3d39851576c6ebad091 10.244.2.177:6379@16379 myself,slave e7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 0 0 3 connected\n930a9ad6d81d1eb0d584e26ddd296cc625071f10 10.244.3.201:6379@16379 slave ddf8863923417c34c168edf514d02c96c6a115f5 0 1798315478000 8 connected\n"
  valkey-4:
    server:
    - text: |
        NOAUTH Authentication required.
        NOAUTH Authentication required.
      stderr: |
        AUTH failed: WRONGPASS invalid username-password pair or user is disabled.
  valkey-5:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:2954872\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:10.244.3.202\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:5\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:126\r\nslave_repl_offset:126\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:6115ded612125b1bf0c624354a276cd1ae2ee4c5\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:126\r\ncluster_enabled:1\r\ncluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:16384\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:2\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\n958ef2fc70ec3efb6e60504a2e6da3ab974af28b\
        \ 10.244.1.137:6379@16379 myself,slave f649655fe0bbf1a2a58447cfc0e0bb939154bd69 0 0 2 connected\nddf8863923417c34c168edf514d02c96c6a115f5 10.244.2.176:6379@16379 master - 0 1798315478417 8 connected 0-5460\nbc43f1a5aa45edff2badf3d39851576c6ebad091 10.244.2.177:6379@16379 slave e7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 0 1798315477389 3 connected\ne7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 10.244.1.136:6379@16379 master - 0 1798315479035 3 connected 10923-16383\n930a9ad6d81d1eb0d584e26ddd296cc625071f10 10.244.3.201:6379@16379 slave ddf8863923417c34c168edf514d02c96c6a115f5 0 1798315478000 8 connected\nf649655fe0bbf1a2a58447cfc0e0bb939154bd69 10.244.3.202:6379@16379 master - 0 1798315476380 2 connected 5461-10922\n"
