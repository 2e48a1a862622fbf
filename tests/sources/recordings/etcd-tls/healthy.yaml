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
  leaders:
  - etcd-1
  writable: true
  can_lose: 1
  problems: {}
  gaps: []
  in_sync:
  - etcd-0
  - etcd-1
  - etcd-2
replies:
  etcd-0:
    list:
    - text: |
        {"header":{"cluster_id":13123926920093357402,"member_id":17594601731790430120,"raft_term":2},"members":[{"ID":4672857512278867430,"name":"etcd-1","peerURLs":["https://etcd-1.peers:2380"],"clientURLs":["https://etcd-1.peers:2379"]},{"ID":17594601731790430120,"name":"etcd-0","peerURLs":["https://etcd-0.peers:2380"],"clientURLs":["https://etcd-0.peers:2379"]},{"ID":17829135000352057952,"name":"etcd-2","peerURLs":["https://etcd-2.peers:2380"],"clientURLs":["https://etcd-2.peers:2379"]}]}
    - text: |
        {"header":{"cluster_id":13123926920093357402,"member_id":17594601731790430120,"raft_term":2},"members":[{"ID":4672857512278867430,"name":"etcd-1","peerURLs":["https://etcd-1.peers:2380"],"clientURLs":["https://etcd-1.peers:2379"]},{"ID":17594601731790430120,"name":"etcd-0","peerURLs":["https://etcd-0.peers:2380"],"clientURLs":["https://etcd-0.peers:2379"]},{"ID":17829135000352057952,"name":"etcd-2","peerURLs":["https://etcd-2.peers:2380"],"clientURLs":["https://etcd-2.peers:2379"]}]}
    own:
    - text: |
        [{"Endpoint":"https://10.244.2.170:2379","Status":{"header":{"cluster_id":13123926920093357402,"member_id":17594601731790430120,"revision":1,"raft_term":2},"version":"3.5.16","dbSize":20480,"leader":4672857512278867430,"raftIndex":7,"raftTerm":2,"raftAppliedIndex":7,"dbSizeInUse":16384}}]
    - text: |
        [{"Endpoint":"https://10.244.2.170:2379","Status":{"header":{"cluster_id":13123926920093357402,"member_id":17594601731790430120,"revision":1,"raft_term":2},"version":"3.5.16","dbSize":20480,"leader":4672857512278867430,"raftIndex":8,"raftTerm":2,"raftAppliedIndex":8,"dbSizeInUse":16384}}]
  etcd-1:
    list:
    - text: |
        {"header":{"cluster_id":13123926920093357402,"member_id":4672857512278867430,"raft_term":2},"members":[{"ID":4672857512278867430,"name":"etcd-1","peerURLs":["https://etcd-1.peers:2380"],"clientURLs":["https://etcd-1.peers:2379"]},{"ID":17594601731790430120,"name":"etcd-0","peerURLs":["https://etcd-0.peers:2380"],"clientURLs":["https://etcd-0.peers:2379"]},{"ID":17829135000352057952,"name":"etcd-2","peerURLs":["https://etcd-2.peers:2380"],"clientURLs":["https://etcd-2.peers:2379"]}]}
    - text: |
        {"header":{"cluster_id":13123926920093357402,"member_id":4672857512278867430,"raft_term":2},"members":[{"ID":4672857512278867430,"name":"etcd-1","peerURLs":["https://etcd-1.peers:2380"],"clientURLs":["https://etcd-1.peers:2379"]},{"ID":17594601731790430120,"name":"etcd-0","peerURLs":["https://etcd-0.peers:2380"],"clientURLs":["https://etcd-0.peers:2379"]},{"ID":17829135000352057952,"name":"etcd-2","peerURLs":["https://etcd-2.peers:2380"],"clientURLs":["https://etcd-2.peers:2379"]}]}
    own:
    - text: |
        [{"Endpoint":"https://10.244.3.184:2379","Status":{"header":{"cluster_id":13123926920093357402,"member_id":4672857512278867430,"revision":1,"raft_term":2},"version":"3.5.16","dbSize":20480,"leader":4672857512278867430,"raftIndex":8,"raftTerm":2,"raftAppliedIndex":8,"dbSizeInUse":16384}}]
    - text: |
        [{"Endpoint":"https://10.244.3.184:2379","Status":{"header":{"cluster_id":13123926920093357402,"member_id":4672857512278867430,"revision":1,"raft_term":2},"version":"3.5.16","dbSize":20480,"leader":4672857512278867430,"raftIndex":8,"raftTerm":2,"raftAppliedIndex":8,"dbSizeInUse":16384}}]
  etcd-2:
    list:
    - text: |
        {"header":{"cluster_id":13123926920093357402,"member_id":17829135000352057952,"raft_term":2},"members":[{"ID":4672857512278867430,"name":"etcd-1","peerURLs":["https://etcd-1.peers:2380"],"clientURLs":["https://etcd-1.peers:2379"]},{"ID":17594601731790430120,"name":"etcd-0","peerURLs":["https://etcd-0.peers:2380"],"clientURLs":["https://etcd-0.peers:2379"]},{"ID":17829135000352057952,"name":"etcd-2","peerURLs":["https://etcd-2.peers:2380"],"clientURLs":["https://etcd-2.peers:2379"]}]}
    - text: |
        {"header":{"cluster_id":13123926920093357402,"member_id":17829135000352057952,"raft_term":2},"members":[{"ID":4672857512278867430,"name":"etcd-1","peerURLs":["https://etcd-1.peers:2380"],"clientURLs":["https://etcd-1.peers:2379"]},{"ID":17594601731790430120,"name":"etcd-0","peerURLs":["https://etcd-0.peers:2380"],"clientURLs":["https://etcd-0.peers:2379"]},{"ID":17829135000352057952,"name":"etcd-2","peerURLs":["https://etcd-2.peers:2380"],"clientURLs":["https://etcd-2.peers:2379"]}]}
    own:
    - text: |
        [{"Endpoint":"https://10.244.1.130:2379","Status":{"header":{"cluster_id":13123926920093357402,"member_id":17829135000352057952,"revision":1,"raft_term":2},"version":"3.5.16","dbSize":20480,"leader":4672857512278867430,"raftIndex":8,"raftTerm":2,"raftAppliedIndex":8,"dbSizeInUse":16384}}]
    - text: |
        [{"Endpoint":"https://10.244.1.130:2379","Status":{"header":{"cluster_id":13123926920093357402,"member_id":17829135000352057952,"revision":1,"raft_term":2},"version":"3.5.16","dbSize":20480,"leader":4672857512278867430,"raftIndex":8,"raftTerm":2,"raftAppliedIndex":8,"dbSizeInUse":16384}}]
