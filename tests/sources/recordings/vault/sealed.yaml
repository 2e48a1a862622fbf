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
    ready: false
  vault-1:
    ip: 10.244.3.27
    ready: true
  vault-2:
    ip: 10.244.3.28
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    sealed:
    - vault-0
  gaps: []
replies:
  vault-0:
    health:
    - text: |
        {"initialized":true,"sealed":true,"standby":true,"performance_standby":false,"replication_performance_mode":"unknown","replication_dr_mode":"unknown","server_time_utc":1798311900,"version":"2.0.1","enterprise":false,"echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 503
    leader:
    - text: |
        {"errors":["Vault is sealed"]}
      status: 503
  vault-1:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311900,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-03435d4b","cluster_id":"3c7e2fa8-cc29-f521-656a-cf90bd3636ef","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":false,"last_request_forwarding_heartbeat_ms":10315}
      status: 474
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.26:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":120,"raft_applied_index":120}
      status: 200
  vault-2:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311900,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-03435d4b","cluster_id":"3c7e2fa8-cc29-f521-656a-cf90bd3636ef","echo_duration_ms":12,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":8320}
      status: 429
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.26:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":120,"raft_applied_index":120}
      status: 200
