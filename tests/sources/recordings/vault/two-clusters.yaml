manifest: vault.yaml
images:
- hashicorp/vault:2.0.1
namespace: vault-15021f
application: vault
replicas:
  vault: 3
pods:
  vault-0:
    ip: 10.244.3.31
    ready: true
  vault-1:
    ip: 10.244.3.30
    ready: true
  vault-2:
    ip: 10.244.3.32
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    split-brain:
    - vault-0
    - vault-2
    cluster-ids-differ:
    - vault-0
    - vault-1
    - vault-2
replies:
  vault-0:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311963,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-6262b047","cluster_id":"177892dd-3581-d997-4453-8fc7705c37c2","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 200
    - text: |
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311965,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-6262b047","cluster_id":"177892dd-3581-d997-4453-8fc7705c37c2","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 200
    - text: |
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311969,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-6262b047","cluster_id":"177892dd-3581-d997-4453-8fc7705c37c2","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 200
    leader:
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:05:26.071768278Z","leader_address":"http://10.244.3.31:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":41,"raft_applied_index":41}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:05:26.071768278Z","leader_address":"http://10.244.3.31:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":41,"raft_applied_index":41}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:05:26.071768278Z","leader_address":"http://10.244.3.31:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":41,"raft_applied_index":41}
      status: 200
  vault-1:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311963,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-6262b047","cluster_id":"177892dd-3581-d997-4453-8fc7705c37c2","echo_duration_ms":69,"clock_skew_ms":-50,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":899}
      status: 429
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311965,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-6262b047","cluster_id":"177892dd-3581-d997-4453-8fc7705c37c2","echo_duration_ms":69,"clock_skew_ms":-50,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":2500}
      status: 429
    - text: |
        {"initialized":true,"sealed":false,"standby":true,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311969,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-6262b047","cluster_id":"177892dd-3581-d997-4453-8fc7705c37c2","echo_duration_ms":291,"clock_skew_ms":-118,"replication_primary_canary_age_ms":0,"removed_from_cluster":false,"ha_connection_healthy":true,"last_request_forwarding_heartbeat_ms":1821}
      status: 429
    leader:
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.31:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":41,"raft_applied_index":41}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.31:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":41,"raft_applied_index":41}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":false,"active_time":"0001-01-01T00:00:00Z","leader_address":"http://10.244.3.31:8200","leader_cluster_address":"https://vault-0.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":41,"raft_applied_index":41}
      status: 200
  vault-2:
    health:
    - text: |
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311964,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-e647a572","cluster_id":"ed1a778a-ead6-889d-02de-d68927408262","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 200
    - text: |
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311965,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-e647a572","cluster_id":"ed1a778a-ead6-889d-02de-d68927408262","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 200
    - text: |
        {"initialized":true,"sealed":false,"standby":false,"performance_standby":false,"replication_performance_mode":"disabled","replication_dr_mode":"disabled","server_time_utc":1798311969,"version":"2.0.1","enterprise":false,"cluster_name":"vault-cluster-e647a572","cluster_id":"ed1a778a-ead6-889d-02de-d68927408262","echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 200
    leader:
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:06:00.993319845Z","leader_address":"http://10.244.3.32:8200","leader_cluster_address":"https://vault-2.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":38,"raft_applied_index":38}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:06:00.993319845Z","leader_address":"http://10.244.3.32:8200","leader_cluster_address":"https://vault-2.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":38,"raft_applied_index":38}
      status: 200
    - text: |
        {"ha_enabled":true,"is_self":true,"active_time":"2026-12-26T19:06:00.993319845Z","leader_address":"http://10.244.3.32:8200","leader_cluster_address":"https://vault-2.vault-internal:8201","performance_standby":false,"performance_standby_last_remote_wal":0,"raft_committed_index":38,"raft_applied_index":38}
      status: 200
