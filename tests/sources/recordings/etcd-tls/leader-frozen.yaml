manifest: etcd-tls.yaml
images:
- quay.io/coreos/etcd:v3.5.16
namespace: etcd-tls-0e78a5
application: etcd
replicas:
  etcd: 3
pods:
  etcd-0:
    ip: 10.244.2.170
    ready: true
  etcd-1:
    ip: 10.244.3.184
    ready: true
  etcd-2:
    ip: 10.244.1.130
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    member-unresponsive:
    - etcd-1
  gaps: []
replies:
  etcd-0:
    list:
    - text: |
        {"header":{"cluster_id":13123926920093357402,"member_id":17594601731790430120,"raft_term":3},"members":[{"ID":4672857512278867430,"name":"etcd-1","peerURLs":["https://etcd-1.peers:2380"],"clientURLs":["https://etcd-1.peers:2379"]},{"ID":17594601731790430120,"name":"etcd-0","peerURLs":["https://etcd-0.peers:2380"],"clientURLs":["https://etcd-0.peers:2379"]},{"ID":17829135000352057952,"name":"etcd-2","peerURLs":["https://etcd-2.peers:2380"],"clientURLs":["https://etcd-2.peers:2379"]}]}
      stderr: |
        {"level":"warn","ts":"2026-12-26T19:56:37.240856Z","logger":"etcd-client","caller":"v3/retry_interceptor.go:63","msg":"retrying of unary invoker failed","target":"etcd-endpoints://0xc000362d20/10.244.2.170:2379","attempt":0,"error":"rpc error: code = Unavailable desc = etcdserver: leader changed"}
    own:
    - text: |
        [{"Endpoint":"https://10.244.2.170:2379","Status":{"header":{"cluster_id":13123926920093357402,"member_id":17594601731790430120,"revision":1,"raft_term":2},"version":"3.5.16","dbSize":20480,"leader":4672857512278867430,"raftIndex":8,"raftTerm":2,"raftAppliedIndex":8,"dbSizeInUse":16384}}]
  etcd-1:
    list:
    - stderr: |
        {"level":"warn","ts":"2026-12-26T19:56:40.917325Z","logger":"etcd-client","caller":"v3/retry_interceptor.go:63","msg":"retrying of unary invoker failed","target":"etcd-endpoints://0xc0002f21e0/10.244.3.184:2379","attempt":0,"error":"rpc error: code = DeadlineExceeded desc = received context error while waiting for new LB policy update: context deadline exceeded"}
        Error: context deadline exceeded
    own:
    - text: |
        []
      stderr: |
        {"level":"warn","ts":"2026-12-26T19:56:40.879387Z","logger":"etcd-client","caller":"v3/retry_interceptor.go:63","msg":"retrying of unary invoker failed","target":"etcd-endpoints://0xc00021a5a0/10.244.3.184:2379","attempt":0,"error":"rpc error: code = DeadlineExceeded desc = received context error while waiting for new LB policy update: context deadline exceeded"}
        Failed to get the status of endpoint https://10.244.3.184:2379 (context deadline exceeded)
  etcd-2:
    list:
    - text: |
        {"header":{"cluster_id":13123926920093357402,"member_id":17829135000352057952,"raft_term":3},"members":[{"ID":4672857512278867430,"name":"etcd-1","peerURLs":["https://etcd-1.peers:2380"],"clientURLs":["https://etcd-1.peers:2379"]},{"ID":17594601731790430120,"name":"etcd-0","peerURLs":["https://etcd-0.peers:2380"],"clientURLs":["https://etcd-0.peers:2379"]},{"ID":17829135000352057952,"name":"etcd-2","peerURLs":["https://etcd-2.peers:2380"],"clientURLs":["https://etcd-2.peers:2379"]}]}
      stderr: |
        {"level":"warn","ts":"2026-12-26T19:56:37.242647Z","logger":"etcd-client","caller":"v3/retry_interceptor.go:63","msg":"retrying of unary invoker failed","target":"etcd-endpoints://0xc000374b40/10.244.1.130:2379","attempt":0,"error":"rpc error: code = Unavailable desc = etcdserver: leader changed"}
    own:
    - text: |
        [{"Endpoint":"https://10.244.1.130:2379","Status":{"header":{"cluster_id":13123926920093357402,"member_id":17829135000352057952,"revision":1,"raft_term":2},"version":"3.5.16","dbSize":20480,"leader":4672857512278867430,"raftIndex":8,"raftTerm":2,"raftAppliedIndex":8,"dbSizeInUse":16384}}]
