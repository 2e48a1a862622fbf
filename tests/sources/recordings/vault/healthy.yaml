manifest: vault.yaml
images:
- hashicorp/vault:2.0.1
namespace: vault-bcf291
application: vault
replicas:
  vault: 3
pods:
  vault-0:
    ip: 10.244.3.26
    ready: true
  vault-1:
    ip: 10.244.3.27
    ready: true
  vault-2:
    ip: 10.244.3.28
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
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311875,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-03435d4b","cluster_id":"3c7e2fa8-cc29-f521-656a-cf90bd3636ef","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 200
    - text: |
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311875,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-03435d4b","cluster_id":"3c7e2fa8-cc29-f521-656a-cf90bd3636ef","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 200
    leader:
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:04:14.417442806Z","leader_address":"http://10.244.3.26:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":47,"raft_applied_index":46}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:04:14.417442806Z","leader_address":"http://10.244.3.26:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":53,"raft_applied_index":52}
      status: 200
  vault-1:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311875,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-03435d4b","cluster_id":"3c7e2fa8-cc29-f521-656a-cf90bd3636ef","echo_duration_ms":1,"clock_skew_ms":-1,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":4851}
      status: 429
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311875,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-03435d4b","cluster_id":"3c7e2fa8-cc29-f521-656a-cf90bd3636ef","echo_duration_ms":32,"clock_skew_ms":-31,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":298}
      status: 429
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.26:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":46,"raft_applied_index":45}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.26:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":53,"raft_applied_index":52}
      status: 200
  vault-2:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311875,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-03435d4b","cluster_id":"3c7e2fa8-cc29-f521-656a-cf90bd3636ef","echo_duration_ms":1,"clock_skew_ms":-1,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":2888}
      status: 429
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311875,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-03435d4b","cluster_id":"3c7e2fa8-cc29-f521-656a-cf90bd3636ef","echo_duration_ms":1,"clock_skew_ms":-1,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":3370}
      status: 429
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.26:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":47,"raft_applied_index":46}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.26:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":53,"raft_applied_index":52}
      status: 200
