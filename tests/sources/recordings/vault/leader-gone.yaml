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
  writable: true
  can_lose: 0
  problems:
    member-down:
    - vault-0
replies:
  vault-0:
    health:
    - outcome: not-running
      stderr: container not found ("vault")
    leader:
    - outcome: not-running
      stderr: container not found ("vault")
  vault-1:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311894,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-03435d4b","cluster_id":"3c7e2fa8-cc29-f521-656a-cf90bd3636ef","echo_duration_ms":24,"clock_skew_ms":-5,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":3889}
      status: 429
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.26:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":120,"raft_applied_index":120}
      status: 200
  vault-2:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311894,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-03435d4b","cluster_id":"3c7e2fa8-cc29-f521-656a-cf90bd3636ef","echo_duration_ms":4,"clock_skew_ms":-3,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":1913}
      status: 429
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.26:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":120,"raft_applied_index":120}
      status: 200
