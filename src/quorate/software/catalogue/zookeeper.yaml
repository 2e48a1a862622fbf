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
  programs: [zkServer.sh, zookeeper-server-start.sh, zookeeper-server-start, org.apache.zookeeper.server.quorum.QuorumPeerMain]
failover:
  takes:
    stopped: [0.8, 1.3]
    killed: [0.5, 0.8]
    hung: {of: [tick-time, sync-limit], plus: [0.5, 1]}
  recovery-takes: [2, 8]
members:
  start-takes: 2
  elects-by-dns: true
  # The JVM keeps addresses for 30 s, and the server with the higher id opens each connection.
  called-back-unless: (?:inetaddr|networkaddress\.cache)\.ttl=0
  looks-up-itself-unless: (?:quorumListenOnAllIPs|LISTEN_ALLIPS_ENABLED|QUORUM_LISTEN_ON_ALL_IPS)[=:" ]+(?:true|yes)|\b0\.0\.0\.0:2888
  rename: >-
    a rolling update changes them, as old and new names lead to the same pods. But with reconfigEnabled the ensemble has stored
    the old ones: then change each with `reconfig -add`
storage:
  second-server: writes
  directories:
    data: [dataDir, --data_dir, ZOO_DATA_DIR]
    transaction log: [dataLogDir, --data_log_dir, ZOO_DATA_LOG_DIR]
  images:
  - {image: library/zookeeper, paths: {data: /data, transaction log: /datalog}, volumes: [/data, /datalog]}
  - image: cp-zookeeper
    paths: {data: /var/lib/zookeeper/data, transaction log: /var/lib/zookeeper/log}
    volumes: [/var/lib/zookeeper/data, /var/lib/zookeeper/log]
    group: 1000
  - {image: 'bitnami\w*/zookeeper', paths: {data: /bitnami/zookeeper/data}, group: 1001}
  source: github.com/31z4/zookeeper-docker, confluentinc/kafka-images, bitnami/containers
health:
  probes:
  - read: \b(?:srvr|stat|mntr)\b|zkServer\.sh status
    checks: group
  ready-as-replica: true
  listener:
    port: 2181
    port-settings:
    - (?:\bclientPort|^ZOO_PORT(?:_NUMBER)?|^ZOOKEEPER_CLIENT_PORT|--client_port) *= *(\S+)
    - :\d+:\d+(?::\w+)?;((?:[\w.-]+:)?\d+)
    other-port-if: \bsecureClientPort *=|^ZOOKEEPER_SECURE_CLIENT_PORT=
    other-ports: [2888, 3888, 7000, 8080]
  readiness:
  - image: zookeeper
    probe: {exec: {command: [sh, -c, "echo srvr | nc -w 2 127.0.0.1 2181 | grep -q Mode"]}}
    tried: example-zookeeper
    needs-group: true
  - image: zookeeper
    probe: {tcpSocket: {port: 2181}}
    tried: second-zookeeper
status:
  # ZooKeeper always answers srvr, and conf only if 4lw.commands.whitelist has it. Neither needs a login.
  # On a TLS port, four bytes without the newline would wait for the rest of a header.
  queries:
    srvr:
    - {container: strimzi, port: 12181, send: "srvr\n"} # its port 2181 demands a client certificate
    - port: &port ${ports.?client.or(ports[?'tcp-client']).or(env.?ZOO_PORT_NUMBER).or(env.?ZOOKEEPER_CLIENT_PORT).orValue(2181)}
      send: "srvr\n"
    - {port: &secure "${ports[?'client-tls'].or(ports.?client).orValue(2281)}", tls: true, send: "srvr\n"}
    conf:
    - {container: strimzi, port: 12181, send: "conf\n"}
    - {port: *port, send: "conf\n"}
    - {port: *secure, tls: true, send: "conf\n"}
  state:
    variables:
      role: "${srvr.text.contains('not currently serving requests') ? 'looking' : srvr.fields.Mode}"
      serves: ${role in ['leader', 'follower', 'observer', 'standalone']}
      # A zxid is an epoch and a counter of 8 hex digits. Until a new leader's first write, its followers show the old epoch.
      zxid: ${'00000000' + srvr.fields.?Zxid.orValue('0x0').substring(2)}
      digits: ${zxid.substring(size(zxid) - 8).split('').map(digit, '0123456789abcdef'.indexOf(digit))}
      values: [268435456, 16777216, 1048576, 65536, 4096, 256, 16, 1]
      servers: ${conf.fields.filter(key, key.startsWith('server.'))}
    role: ${role}
    leads: ${role in ['leader', 'standalone']}
    joined: ${serves}
    writable: ${serves}
    votes: ${role != 'observer'}
    promotable: ${role != 'observer'}
    id: ${conf.fields.?serverId.optMap(id, 'server.' + id)}
    position: "${serves ? dyn([0, 1, 2, 3, 4, 5, 6, 7].map(i, digits[i] * values[i]).sum()) : ''}"
    version: ${srvr.fields[?'Zookeeper version'].optMap(text, text.find('[0-9.]+'))}
    members:
    - for-each: {server: "${servers}"}
      names: ["${server}", "${conf.fields[server]}"]
      votes: ${!conf.fields[server].contains(':observer')}
    symptoms:
      no-quorum: "${serves ? '' : role == 'looking' ? 'not currently serving requests' : 'it is read-only'}"
  unit: transactions
  tried: [ZooKeeper 3.8.0, ZooKeeper 3.9.6]
clients:
  probe: {script: zookeeper.py, packages: [kazoo]}
upgrades:
- name: ZooKeeper
  image: (?:^|/)zookeeper$
  oldest: "3"
  newest: "3.9"
  changes:
  - {effect: unknown, at: ["3.5"], why: 'a member without a snapshot starts only with snapshot.trust.empty=true'}
  source: https://cwiki.apache.org/confluence/spaces/ZOOKEEPER/pages/125308611/Upgrade+FAQ
source: measured with ZooKeeper 3.8.0
basis: measured
measured:
  stopped: [0.8, 1.3]
  killed: [0.5, 0.8]
  hung: [10.5, 11.0]
