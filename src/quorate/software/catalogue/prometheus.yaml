name: Prometheus
leadership: shared
recognise:
- images: [prometheus]
replication:
  needed: one
  synchronous: false
  enable-with: a second Prometheus with the same targets
failover:
  votes: one
members:
  any-name: true
storage:
  second-server: refuses
  directories:
  - image: '^docker\.io/prom/prometheus:'
    path: /prometheus
    group: 65534
source: general knowledge; each member scrapes all targets, and has a gap for the time in which it was down
