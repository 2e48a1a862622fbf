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
    ready: false
  vault-1:
    ip: 10.244.3.163
    ready: false
  vault-2:
    ip: 10.244.3.164
    ready: false
status:
  writable: false
  problems:
    no-leader: []
    not-initialized:
    - vault-0
    - vault-1
    - vault-2
replies:
  vault-0:
    health:
    - text: |
        {"initialized":false,"sealed":true,"standby":true,"performance_standby":false,"replication_performance_mode":"unknown","replication_dr_mode":"unknown","server_time_utc":1798314811,"version":"2.0.1","enterprise":false,"echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 501
    leader:
    - text: |
        {"errors":["Vault is sealed"]}
      status: 503
  vault-1:
    health:
    - text: |+
        {"initialized":false,"sealed":true,"standby":true,"performance_standby":false,"replication_performance_mode":"unknown","replication_dr_mode":"unknown","server_time_utc":1798314815,"version":"2.0.1","enterprise":false,"echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}

    leader:
    - stderr: |
        Error reading: sys/leader: Error making API request.

        URL: GET http://127.0.0.1:8200/v1/sys/leader
        Code: 503. Errors:

        * Vault is sealed
  vault-2:
    health:
    - text: |
        {"initialized":false,"sealed":true,"standby":true,"performance_standby":false,"replication_performance_mode":"unknown","replication_dr_mode":"unknown","server_time_utc":1798314811,"version":"2.0.1","enterprise":false,"echo_duration_ms":0,"clock_skew_ms":0,"replication_primary_canary_age_ms":0,"removed_from_cluster":false}
      status: 501
    leader:
    - text: |
        {"errors":["Vault is sealed"]}
      status: 503
