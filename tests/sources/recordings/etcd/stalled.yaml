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
    ready: false
  etcd-1:
    ip: 10.244.1.30
    ready: true
  etcd-2:
    ip: 10.244.3.47
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    replica-stalled:
    - etcd-2
  lagging:
  - etcd-2
replies:
  etcd-0:
    list:
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":2765439707476096085,"revision":2,"raft_term":2},"version":"3.4.23","dbSize":28672,"leader":2765439707476096085,"raftIndex":11,"raftTerm":2,"raftAppliedIndex":11,"dbSizeInUse":24576}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":2765439707476096085,"revision":2,"raft_term":2},"version":"3.4.23","dbSize":28672,"leader":2765439707476096085,"raftIndex":11,"raftTerm":2,"raftAppliedIndex":11,"dbSizeInUse":24576}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":2765439707476096085,"revision":2,"raft_term":2},"version":"3.4.23","dbSize":28672,"leader":2765439707476096085,"raftIndex":14,"raftTerm":2,"raftAppliedIndex":14,"dbSizeInUse":24576}}]
  etcd-1:
    list:
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":3244254935993515284,"revision":2,"raft_term":2},"version":"3.4.23","dbSize":28672,"leader":2765439707476096085,"raftIndex":11,"raftTerm":2,"raftAppliedIndex":11,"dbSizeInUse":24576}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":3244254935993515284,"revision":2,"raft_term":2},"version":"3.4.23","dbSize":28672,"leader":2765439707476096085,"raftIndex":11,"raftTerm":2,"raftAppliedIndex":11,"dbSizeInUse":24576}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":3244254935993515284,"revision":2,"raft_term":2},"version":"3.4.23","dbSize":28672,"leader":2765439707476096085,"raftIndex":14,"raftTerm":2,"raftAppliedIndex":14,"dbSizeInUse":24576}}]
  etcd-2:
    list:
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":6345609774461824910,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":2765439707476096085,"raftIndex":10,"raftTerm":2,"raftAppliedIndex":10,"dbSizeInUse":16384}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":6345609774461824910,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":2765439707476096085,"raftIndex":10,"raftTerm":2,"raftAppliedIndex":10,"dbSizeInUse":16384}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":6345609774461824910,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":2765439707476096085,"raftIndex":10,"raftTerm":2,"raftAppliedIndex":10,"dbSizeInUse":16384}}]
