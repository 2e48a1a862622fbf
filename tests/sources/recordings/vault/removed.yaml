manifest: vault.yaml
images:
- hashicorp/vault:2.0.1
namespace: vault-a10be5
application: vault
replicas:
  vault: 3
pods:
  vault-0:
    ip: 10.244.3.165
    ready: true
  vault-1:
    ip: 10.244.3.163
    ready: true
  vault-2:
    ip: 10.244.3.164
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    not-a-member:
    - vault-0
replies:
  vault-0:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798315004,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-ba351d19","cluster_id":"56f74764-74d2-1412-8f00-e04cf8146014","echo_duration_ms":67,"clock_skew_ms":-17,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":3681}
      status: 429
    - text: |
        {"initialized":true,"sealed":true,"standby":true,"performance_standby":false,"replication_performance_mode":"unknown","replication_dr_mode":"unknown","server_time_utc":1798315006,"version":"2.0.1","enterprise":false,"echo_duration_ms":67,"clock_skew_ms":-17,"replication_primary_canary_age_ms":0,"removed_from_cluster":true}
      status: 530
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.163:8200","leader_cluster_address":"https://vault-1.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":101,"raft_applied_index":100}
      status: 200
    - text: |
        {"errors":["Vault is sealed"]}
      status: 503
  vault-1:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798315005,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-ba351d19","cluster_id":"56f74764-74d2-1412-8f00-e04cf8146014","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 200
    - text: |
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798315006,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-ba351d19","cluster_id":"56f74764-74d2-1412-8f00-e04cf8146014","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 200
    leader:
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:56:15.465121078Z","leader_address":"http://10.244.3.163:8200","leader_cluster_address":"https://vault-1.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":101,"raft_applied_index":101}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:56:15.465121078Z","leader_address":"http://10.244.3.163:8200","leader_cluster_address":"https://vault-1.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":102,"raft_applied_index":102}
      status: 200
  vault-2:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798315005,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-ba351d19","cluster_id":"56f74764-74d2-1412-8f00-e04cf8146014","echo_duration_ms":59,"clock_skew_ms":-58,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":3280}
      status: 429
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798315006,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-ba351d19","cluster_id":"56f74764-74d2-1412-8f00-e04cf8146014","echo_duration_ms":59,"clock_skew_ms":-58,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":4375}
      status: 429
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.163:8200","leader_cluster_address":"https://vault-1.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":101,"raft_applied_index":101}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.163:8200","leader_cluster_address":"https://vault-1.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":102,"raft_applied_index":102}
      status: 200
