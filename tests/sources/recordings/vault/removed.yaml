manifest: vault.yaml
images:
- hashicorp/vault:2.0.1
namespace: vault-dce288
application: vault
replicas:
  vault: 3
pods:
  vault-0:
    ip: 10.244.3.117
    ready: true
  vault-1:
    ip: 10.244.3.118
    ready: true
  vault-2:
    ip: 10.244.3.119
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
        {"initialized":true,"sealed":true,"standby":true,"performance_standby":false,"replication_performance_mode":"unknown","replication_dr_mode":"unknown","server_time_utc":1798314159,"version":"2.0.1","enterprise":false,"echo_duration_ms":1007,"clock_skew_ms":-9,"replication_primary_canary_age_ms":0,"removed_from_cluster":true}
      status: 530
    leader:
    - text: |
        {"errors":["Vault is sealed"]}
      status: 503
  vault-1:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798314159,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-f5813653","cluster_id":"47cedd23-bae8-8e42-c5eb-74f03f287ef7","echo_duration_ms":49,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 200
    leader:
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:42:32.225409478Z","leader_address":"http://10.244.3.118:8200","leader_cluster_address":"https://vault-1.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":94,"raft_applied_index":94}
      status: 200
  vault-2:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798314159,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-f5813653","cluster_id":"47cedd23-bae8-8e42-c5eb-74f03f287ef7","echo_duration_ms":6,"clock_skew_ms":-5,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":856}
      status: 429
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.118:8200","leader_cluster_address":"https://vault-1.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":94,"raft_applied_index":94}
      status: 200
