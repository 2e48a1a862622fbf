name: MySQL Group Replication
rank: 20
leadership: elected
recognise:
- images: [mysql, percona, percona-server, community-server]
  text: group_replication
- images: [mysql, percona, percona-server, community-server]
  ports: [3306, 33061]
settings:
  expel-timeout:
    read: group_replication_member_expel_timeout\s*=\s*(\d+)
    default: 5s
    unit: s
failover:
  takes:
    stopped: [0, 1]
    killed: {of: expel-timeout, plus: [5, 6]}
    hung: {of: expel-timeout, plus: [5, 6]}
members:
  groups-by: group_replication_group_name\s*=\s*["']?([\w-]+)|^StatefulSet (\S+)
  starts-in-order: true
  shrinks: true
  manual-steps:
  - after: restart
    do: "rejoin it: START GROUP_REPLICATION"
    only-if: group_replication_start_on_boot["']?\s*=\s*["']?(?:off|0|false)
    unless: start\s+group_replication|\bmysqlsh\b|/opt/percona|^StatefulSet .* community-operator
    avoid: group_replication_start_on_boot=ON
  - after: lost majority
    do: start the group with group_replication_bootstrap_group=ON on the member whose gtid_executed has the most, and on no other
    unless: rebootClusterFromCompleteOutage|/opt/percona|^StatefulSet .* community-operator
health:
  probes:
  - read: replication_group_members
    checks: member
source: documented (MySQL 8.4 manual, 20.5 and 20.7.7); a planned stop and the start are from general knowledge
