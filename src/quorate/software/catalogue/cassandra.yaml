name: Cassandra
leadership: shared
recognise:
- image: [cassandra, scylla, scylladb, dse-server, cass-management-api]
- ports: [7000, 9042]
copies: replication-factor
starts-alone: true
zone-aware: (?:GossipingPropertyFile|Ec2|Ec2MultiRegion|GoogleCloud|Azure|RackInferring)Snitch|^CASSANDRA_RACK=
settings:
  replication-factor:
    read: ""
    default: "3"
probes:
- read: nodetool|status
  tells: member
grows: true
starts-in-order: true
starts-together-if: consistent\.rangemovement=false|auto_bootstrap\W+false|^StatefulSet \S+ of \S*scylla
hand:
  after: lost disk
  do: "remove the old node, which the ring still expects: nodetool removenode, then nodetool repair"
  unless: replace_address|k8ssandra|cass-operator|scylla-operator
source: documented (Cassandra, architecture); writes at QUORUM and three copies are assumed, since both stand in the database and its clients
