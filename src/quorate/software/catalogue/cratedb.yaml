name: CrateDB
leadership: shared
recognise:
- images: [crate]
settings:
  copies:
    default: "2"
replication:
  needed: one
  factor-setting: copies
failover:
  stops-without-votes: 0
  takes:
    stopped: [0, 1]
    killed: [0, 1]
    hung: [30, 33]
members:
  groups-by: -Ccluster\.name=([\w-]+)
  any-name: true
source: general knowledge; one copy beside the primary is the default
