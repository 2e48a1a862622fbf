manifest: etcd.yaml
images:
- quay.io/coreos/etcd:v3.4.23
namespace: etcd-632a27
application: etcd
replicas:
  etcd: 3
pods:
  etcd-0:
    ip: 10.244.2.37
    ready: true
  etcd-1:
    ip: 10.244.1.30
    ready: true
  etcd-2:
    ip: 10.244.3.47
    ready: true
status:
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
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":2765439707476096085,"revision":1219,"raft_term":6},"version":"3.4.23","dbSize":151552,"leader":2765439707476096085,"raftIndex":1341,"raftTerm":6,"raftAppliedIndex":1341,"dbSizeInUse":131072}}]
  etcd-1:
    list:
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":3244254935993515284,"revision":1219,"raft_term":6},"version":"3.4.23","dbSize":163840,"leader":2765439707476096085,"raftIndex":1341,"raftTerm":6,"raftAppliedIndex":1341,"dbSizeInUse":131072}}]
  etcd-2:
    list:
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":6345609774461824910,"revision":1219,"raft_term":6},"version":"3.4.23","dbSize":151552,"leader":2765439707476096085,"raftIndex":1341,"raftTerm":6,"raftAppliedIndex":1341,"dbSizeInUse":131072}}]
