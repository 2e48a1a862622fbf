manifest: etcd.yaml
images:
- quay.io/coreos/etcd:v3.4.23
namespace: etcd-629f21
application: etcd
replicas:
  etcd: 3
pods:
  etcd-0:
    ip: 10.244.2.182
    ready: true
  etcd-1:
    ip: 10.244.1.142
    ready: true
  etcd-2:
    ip: 10.244.3.213
    ready: true
status:
  writable: true
  problems:
    split-brain:
    - etcd-1
    - etcd-2
    cluster-ids-differ:
    - etcd-0
    - etcd-1
    - etcd-2
replies:
  etcd-0:
    list:
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":12287526694017191672,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":12287526694017191672,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":12287526694017191672,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":2765439707476096085,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":3244254935993515284,"raftIndex":42,"raftTerm":2,"raftAppliedIndex":42,"dbSizeInUse":16384}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":2765439707476096085,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":3244254935993515284,"raftIndex":42,"raftTerm":2,"raftAppliedIndex":42,"dbSizeInUse":16384}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":2765439707476096085,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":3244254935993515284,"raftIndex":43,"raftTerm":2,"raftAppliedIndex":43,"dbSizeInUse":16384}}]
  etcd-1:
    list:
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":12287526694017191672,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":12287526694017191672,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":12287526694017191672,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":3244254935993515284,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":3244254935993515284,"raftIndex":42,"raftTerm":2,"raftAppliedIndex":42,"dbSizeInUse":16384}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":3244254935993515284,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":3244254935993515284,"raftIndex":42,"raftTerm":2,"raftAppliedIndex":42,"dbSizeInUse":16384}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":3244254935993515284,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":3244254935993515284,"raftIndex":43,"raftTerm":2,"raftAppliedIndex":43,"dbSizeInUse":16384}}]
  etcd-2:
    list:
    - text: |
        [{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    - text: |
        [{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    - text: |
        [{"id":6345609774461824910,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":16212420044238013244,"member_id":6345609774461824910,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":6345609774461824910,"raftIndex":5,"raftTerm":2,"raftAppliedIndex":5,"dbSizeInUse":16384}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":16212420044238013244,"member_id":6345609774461824910,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":6345609774461824910,"raftIndex":5,"raftTerm":2,"raftAppliedIndex":5,"dbSizeInUse":16384}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":16212420044238013244,"member_id":6345609774461824910,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":6345609774461824910,"raftIndex":5,"raftTerm":2,"raftAppliedIndex":5,"dbSizeInUse":16384}}]
