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
    ip: 10.244.2.90
    ready: true
  zk-2:
    ip: 10.244.2.89
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    not-a-member:
    - zk-1
replies:
  zk-0:
    conf:
    - text: "clientPort=2181\nsecureClientPort=-1\ndataDir=/data/version-2\ndataDirSize=67110158\ndataLogDir=/data/version-2\ndataLogSize=67110158\ntickTime=2000\nmaxClientCnxns=60\nminSessionTimeout=4000\nmaxSessionTimeout=40000\nclientPortListenBacklog=-1\nserverId=1\ninitLimit=20\nsyncLimit=15\nelectionAlg=3\nelectionPort=3888\nquorumPort=2888\npeerType=0\nmembership: \nserver.1=zk-0.zk:2888:3888:participant;0.0.0.0:2181\nserver.3=zk-2.zk:2888:3888:participant;0.0.0.0:2181\nversion=300000002"
    srvr:
    - text: |
        Zookeeper version: 3.8.0-${mvngit.commit.id}, built on 2024-12-29 17:54 UTC
        Latency min/avg/max: 97/340.5/584
        Received: 22
        Sent: 20
        Connections: 2
        Outstanding: 0
        Zxid: 0x300000004
        Mode: leader
        Node count: 5
        Proposal sizes last/min/max: 48/48/194
  zk-1:
    conf:
    - text: "clientPort=2181\nsecureClientPort=-1\ndataDir=/data/version-2\ndataDirSize=67110296\ndataLogDir=/data/version-2\ndataLogSize=67110296\ntickTime=2000\nmaxClientCnxns=60\nminSessionTimeout=4000\nmaxSessionTimeout=40000\nclientPortListenBacklog=-1\nserverId=2\ninitLimit=20\nsyncLimit=15\nelectionAlg=3\nelectionPort=3888\nquorumPort=2888\npeerType=0\nmembership: \nserver.1=zk-0.zk:2888:3888:participant;0.0.0.0:2181\nserver.3=zk-2.zk:2888:3888:participant;0.0.0.0:2181\nversion=300000002"
    srvr:
    - text: |
        Zookeeper version: 3.8.0-${mvngit.commit.id}, built on 2024-12-29 17:54 UTC
        Latency min/avg/max: 0/0.0/0
        Received: 20
        Sent: 19
        Connections: 1
        Outstanding: 0
        Zxid: 0x300000004
        Mode: follower
        Node count: 5
  zk-2:
    conf:
    - text: "clientPort=2181\nsecureClientPort=-1\ndataDir=/data/version-2\ndataDirSize=134219668\ndataLogDir=/data/version-2\ndataLogSize=134219668\ntickTime=2000\nmaxClientCnxns=60\nminSessionTimeout=4000\nmaxSessionTimeout=40000\nclientPortListenBacklog=-1\nserverId=3\ninitLimit=20\nsyncLimit=15\nelectionAlg=3\nelectionPort=3888\nquorumPort=2888\npeerType=0\nmembership: \nserver.1=zk-0.zk:2888:3888:participant;0.0.0.0:2181\nserver.3=zk-2.zk:2888:3888:participant;0.0.0.0:2181\nversion=300000002"
    srvr:
    - text: |
        Zookeeper version: 3.8.0-${mvngit.commit.id}, built on 2024-12-29 17:54 UTC
        Latency min/avg/max: 0/0.0/0
        Received: 4
        Sent: 2
        Connections: 2
        Outstanding: 0
        Zxid: 0x300000004
        Mode: follower
        Node count: 5
