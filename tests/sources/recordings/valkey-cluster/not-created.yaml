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
  writable: false
  problems:
    not-a-member:
    - valkey-0
    - valkey-1
    - valkey-2
    - valkey-3
    - valkey-4
    - valkey-5
replies:
  valkey-0:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:2757776\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nmaster_failover_state:no-failover\r\nmaster_replid:5e17678acd3bbce3d86d06dbec3302058622abf4\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:0\r\ncluster_slots_ok:0\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:1\r\ncluster_size:0\r\ncluster_current_epoch:0\r\ncluster_my_epoch:0\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\nddf8863923417c34c168edf514d02c96c6a115f5 :6379@16379 myself,master - 0 0 0 connected\n"
  valkey-1:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:2757520\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nmaster_failover_state:no-failover\r\nmaster_replid:f161dae86814283892b9f11280791d7e777d617d\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:0\r\ncluster_slots_ok:0\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:1\r\ncluster_size:0\r\ncluster_current_epoch:0\r\ncluster_my_epoch:0\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\nf649655fe0bbf1a2a58447cfc0e0bb939154bd69 :6379@16379 myself,master - 0 0 0 connected\n"
  valkey-2:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:2757712\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nmaster_failover_state:no-failover\r\nmaster_replid:0f449770c9f09fe336773b2e4eceaf59b6079173\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:0\r\ncluster_slots_ok:0\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:1\r\ncluster_size:0\r\ncluster_current_epoch:0\r\ncluster_my_epoch:0\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\ne7e3f4fb9588c745404cb3f6d5e477f91dd53b3d :6379@16379 myself,master - 0 0 0 connected\n"
  valkey-3:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:2757584\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nmaster_failover_state:no-failover\r\nmaster_replid:9fbb45a136e62eee371edd2e8f9af4cd314307ba\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:0\r\ncluster_slots_ok:0\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:1\r\ncluster_size:0\r\ncluster_current_epoch:0\r\ncluster_my_epoch:0\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\nbc43f1a5aa45edff2badf3d39851576c6ebad091 :6379@16379 myself,master - 0 0 0 connected\n"
  valkey-4:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:2757712\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nmaster_failover_state:no-failover\r\nmaster_replid:3d771ccddc9140df055c00bb149d6f704d6cd8d7\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:0\r\ncluster_slots_ok:0\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:1\r\ncluster_size:0\r\ncluster_current_epoch:0\r\ncluster_my_epoch:0\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\n930a9ad6d81d1eb0d584e26ddd296cc625071f10 :6379@16379 myself,master - 0 0 0 connected\n"
  valkey-5:
    server:
    - text: "PONG\nredis_version:7.2.4\r\nvalkey_version:8.1.1\r\npaused_actions:none\r\nused_memory:2757712\r\nmaxmemory:0\r\nmaxmemory_human:0B\r\nmaxmemory_policy:noeviction\r\nmem_not_counted_for_evict:0\r\nloading:0\r\nslave_expires_tracked_keys:0\r\nrole:master\r\nmaster_failover_state:no-failover\r\nmaster_replid:4913e350e263a352d7c978c4358dab7e1b81e9fd\r\nmaster_replid2:0000000000000000000000000000000000000000\r\nmaster_repl_offset:0\r\ncluster_enabled:1\r\ncluster_state:fail\r\ncluster_slots_assigned:0\r\ncluster_slots_ok:0\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:1\r\ncluster_size:0\r\ncluster_current_epoch:0\r\ncluster_my_epoch:0\r\ntotal_cluster_links_buffer_limit_exceeded:0\r\n958ef2fc70ec3efb6e60504a2e6da3ab974af28b :6379@16379 myself,master - 0 0 0 connected\n"
