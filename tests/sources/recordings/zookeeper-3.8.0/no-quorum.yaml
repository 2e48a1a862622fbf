manifest: zookeeper.yaml
images:
- zookeeper:3.8.0
namespace: zookeeper-893fee
application: zk
replicas:
  zk: 1
pods:
  zk-0:
    ip: 10.244.2.80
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
