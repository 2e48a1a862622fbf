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
    ip: 10.244.3.212
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    member-missing: []
replies:
  etcd-0:
    list:
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":12287526694017191672,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]},{"id":17779367943326495461,"peerURLs":["http://etcd-3.etcd:2380"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":2765439707476096085,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":3244254935993515284,"raftIndex":39,"raftTerm":2,"raftAppliedIndex":39,"dbSizeInUse":16384}}]
  etcd-1:
    list:
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":12287526694017191672,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]},{"id":17779367943326495461,"peerURLs":["http://etcd-3.etcd:2380"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":3244254935993515284,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":20480,"leader":3244254935993515284,"raftIndex":39,"raftTerm":2,"raftAppliedIndex":39,"dbSizeInUse":16384}}]
  etcd-2:
    list:
    - text: |
        [{"id":2765439707476096085,"peerURLs":["http://etcd-0.etcd:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.etcd:2379"]},{"id":3244254935993515284,"peerURLs":["http://etcd-1.etcd:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.etcd:2379"]},{"id":12287526694017191672,"peerURLs":["http://etcd-2.etcd:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.etcd:2379"]},{"id":17779367943326495461,"peerURLs":["http://etcd-3.etcd:2380"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":4642052303160352923,"member_id":12287526694017191672,"revision":1,"raft_term":2},"version":"3.4.23","dbSize":24576,"leader":3244254935993515284,"raftIndex":39,"raftTerm":2,"raftAppliedIndex":39,"dbSizeInUse":16384}}]
