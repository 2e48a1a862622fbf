manifest: vault-etcd.yaml
images:
- hashicorp/vault:2.0.1
namespace: vault-etcd-6cb882
application: vault
replicas:
  etcd: 1
  vault: 2
pods:
  vault-0:
    ip: 10.244.3.38
    ready: true
  vault-1:
    ip: 10.244.3.37
    ready: true
status:
  leaders:
  - vault-1
  writable: true
  can_lose: 0
  problems:
    member-unresponsive:
    - vault-0
replies:
  vault-0:
    health:
    - outcome: timeout
    leader:
    - outcome: timeout
  vault-1:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798312097,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-f4aa852a","cluster_id":"db119a39-c5c2-27d5-67a1-f23cca5517a9","echo_duration_ms":2001,"clock_skew_ms":0,"replication_primary_canary_age_ms":0}
      status: 200
    leader:
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:08:15.855604955Z","leader_address":"http://10.244.3.37:8200","leader_cluster_address":"https://10.244.3.37:8201","performance_standby":false,"performance_standby_last_remote_wal":0}
      status: 200
