manifest: valkey-cluster.yaml
images:
- missing.invalid/image:1
- valkey/valkey:8.1.1
namespace: valkey-cluster-941f10
application: valkey
replicas:
  valkey: 6
pods:
  valkey-0:
    ip: 10.244.2.176
    ready: false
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
    ready: false
  valkey-5:
    ip: 10.244.1.137
    ready: true
status:
  writable: false
  can_lose: 0
  problems:
    writes-refused:
    - valkey-1
    - valkey-2
    - valkey-3
    - valkey-5
    member-down:
    - valkey-0
    - valkey-4
replies:
  valkey-0:
    server:
    - outcome: not-running
      stderr: ErrImagePull
  valkey-1:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:3020152\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=10.244.1.137,port=6379,state=online,offset=84,lag=1,type=replica\r\nmaster_failover_state:no-failover\r\nmaster_replid:6115ded612125b1bf0c624354a276cd1ae2ee4c5\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:84\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:10923\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:5461\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:2\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\nf649655fe0bbf1a2a58447cfc0e0bb939154bd69 10.244.3.202:6379@16379 myself,master - 0 0 2 connected 5461-10922\nbc43f1a5aa45edff2badf3d39851576c6ebad091 10.244.2.177:6379@16379 slave e7e3f4fb9588c745404cb3f6d5e477f91dd53b3d\
        \ 0 1798315428039 3 connected\nddf8863923417c34c168edf514d02c96c6a115f5 10.244.2.176:6379@16379 master,fail - 1798315417552 1798315414000 8 disconnected 0-5460\n958ef2fc70ec3efb6e60504a2e6da3ab974af28b 10.244.1.137:6379@16379 slave f649655fe0bbf1a2a58447cfc0e0bb939154bd69 0 1798315426999 2 connected\ne7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 10.244.1.136:6379@16379 master - 0 1798315426000 3 connected 10923-16383\n930a9ad6d81d1eb0d584e26ddd296cc625071f10 10.244.3.201:6379@16379 master,fail - 1798315405117 1798315402036 7 disconnected\n"
  valkey-2:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:3019864\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nslave0:ip=10.244.2.177,port=6379,state=online,offset=84,lag=1,type=replica\r\nmaster_failover_state:no-failover\r\nmaster_replid:1066a5735f018787873425392c7df8566e1618d7\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:84\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:10923\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:5461\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:3\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\nddf8863923417c34c168edf514d02c96c6a115f5 10.244.2.176:6379@16379 master,fail - 1798315417197 1798315414102 8 disconnected 0-5460\n930a9ad6d81d1eb0d584e26ddd296cc625071f10 10.244.3.201:6379@16379\
        \ master,fail - 1798315404858 1798315402000 7 disconnected\nf649655fe0bbf1a2a58447cfc0e0bb939154bd69 10.244.3.202:6379@16379 master - 0 1798315424361 2 connected 5461-10922\nbc43f1a5aa45edff2badf3d39851576c6ebad091 10.244.2.177:6379@16379 slave e7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 0 1798315427447 3 connected\ne7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 10.244.1.136:6379@16379 myself,master - 0 0 3 connected 10923-16383\n958ef2fc70ec3efb6e60504a2e6da3ab974af28b 10.244.1.137:6379@16379 slave f649655fe0bbf1a2a58447cfc0e0bb939154bd69 0 1798315426431 2 connected\n"
  valkey-3:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:2950120\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:10.244.1.136\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:8\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:84\r\nslave_repl_offset:84\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:1066a5735f018787873425392c7df8566e1618d7\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:84\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:10923\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:5461\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:3\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\nf649655fe0bbf1a2a58447cfc0e0bb939154bd69\
        \ 10.244.3.202:6379@16379 master - 0 1798315427641 2 connected 5461-10922\nddf8863923417c34c168edf514d02c96c6a115f5 10.244.2.176:6379@16379 master,fail - 1798315417488 1798315414381 8 disconnected 0-5460\ne7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 10.244.1.136:6379@16379 master - 0 1798315426000 3 connected 10923-16383\n958ef2fc70ec3efb6e60504a2e6da3ab974af28b 10.244.1.137:6379@16379 slave f649655fe0bbf1a2a58447cfc0e0bb939154bd69 0 1798315426624 2 connected\nbc43f1a5aa45edff2badf3d39851576c6ebad091 10.244.2.177:6379@16379 myself,slave e7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 0 0 3 connected\n930a9ad6d81d1eb0d584e26ddd296cc625071f10 10.244.3.201:6379@16379 master,fail - 1798315405156 1798315402108 7 disconnected\n"
  valkey-4:
    server:
    - outcome: not-running
      stderr: ImagePullBackOff
  valkey-5:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:2950248\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:slave\r\nmaster_host:10.244.3.202\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_last_io_seconds_ago:5\r\nmaster_sync_in_progress:0\r\nslave_read_repl_offset:84\r\nslave_repl_offset:84\r\nslave_priority:100\r\nslave_read_only:1\r\nmaster_failover_state:no-failover\r\nmaster_replid:6115ded612125b1bf0c624354a276cd1ae2ee4c5\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:84\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:10923\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:5461\r\ncluster_known_nodes:6\r\ncluster_size:3\r\ncluster_current_epoch:8\r\ncluster_my_epoch:2\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\n958ef2fc70ec3efb6e60504a2e6da3ab974af28b\
        \ 10.244.1.137:6379@16379 myself,slave f649655fe0bbf1a2a58447cfc0e0bb939154bd69 0 0 2 connected\nddf8863923417c34c168edf514d02c96c6a115f5 10.244.2.176:6379@16379 master,fail - 1798315416440 1798315414000 8 disconnected 0-5460\nbc43f1a5aa45edff2badf3d39851576c6ebad091 10.244.2.177:6379@16379 slave e7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 0 1798315425625 3 connected\ne7e3f4fb9588c745404cb3f6d5e477f91dd53b3d 10.244.1.136:6379@16379 master - 0 1798315426659 3 connected 10923-16383\n930a9ad6d81d1eb0d584e26ddd296cc625071f10 10.244.3.201:6379@16379 master,fail - 1798315406177 1798315402099 7 disconnected\nf649655fe0bbf1a2a58447cfc0e0bb939154bd69 10.244.3.202:6379@16379 master - 0 1798315427675 2 connected 5461-10922\n"
