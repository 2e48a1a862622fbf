manifest: zookeeper.yaml
images:
- zookeeper:3.9.6
namespace: zookeeper-3d102d
application: zk
replicas:
  zk: 3
pods:
  zk-0:
    ip: 10.244.2.56
    ready: true
  zk-1:
    ip: 10.244.2.57
    ready: true
  zk-2:
    ip: 10.244.2.58
    ready: true
status:
  leaders:
  - zk-1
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
    - text: "clientPort=2181\nsecureClientPort=-1\ndataDir=/data/version-2\ndataDirSize=67109525\ndataLogDir=/data/version-2\ndataLogSize=67109525\ntickTime=2000\nmaxClientCnxns=60\nminSessionTimeout=4000\nmaxSessionTimeout=40000\nclientPortListenBacklog=-1\nserverId=1\ninitLimit=20\nsyncLimit=15\nelectionAlg=3\nelectionPort=3888\nquorumPort=2888\npeerType=0\nmembership: \nserver.1=zk-0.zk:2888:3888:participant;0.0.0.0:2181\nserver.2=zk-1.zk:2888:3888:participant;0.0.0.0:2181\nserver.3=zk-2.zk:2888:3888:participant;0.0.0.0:2181\nversion=100000000"
    srvr:
    - text: |
        Zookeeper version: 3.9.6-${mvngit.commit.id}, built on 2026-10-16 16:58 UTC
        Latency min/avg/max: 0/0.0/0
        Received: 6
        Sent: 5
        Connections: 1
        Outstanding: 0
        Zxid: 0x100000001
        Mode: follower
        Node count: 5
  zk-1:
    conf:
    - text: "clientPort=2181\nsecureClientPort=-1\ndataDir=/data/version-2\ndataDirSize=67109525\ndataLogDir=/data/version-2\ndataLogSize=67109525\ntickTime=2000\nmaxClientCnxns=60\nminSessionTimeout=4000\nmaxSessionTimeout=40000\nclientPortListenBacklog=-1\nserverId=2\ninitLimit=20\nsyncLimit=15\nelectionAlg=3\nelectionPort=3888\nquorumPort=2888\npeerType=0\nmembership: \nserver.1=zk-0.zk:2888:3888:participant;0.0.0.0:2181\nserver.2=zk-1.zk:2888:3888:participant;0.0.0.0:2181\nserver.3=zk-2.zk:2888:3888:participant;0.0.0.0:2181\nversion=100000000"
    srvr:
    - text: |
        Zookeeper version: 3.9.6-${mvngit.commit.id}, built on 2026-10-16 16:58 UTC
        Latency min/avg/max: 76/76.0/76
        Received: 7
        Sent: 6
        Connections: 1
        Outstanding: 0
        Zxid: 0x100000001
        Mode: leader
        Node count: 5
        Proposal sizes last/min/max: 48/48/48
  zk-2:
    conf:
    - text: "clientPort=2181\nsecureClientPort=-1\ndataDir=/data/version-2\ndataDirSize=67110176\ndataLogDir=/data/version-2\ndataLogSize=67110176\ntickTime=2000\nmaxClientCnxns=60\nminSessionTimeout=4000\nmaxSessionTimeout=40000\nclientPortListenBacklog=-1\nserverId=3\ninitLimit=20\nsyncLimit=15\nelectionAlg=3\nelectionPort=3888\nquorumPort=2888\npeerType=0\nmembership: \nserver.1=zk-0.zk:2888:3888:participant;0.0.0.0:2181\nserver.2=zk-1.zk:2888:3888:participant;0.0.0.0:2181\nserver.3=zk-2.zk:2888:3888:participant;0.0.0.0:2181\nversion=100000000"
    srvr:
    - text: |
        Zookeeper version: 3.9.6-${mvngit.commit.id}, built on 2026-10-16 16:58 UTC
        Latency min/avg/max: 0/0.0/0
        Received: 4
        Sent: 2
        Connections: 2
        Outstanding: 0
        Zxid: 0x100000001
        Mode: follower
        Node count: 5
