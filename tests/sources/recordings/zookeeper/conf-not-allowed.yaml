manifest: zookeeper.yaml
images:
- zookeeper:3.9.6
namespace: zookeeper-557573
application: zk
replicas:
  zk: 3
pods:
  zk-0:
    ip: 10.244.2.114
    ready: true
  zk-1:
    ip: 10.244.2.115
    ready: true
  zk-2:
    ip: 10.244.2.113
    ready: true
status:
  leaders:
  - zk-2
  writable: true
  can_lose: 1
  problems: {}
  gaps: []
  in_sync:
  - zk-0
  - zk-1
  - zk-2
replies:
  zk-0:
    conf:
    - text: |
        conf is not executed because it is not in the whitelist.
    srvr:
    - text: |
        Zookeeper version: 3.9.6-${mvngit.commit.id}, built on 2026-10-16 16:58 UTC
        Latency min/avg/max: 0/0.0/0
        Received: 7
        Sent: 6
        Connections: 1
        Outstanding: 0
        Zxid: 0x100000000
        Mode: follower
        Node count: 5
  zk-1:
    conf:
    - text: |
        conf is not executed because it is not in the whitelist.
    srvr:
    - text: |
        Zookeeper version: 3.9.6-${mvngit.commit.id}, built on 2026-10-16 16:58 UTC
        Latency min/avg/max: 0/0.0/0
        Received: 3
        Sent: 2
        Connections: 1
        Outstanding: 0
        Zxid: 0x0
        Mode: follower
        Node count: 5
  zk-2:
    conf:
    - text: |
        conf is not executed because it is not in the whitelist.
    srvr:
    - text: |
        Zookeeper version: 3.9.6-${mvngit.commit.id}, built on 2026-10-16 16:58 UTC
        Latency min/avg/max: 0/0.0/0
        Received: 4
        Sent: 3
        Connections: 1
        Outstanding: 0
        Zxid: 0x100000000
        Mode: leader
        Node count: 5
        Proposal sizes last/min/max: -1/-1/-1
