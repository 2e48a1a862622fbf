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
    ready: false
status:
  leaders: []
  writable: null
  problems:
    no-quorum: []
    member-unresponsive:
    - vault-1
    - vault-2
  gaps: []
replies:
  vault-0:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798314990,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-ba351d19","cluster_id":"56f74764-74d2-1412-8f00-e04cf8146014","echo_duration_ms":2004,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":false,"last_request_forwarding_heartbeat_ms":14085}
      status: 474
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.163:8200","leader_cluster_address":"https://vault-1.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":100,"raft_applied_index":100}
      status: 200
  vault-1:
    health:
    - outcome: timeout
    leader:
    - outcome: timeout
  vault-2:
    health:
    - outcome: timeout
    leader:
    - outcome: timeout
