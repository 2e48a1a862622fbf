manifest: vault-single.yaml
images:
- hashicorp/vault:2.0.1
namespace: vault-single-ab1596
application: vault
replicas:
  vault: 1
pods:
  vault-0:
    ip: 10.244.3.126
    ready: true
status:
  writable: false
  problems:
    sealed:
    - vault-0
replies:
  vault-0:
    health:
    - text: |
        {"initialized":true,"sealed":true,"standby":true,"performance_standby":false,"replication_performance_mode":"unknown","replication_dr_mode":"unknown","server_time_utc":1798314188,"version":"2.0.1","enterprise":false,"echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0}
      status: 503
    leader:
    - text: |
        {"ha_enabled":false,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"","leader_cluster_address":"","performance_standby":false,"performance_standby_last_remote_wal":0}
      status: 200
