name: ZooKeeper
rank: 40
leadership: elected
recognise:
- images: [kafka]
  text: zookeeper-server-start|zookeeper_run\.sh
- images: [pulsar, pulsar-all]
  text: \bpulsar zookeeper(?![\w-])
- images: [kafka]
  ports: [2181, 2888, 3888]
- images: [zookeeper]
- text: ^ZOO_SERVERS=|^server\.\d+=\S+:2888:3888
- ports: [2181, 2888, 3888]
settings:
  tick-time:
    read: (?:tick_?time)[=:" ]+(\d+)
    default: 2s
    unit: ms
  sync-limit:
    read: (?:sync_?limit)[=:" ]+(\d+)
    default: "5"
server:
  names: [zookeeper]
  port: 2181
  peer-ports: [2888, 3888]
  keeps: [cluster ids]
  metrics: {zk: ZooKeeper's exporter}
failover:
  takes:
    stopped: [0.8, 1.3]
    killed: [0.5, 0.8]
    hung: {of: [tick-time, sync-limit], plus: [0.5, 1]}
  recovery-takes: [2, 8]
members:
  start-takes: 2
storage:
  second-server: writes
  directories:
  - image: '^docker\.io/(?:library/)?zookeeper:'
    path: /data
health:
  probes:
  - read: \b(?:srvr|stat|mntr)\b|zkServer\.sh status
    checks: group
  ready-as-replica: true
  readiness:
  - image: zookeeper
    probe: {exec: {command: [sh, -c, "echo srvr | nc -w 2 127.0.0.1 2181 | grep -q Mode"]}}
    needs-group: true
  - image: zookeeper
    probe: {tcpSocket: {port: 2181}}
source: measured with ZooKeeper 3.8.0
measured:
  stopped: [0.8, 1.3]
  killed: [0.5, 0.8]
  hung: [10.5, 11.0]
