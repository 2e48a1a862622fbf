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
  leaders: []
  writable: null
  problems:
    member-unresponsive:
    - vault-0
    - vault-1
replies:
  vault-0:
    health:
    - outcome: timeout
    leader:
    - outcome: timeout
  vault-1:
    health:
    - outcome: timeout
    leader:
    - outcome: timeout
