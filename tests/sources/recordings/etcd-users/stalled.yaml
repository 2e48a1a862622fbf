manifest: etcd-users.yaml
images:
- lab.local/etcd:3.5.30
namespace: etcd-users-f8dda7
application: etcd
replicas:
  etcd: 3
pods:
  etcd-0:
    ip: 10.244.2.157
    ready: true
  etcd-1:
    ip: 10.244.3.161
    ready: true
  etcd-2:
    ip: 10.244.1.117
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
    health:
    - text: '{"health":"true","reason":""}'
      status: 200
    - text: '{"health":"true","reason":""}'
      status: 200
    - text: '{"health":"true","reason":""}'
      status: 200
    list:
    - text: |
        [{"id":241177982890757123,"peerURLs":["http://etcd-2.peers:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.peers:2379"]},{"id":5220811071629142775,"peerURLs":["http://etcd-1.peers:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.peers:2379"]},{"id":8001592229008436398,"peerURLs":["http://etcd-0.peers:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.peers:2379"]}]
      status: 200
    - text: |
        [{"id":241177982890757123,"peerURLs":["http://etcd-2.peers:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.peers:2379"]},{"id":5220811071629142775,"peerURLs":["http://etcd-1.peers:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.peers:2379"]},{"id":8001592229008436398,"peerURLs":["http://etcd-0.peers:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.peers:2379"]}]
      status: 200
    - text: |
        [{"id":241177982890757123,"peerURLs":["http://etcd-2.peers:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.peers:2379"]},{"id":5220811071629142775,"peerURLs":["http://etcd-1.peers:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.peers:2379"]},{"id":8001592229008436398,"peerURLs":["http://etcd-0.peers:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.peers:2379"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":7601668083920990112,"member_id":8001592229008436398,"revision":2,"raft_term":2},"version":"3.5.30","dbSize":24576,"leader":8001592229008436398,"raftIndex":24,"raftTerm":2,"raftAppliedIndex":24,"dbSizeInUse":24576}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":7601668083920990112,"member_id":8001592229008436398,"revision":2,"raft_term":2},"version":"3.5.30","dbSize":24576,"leader":8001592229008436398,"raftIndex":24,"raftTerm":2,"raftAppliedIndex":24,"dbSizeInUse":24576}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":7601668083920990112,"member_id":8001592229008436398,"revision":2,"raft_term":2},"version":"3.5.30","dbSize":24576,"leader":8001592229008436398,"raftIndex":24,"raftTerm":2,"raftAppliedIndex":24,"dbSizeInUse":24576}}]
  etcd-1:
    health:
    - text: '{"health":"true","reason":""}'
      status: 200
    - text: '{"health":"true","reason":""}'
      status: 200
    - text: '{"health":"true","reason":""}'
      status: 200
    list:
    - text: |
        [{"id":241177982890757123,"peerURLs":["http://etcd-2.peers:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.peers:2379"]},{"id":5220811071629142775,"peerURLs":["http://etcd-1.peers:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.peers:2379"]},{"id":8001592229008436398,"peerURLs":["http://etcd-0.peers:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.peers:2379"]}]
      status: 200
    - text: |
        [{"id":241177982890757123,"peerURLs":["http://etcd-2.peers:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.peers:2379"]},{"id":5220811071629142775,"peerURLs":["http://etcd-1.peers:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.peers:2379"]},{"id":8001592229008436398,"peerURLs":["http://etcd-0.peers:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.peers:2379"]}]
      status: 200
    - text: |
        [{"id":241177982890757123,"peerURLs":["http://etcd-2.peers:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.peers:2379"]},{"id":5220811071629142775,"peerURLs":["http://etcd-1.peers:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.peers:2379"]},{"id":8001592229008436398,"peerURLs":["http://etcd-0.peers:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.peers:2379"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":7601668083920990112,"member_id":5220811071629142775,"revision":2,"raft_term":2},"version":"3.5.30","dbSize":24576,"leader":8001592229008436398,"raftIndex":24,"raftTerm":2,"raftAppliedIndex":24,"dbSizeInUse":24576}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":7601668083920990112,"member_id":5220811071629142775,"revision":2,"raft_term":2},"version":"3.5.30","dbSize":24576,"leader":8001592229008436398,"raftIndex":24,"raftTerm":2,"raftAppliedIndex":24,"dbSizeInUse":24576}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":7601668083920990112,"member_id":5220811071629142775,"revision":2,"raft_term":2},"version":"3.5.30","dbSize":24576,"leader":8001592229008436398,"raftIndex":24,"raftTerm":2,"raftAppliedIndex":24,"dbSizeInUse":24576}}]
  etcd-2:
    health:
    - outcome: timeout
    - outcome: timeout
    - outcome: timeout
    list:
    - text: |
        [{"id":241177982890757123,"peerURLs":["http://etcd-2.peers:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.peers:2379"]},{"id":5220811071629142775,"peerURLs":["http://etcd-1.peers:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.peers:2379"]},{"id":8001592229008436398,"peerURLs":["http://etcd-0.peers:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.peers:2379"]}]
      status: 200
    - text: |
        [{"id":241177982890757123,"peerURLs":["http://etcd-2.peers:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.peers:2379"]},{"id":5220811071629142775,"peerURLs":["http://etcd-1.peers:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.peers:2379"]},{"id":8001592229008436398,"peerURLs":["http://etcd-0.peers:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.peers:2379"]}]
      status: 200
    - text: |
        [{"id":241177982890757123,"peerURLs":["http://etcd-2.peers:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.peers:2379"]},{"id":5220811071629142775,"peerURLs":["http://etcd-1.peers:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.peers:2379"]},{"id":8001592229008436398,"peerURLs":["http://etcd-0.peers:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.peers:2379"]}]
      status: 200
    own:
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":7601668083920990112,"member_id":241177982890757123,"revision":1,"raft_term":2},"version":"3.5.30","dbSize":24576,"leader":8001592229008436398,"raftIndex":23,"raftTerm":2,"raftAppliedIndex":23,"dbSizeInUse":16384}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":7601668083920990112,"member_id":241177982890757123,"revision":1,"raft_term":2},"version":"3.5.30","dbSize":24576,"leader":8001592229008436398,"raftIndex":23,"raftTerm":2,"raftAppliedIndex":23,"dbSizeInUse":16384}}]
    - text: |
        [{"Endpoint":"http://127.0.0.1:2379","Status":{"header":{"cluster_id":7601668083920990112,"member_id":241177982890757123,"revision":1,"raft_term":2},"version":"3.5.30","dbSize":24576,"leader":8001592229008436398,"raftIndex":23,"raftTerm":2,"raftAppliedIndex":23,"dbSizeInUse":16384}}]
