manifest: etcd-tls.yaml
images:
- missing.invalid/image:1
- quay.io/coreos/etcd:v3.5.16
namespace: etcd-tls-0e78a5
application: etcd
replicas:
  etcd: 3
pods:
  etcd-0:
    ip: 10.244.2.170
    ready: false
  etcd-1:
    ip: 10.244.3.184
    ready: true
  etcd-2:
    ip: 10.244.1.130
    ready: true
status:
  writable: false
  can_lose: 0
  problems:
    no-quorum:
    - etcd-2
    no-leader: []
    member-down:
    - etcd-0
    - etcd-1
replies:
  etcd-0:
    list:
    - outcome: not-running
      stderr: ErrImagePull
    own:
    - outcome: not-running
      stderr: ErrImagePull
  etcd-1:
    list:
    - outcome: not-running
      stderr: container not found ("etcd")
    own:
    - outcome: not-running
      stderr: container not found ("etcd")
  etcd-2:
    list:
    - stderr: |
        {"level":"warn","ts":"2026-12-26T19:57:08.242879Z","logger":"etcd-client","caller":"v3/retry_interceptor.go:63","msg":"retrying of unary invoker failed","target":"etcd-endpoints://0xc0003da000/10.244.1.130:2379","attempt":0,"error":"rpc error: code = DeadlineExceeded desc = context deadline exceeded"}
        Error: context deadline exceeded
    own:
    - text: |
        [{"Endpoint":"https://10.244.1.130:2379","Status":{"header":{"cluster_id":13123926920093357402,"member_id":17829135000352057952,"revision":1,"raft_term":5},"version":"3.5.16","dbSize":20480,"raftIndex":11,"raftTerm":5,"raftAppliedIndex":11,"errors":["etcdserver: no leader"],"dbSizeInUse":16384}}]
