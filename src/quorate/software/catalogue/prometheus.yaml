name: Prometheus
leadership: shared
recognise:
- images: [prometheus]
server:
  programs: [prometheus]
replication:
  needed: one
  independent: true
  synchronous: false
  enable-with: a second Prometheus with the same targets
failover:
  votes: one
members:
  any-name: true
storage:
  keeps: its samples
  second-server: refuses
  directories: {data: [--storage.tsdb.path, --storage.agent.path]}
  images:
  - {image: '(?:prom|prometheus)/prometheus', paths: {data: .}, volumes: [/prometheus], working-dir: /prometheus, group: 65534}
  source: github.com/prometheus/prometheus (Dockerfile)
upgrades:
- name: Prometheus
  image: (?:^|/)prometheus$
  newest: "3"
  changes:
  - {effect: manual, at: ["2.0"], why: version 2 does not read the data of version 1}
  - {effect: irreversible, at: ["3.0"], before: "2.55", why: only 2.55 and later read the data of version 3}
  - {effect: reversible, at: ["3.0"], why: 2.55 reads the data of version 3}
  source: https://prometheus.io/docs/prometheus/latest/migration/
health:
  # It is healthy but not ready while it replays the WAL.
  fails-in-recovery: '/-/ready'
source: general knowledge; each member scrapes all targets, and has a gap for the time in which it was down
