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
  leaders: []
  writable: null
  problems:
    no-quorum: []
    member-unresponsive:
    - vault-0
    - vault-2
  gaps: []
replies:
  vault-0:
    health:
    - outcome: timeout
    leader:
    - outcome: timeout
  vault-1:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"unknown","replication_dr_mode":"unknown","server_time_utc":1798314963,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-ba351d19","cluster_id":"56f74764-74d2-1412-8f00-e04cf8146014","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 429
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"","leader_cluster_address":"","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":95,"raft_applied_index":95}
      status: 200
  vault-2:
    health:
    - outcome: timeout
    leader:
    - outcome: timeout
