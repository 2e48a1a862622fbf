manifest: zookeeper.yaml
images:
- zookeeper:3.9.6
namespace: zookeeper-3d102d
application: zk
replicas:
  zk: 1
pods:
  zk-0:
    ip: 10.244.2.56
    ready: true
status:
  writable: false
  can_lose: 0
  problems:
    no-quorum:
    - zk-0
    no-leader: []
replies:
  zk-0:
    conf:
    - text: |
        This ZooKeeper instance is not currently serving requests
    srvr:
    - text: |
        This ZooKeeper instance is not currently serving requests
