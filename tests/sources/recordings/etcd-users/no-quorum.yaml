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
  writable: null
  problems:
    no-quorum:
    - etcd-2
    no-leader: []
    member-unresponsive:
    - etcd-0
    - etcd-1
replies:
  etcd-0:
    health:
    - outcome: timeout
    list:
    - outcome: timeout
    own:
    - outcome: timeout
  etcd-1:
    health:
    - outcome: timeout
    list:
    - outcome: timeout
    own:
    - outcome: timeout
  etcd-2:
    health:
    - text: |
        {"health":"false","reason":"RAFT NO LEADER"}
      status: 503
    list:
    - text: |
        [{"id":241177982890757123,"peerURLs":["http://etcd-2.peers:2380"],"name":"etcd-2","clientURLs":["http://etcd-2.peers:2379"]},{"id":5220811071629142775,"peerURLs":["http://etcd-1.peers:2380"],"name":"etcd-1","clientURLs":["http://etcd-1.peers:2379"]},{"id":8001592229008436398,"peerURLs":["http://etcd-0.peers:2380"],"name":"etcd-0","clientURLs":["http://etcd-0.peers:2379"]}]
      status: 200
    own:
    - outcome: timeout
