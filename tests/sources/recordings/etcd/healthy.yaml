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
  leaders:
  - etcd-2
  writable: true
  can_lose: 1
  problems: {}
replies:
  etcd-0:
    list:
    - text: |
        {"header":{"cluster_id":4642052303160352923,"member_id":2765439707476096085,"raft_term":2},"members":[{"ID":2765439707476096085,"name":"etcd-0","peerURLs":["http://etcd-0.etcd:2380"],"clientURLs":["http://etcd-0.etcd:2379"]},{"ID":3244254935993515284,"name":"etcd-1","peerURLs":["http://etcd-1.etcd:2380"],"clientURLs":["http://etcd-1.etcd:2379"]},{"ID":6345609774461824910,"name":"etcd-2","peerURLs":["http://etcd-2.etcd:2380"],"clientURLs":["http://etcd-2.etcd:2379"]}]}
    own:
    - text: |
        [{"Endpoint":"127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":2765439707476096085,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":6345609774461824910,"raftIndex":7,"raftTerm":2,"raftAppliedIndex":7,"dbSizeInUse":16384}}]
  etcd-1:
    list:
    - text: |
        {"header":{"cluster_id":4642052303160352923,"member_id":3244254935993515284,"raft_term":2},"members":[{"ID":2765439707476096085,"name":"etcd-0","peerURLs":["http://etcd-0.etcd:2380"],"clientURLs":["http://etcd-0.etcd:2379"]},{"ID":3244254935993515284,"name":"etcd-1","peerURLs":["http://etcd-1.etcd:2380"],"clientURLs":["http://etcd-1.etcd:2379"]},{"ID":6345609774461824910,"name":"etcd-2","peerURLs":["http://etcd-2.etcd:2380"],"clientURLs":["http://etcd-2.etcd:2379"]}]}
    own:
    - text: |
        [{"Endpoint":"127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":3244254935993515284,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":6345609774461824910,"raftIndex":7,"raftTerm":2,"raftAppliedIndex":7,"dbSizeInUse":16384}}]
  etcd-2:
    list:
    - text: |
        {"header":{"cluster_id":4642052303160352923,"member_id":6345609774461824910,"raft_term":2},"members":[{"ID":2765439707476096085,"name":"etcd-0","peerURLs":["http://etcd-0.etcd:2380"],"clientURLs":["http://etcd-0.etcd:2379"]},{"ID":3244254935993515284,"name":"etcd-1","peerURLs":["http://etcd-1.etcd:2380"],"clientURLs":["http://etcd-1.etcd:2379"]},{"ID":6345609774461824910,"name":"etcd-2","peerURLs":["http://etcd-2.etcd:2380"],"clientURLs":["http://etcd-2.etcd:2379"]}]}
    own:
    - text: |
        [{"Endpoint":"127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":6345609774461824910,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":6345609774461824910,"raftIndex":7,"raftTerm":2,"raftAppliedIndex":7,"dbSizeInUse":16384}}]
