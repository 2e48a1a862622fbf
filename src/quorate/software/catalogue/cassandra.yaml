name: Cassandra
leadership: shared
recognise:
- images: [cassandra, scylla, scylladb, dse-server, cass-management-api]
- ports: [7000, 9042]
settings:
  replication-factor:
    default: "3"
server:
  names: [cassandra]
  port: 9042
  peer-ports: [7000]
replication:
  factor-setting: replication-factor
  zone-aware-if: (?:GossipingPropertyFile|Ec2|Ec2MultiRegion|GoogleCloud|Azure|RackInferring)Snitch|^CASSANDRA_RACK=
members:
  starts-alone: true
  starts-in-order: true
  starts-together-if: consistent\.rangemovement=false|auto_bootstrap\W+false|^StatefulSet \S+ of \S*scylla
  grows: true
  manual-steps:
  - after: lost disk
    do: "remove the old node, which the ring still expects: nodetool removenode, then nodetool repair"
    unless: replace_address|k8ssandra|cass-operator|scylla-operator
storage:
  second-server: writes
  directories:
  - image: '^docker\.io/(?:library/)?cassandra:'
    path: /var/lib/cassandra
clients:
  programs: [cqlsh]
health:
  probes:
  - read: nodetool|status
    checks: member
  readiness:
  - image: cassandra
    probe: {tcpSocket: {port: 9042}}
    if-declared: true
source: documented (Cassandra, architecture); writes at QUORUM and replication factor 3 are assumed, since both are set in the database and its clients
basis: documented
