name: Cassandra
leadership: shared
recognise:
- images: [cassandra, scylla, scylladb, dse-server, cass-management-api]
- ports: [7000, 9042]
settings:
  replication-factor:
    read: \breplication_factor\W+(\d+)
    in-clients: true
    default: "3"
server:
  names: [cassandra]
  port: 9042
  peer-ports: [7000]
  programs: [cassandra, org.apache.cassandra.service.CassandraDaemon]
replication:
  factor-setting: replication-factor
  zone-aware-if: (?:GossipingPropertyFile|Ec2|Ec2MultiRegion|GoogleCloud|Azure|RackInferring)Snitch|^CASSANDRA_RACK=
members:
  # cassandra.apache.org/doc/latest/cassandra/managing/operating/topo_changes.html
  remove-first: run `nodetool decommission` in its pod
  removes-itself-if: 'decommission'
  starts-alone: true
  starts-in-order: true
  starts-together-if: consistent\.rangemovement=false|auto_bootstrap\W+false|^StatefulSet \S+ of \S*scylla
  grows: true
  manual-steps:
  - after: lost disk
    do: "remove the old node, which the ring still expects: nodetool removenode, then nodetool repair"
    unless: replace_address|k8ssandra|cass-operator|scylla-operator
storage:
  initial:
  - names: [CASSANDRA_CLUSTER_NAME, cluster_name]
    effect: refuses
    why: &stored the system tables have the old value, and the server refuses to start with another
  - names: [CASSANDRA_NUM_TOKENS, num_tokens]
    effect: refuses
    why: *stored
  - names: [CASSANDRA_DC, CASSANDRA_DATACENTER]
    effect: refuses
    why: *stored
    only-if: SNITCH=GossipingPropertyFileSnitch
    unless: cassandra\.ignore_dc=true
  second-server: writes
  directories: {data: [data_file_directories, --workdir, CASSANDRA_DATA_DIR], commit log: [commitlog_directory, CASSANDRA_COMMITLOG_DIR]}
  images:
  - {image: library/cassandra, paths: {data: /var/lib/cassandra}, volumes: [/var/lib/cassandra]}
  - {image: scylladb/scylla, paths: {data: /var/lib/scylla}}
  - {image: 'bitnami\w*/(cassandra|scylladb)', paths: {data: '/bitnami/{1}/data'}, group: 1001}
  source: github.com/docker-library/cassandra, scylladb/scylladb (dist/docker), bitnami/containers
clients:
  programs: [cqlsh]
health:
  # The commit log is replayed before the CQL port opens.
  fails-in-recovery: '^port (?:9042|cql)|cqlsh'
  probes:
  - read: nodetool|status
    checks: member
  listener:
    port: 9042
    port-settings:
    - (?:native_transport_port|CQL_PORT_NUMBER)[=:] *(\S+)
    other-ports: [7000, 7001, 7199]
  readiness:
  - image: cassandra
    probe: {tcpSocket: {port: 9042}}
    if-declared: true
upgrades:
- name: Cassandra
  image: (?:^|/)(?:cassandra|cass-management-api)$
  oldest: "2"
  newest: "5.0"
  needs: {"3.0": "2.1", "4.0": "3.0", "5.0": "4.0"}
  changes:
  - effect: irreversible
    at: ["2.2", "3.0", "4.0"]
    why: it writes SSTables in a newer format. Take a snapshot before, and run nodetool upgradesstables after it
  - effect: conditional
    why: it can be undone only while the SSTables keep their format, in version 5 with storage_compatibility_mode CASSANDRA_4
  source: NEWS.txt, conf/cassandra.yaml and BigFormat.java in github.com/apache/cassandra
- name: ScyllaDB
  image: (?:^|/)scylla$
  oldest: "4"
  newest: "2026"
  needs: {"5.0": "4.6", "5.1": "5.0", "5.2": "5.1", "5.4": "5.2", "6.0": "5.4", "6.1": "6.0", "6.2": "6.1", "2025.1": "6.2", "2025.2": "2025.1", "2026.1": "2025.1", "2026.2": "2026.1"}
  changes:
  - {effect: irreversible, why: a rollback is possible only until the last member is upgraded}
  source: https://docs.scylladb.com/manual/stable/upgrade/about-upgrade.html
source: documented (Cassandra, architecture); writes at QUORUM and replication factor 3 are assumed, since both are set in the database and its clients
basis: documented
