manifest: zookeeper.yaml
images:
- zookeeper:3.8.0
namespace: zookeeper-893fee
application: zk
replicas:
  zk: 3
pods:
  zk-0:
    ip: 10.244.2.80
    ready: true
  zk-1:
    ip: 10.244.2.81
    ready: true
  zk-2:
    ip: 10.244.2.82
    ready: true
status:
  leaders:
  - zk-2
  writable: true
  can_lose: 0
  problems:
    member-unresponsive:
    - zk-1
  in_sync:
  - zk-0
  - zk-2
replies:
  zk-0:
    conf:
    - text: "clientPort=2181\nsecureClientPort=-1\ndataDir=/data/version-2\ndataDirSize=67109504\ndataLogDir=/data/version-2\ndataLogSize=67109504\ntickTime=2000\nmaxClientCnxns=60\nminSessionTimeout=4000\nmaxSessionTimeout=40000\nclientPortListenBacklog=-1\nserverId=1\ninitLimit=20\nsyncLimit=15\nelectionAlg=3\nelectionPort=3888\nquorumPort=2888\npeerType=0\nmembership: \nserver.1=zk-0.zk:2888:3888:participant;0.0.0.0:2181\nserver.2=zk-1.zk:2888:3888:participant;0.0.0.0:2181\nserver.3=zk-2.zk:2888:3888:participant;0.0.0.0:2181\nversion=100000000"
    srvr:
    - text: |
        Zookeeper version: 3.8.0-${mvngit.commit.id}, built on 2024-12-29 17:54 UTC
        Latency min/avg/max: 0/0.0/0
        Received: 2
        Sent: 1
        Connections: 1
        Outstanding: 0
        Zxid: 0x100000002
        Mode: follower
        Node count: 5
  zk-1:
    conf:
    - outcome: timeout
    srvr:
    - outcome: timeout
  zk-2:
    conf:
    - text: "clientPort=2181\nsecureClientPort=-1\ndataDir=/data/version-2\ndataDirSize=67110788\ndataLogDir=/data/version-2\ndataLogSize=67110788\ntickTime=2000\nmaxClientCnxns=60\nminSessionTimeout=4000\nmaxSessionTimeout=40000\nclientPortListenBacklog=-1\nserverId=3\ninitLimit=20\nsyncLimit=15\nelectionAlg=3\nelectionPort=3888\nquorumPort=2888\npeerType=0\nmembership: \nserver.1=zk-0.zk:2888:3888:participant;0.0.0.0:2181\nserver.2=zk-1.zk:2888:3888:participant;0.0.0.0:2181\nserver.3=zk-2.zk:2888:3888:participant;0.0.0.0:2181\nversion=100000000"
    srvr:
    - text: |
        Zookeeper version: 3.8.0-${mvngit.commit.id}, built on 2024-12-29 17:54 UTC
        Latency min/avg/max: 0/0.0/0
        Received: 2
        Sent: 0
        Connections: 2
        Outstanding: 0
        Zxid: 0x200000000
        Mode: leader
        Node count: 5
        Proposal sizes last/min/max: -1/-1/-1
