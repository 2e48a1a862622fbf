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
  software: vault
  writable: true
  can_lose: 1
  problems: {}
  gaps: []
  roles:
    vault-0: active
    vault-1: standby
    vault-2: standby
replies:
  vault-0:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798314865,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-ba351d19","cluster_id":"56f74764-74d2-1412-8f00-e04cf8146014","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 200
    - text: |
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798314865,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-ba351d19","cluster_id":"56f74764-74d2-1412-8f00-e04cf8146014","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 200
    leader:
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:53:53.666597955Z","leader_address":"http://10.244.3.165:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":48,"raft_applied_index":48}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:53:53.666597955Z","leader_address":"http://10.244.3.165:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":55,"raft_applied_index":55}
      status: 200
  vault-1:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798314865,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-ba351d19","cluster_id":"56f74764-74d2-1412-8f00-e04cf8146014","echo_duration_ms":3,"clock_skew_ms":-1,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":792}
      status: 429
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798314865,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-ba351d19","cluster_id":"56f74764-74d2-1412-8f00-e04cf8146014","echo_duration_ms":3,"clock_skew_ms":-1,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":1443}
      status: 429
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.165:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":48,"raft_applied_index":47}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.165:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":55,"raft_applied_index":54}
      status: 200
  vault-2:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798314864,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-ba351d19","cluster_id":"56f74764-74d2-1412-8f00-e04cf8146014","echo_duration_ms":14,"clock_skew_ms":-4,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":1081}
      status: 429
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798314865,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-ba351d19","cluster_id":"56f74764-74d2-1412-8f00-e04cf8146014","echo_duration_ms":14,"clock_skew_ms":-4,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":1805}
      status: 429
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.165:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":48,"raft_applied_index":47}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.165:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":55,"raft_applied_index":54}
      status: 200
