name: a consensus group
leadership: elected
failover:
  takes:
    stopped: [0, 2]
    killed: [1, 2]
    hung: [1, 2]
members:
  grows: true
health:
  probes:
  - read: .
    checks: member
source: assumed, as etcd
