manifest: etcd.yaml
images:
- quay.io/coreos/etcd:v3.4.23
namespace: etcd-e0ef6c
application: etcd
replicas:
  etcd: 3
pods:
  etcd-0:
    ip: 10.244.2.14
    ready: false
  etcd-1:
    ip: 10.244.3.10
    ready: false
  etcd-2:
    ip: 10.244.1.10
    ready: false
status:
  writable: true
  can_lose: 0
  problems:
    member-unresponsive:
    - etcd-2
replies:
  etcd-0:
    list:
    - text: |
        {"header":{"cluster_id":4642052303160352923,"member_id":2765439707476096085,"raft_term":2},"members":[{"ID":2765439707476096085,"name":"etcd-0","peerURLs":["http://etcd-0.etcd:2380"],"clientURLs":["http://etcd-0.etcd:2379"]},{"ID":3244254935993515284,"name":"etcd-1","peerURLs":["http://etcd-1.etcd:2380"],"clientURLs":["http://etcd-1.etcd:2379"]},{"ID":6345609774461824910,"name":"etcd-2","peerURLs":["http://etcd-2.etcd:2380"],"clientURLs":["http://etcd-2.etcd:2379"]}]}
    own:
    - text: |
        [{"Endpoint":"127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":2765439707476096085,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":6345609774461824910,"raftIndex":8,"raftTerm":2,"raftAppliedIndex":8,"dbSizeInUse":16384}}]
  etcd-1:
    list:
    - text: |
        {"header":{"cluster_id":4642052303160352923,"member_id":3244254935993515284,"raft_term":2},"members":[{"ID":2765439707476096085,"name":"etcd-0","peerURLs":["http://etcd-0.etcd:2380"],"clientURLs":["http://etcd-0.etcd:2379"]},{"ID":3244254935993515284,"name":"etcd-1","peerURLs":["http://etcd-1.etcd:2380"],"clientURLs":["http://etcd-1.etcd:2379"]},{"ID":6345609774461824910,"name":"etcd-2","peerURLs":["http://etcd-2.etcd:2380"],"clientURLs":["http://etcd-2.etcd:2379"]}]}
    own:
    - text: |
        [{"Endpoint":"127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":3244254935993515284,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":6345609774461824910,"raftIndex":8,"raftTerm":2,"raftAppliedIndex":8,"dbSizeInUse":16384}}]
  etcd-2:
    list:
    - stderr: |
        {"level":"warn","ts":"2026-12-26T18:52:32.788Z","caller":"clientv3/retry_interceptor.go:62","msg":"retrying of unary invoker failed","target":"endpoint://client-7e0bda39-13d4-4706-b36a-23b238bb90f0/127.0.0.1:2379","attempt":0,"error":"rpc error: code = DeadlineExceeded desc = context deadline exceeded"}
        Error: context deadline exceeded
    own:
    - text: |
        []
      stderr: |
        {"level":"warn","ts":"2026-12-26T18:52:32.844Z","caller":"clientv3/retry_interceptor.go:62","msg":"retrying of unary invoker failed","target":"passthrough:///127.0.0.1:2379","attempt":0,"error":"rpc error: code = DeadlineExceeded desc = context deadline exceeded"}
        Failed to get the status of endpoint 127.0.0.1:2379 (context deadline exceeded)
