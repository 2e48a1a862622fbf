name: CockroachDB
leadership: shared
recognise:
- images: [cockroach, cockroachdb]
- text: \bcockroach start\b
settings:
  replication-factor:
    read: num_replicas\s*=\s*(\d+)
    default: "3"
replication:
  factor-setting: replication-factor
  zone-aware-if: --locality[= ]
failover:
  takes:
    stopped: [0, 1]
    killed: [1, 9]
    hung: [1, 20]
members:
  groups-by: --cluster-name[= ]([\w-]+)
  any-name: true
  grows: true
health:
  probes:
  - read: ready=1
    checks: member
source: documented (v25.2, a few seconds, and less than 20 s after a network partition); 9 s and a planned stop are from general knowledge
basis: documented
