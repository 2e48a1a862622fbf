name: etcd
leadership: elected
recognise:
- images: [etcd]
- text: --initial-cluster[= ]|ETCD_INITIAL_CLUSTER=
- ports: [2379, 2380]
settings:
  election-timeout:
    read: (?:--election-timeout|ETCD_ELECTION_TIMEOUT)[= "]+(\d+)
    default: 1s
    unit: ms
server:
  names: [etcd]
  peer-ports: [2380]
replication:
  enable-with: a cluster of three members (--initial-cluster)
failover:
  takes:
    stopped: [0.05, 0.3]
    killed: {of: election-timeout, times: [1, 1.9]}
    hung: {of: election-timeout, times: [1, 1.9]}
  recovery-takes: [0.3, 3]
members:
  groups-by: (?:--initial-cluster-token|ETCD_INITIAL_CLUSTER_TOKEN)[= "]+([\w.-]+)
  start-takes: 1
  grows-if: initial[-_]cluster["']?[=:\s]|--discovery|^ETCD_(?:DISCOVERY|ON_K8S)
  manual-steps:
  - after: lost disk
    do: "remove the member from the cluster and add it again: etcdctl member remove, etcdctl member add"
    unless: ^ETCD_ON_K8S=yes
storage:
  second-server: refuses
health:
  probes:
  - read: livez|serializable
    checks: process
  - read: health|readyz|etcdctl|healthcheck
    checks: group
  ready-as-replica: true
  group-probes:
  - read: endpoint (?:health|status).*--cluster
    instead: etcdctl endpoint health without --cluster
  readiness:
  # /readyz came with version 3.5.11. The port for metrics needs no TLS.
  - image: &old etcd.*:v?(?:[0-2]\.\d+\.\d|3\.[0-4]\.\d|3\.5\.(?:\d|10)(?!\d))
    probe: {httpGet: {path: /health, port: metrics}}
    needs-group: true
  - image: *old
    probe: {httpGet: {path: /health, port: 2379}}
    needs-group: true
    unless: &tls --cert-file|^ETCD_CERT_FILE=|client-urls[= "]+https:|CLIENT_URLS=https(?=:)
  - image: etcd
    probe: {httpGet: {path: /readyz, port: metrics}}
    needs-group: true
  - image: etcd
    probe: {httpGet: {path: /readyz, port: 2379}}
    needs-group: true
    unless: *tls
  - image: etcd
    probe: {tcpSocket: {port: 2379}}
source: measured with etcd 3.6.8
measured:
  stopped: [0.05, 0.27]
  killed: [1.0, 1.9]
  hung: [1.0, 1.9]
status:
  queries:
    own:
    - run: [etcdctl, endpoint, status, -w, json, "--command-timeout=${limit}s", "--dial-timeout=${limit}s"]
    list:
    - run: [etcdctl, member, list, -w, json, "--command-timeout=${limit}s", "--dial-timeout=${limit}s"]
  state:
    variables:
      s: ${own.json[0][0].Status}
      leads: ${s.?leader.orValue(0) == s.header.member_id}
    role: "${leads ? 'leader' : 'follower'}"
    leads: ${leads}
    joined: ${has(s.leader)}
    writable: ${has(s.leader) && !has(s.errors)}
    id: ${'%x'.format([s.header.member_id])}
    cluster: ${'%x'.format([s.header.cluster_id])}
    follows: ["${s.?leader.optMap(id, '%x'.format([id]))}"]
    term: ${s.raftTerm}
    position: ${s.raftAppliedIndex}
    version: ${s.version}
    members:
    - for-each: {m: "${list.json[?0].members}"}
      names: ["${m.?name}", "${'%x'.format([m.ID])}", "${m.peerURLs}"]
    symptoms:
      no-quorum: "${has(s.leader) ? '' : 'it has no leader'}"
  errors:
    down: connection refused
    timeout: context deadline exceeded
  unit: entries
