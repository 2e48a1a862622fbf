name: Alertmanager
leadership: shared
recognise:
- images: [alertmanager]
replication:
  needed: one
  independent: true
  gossips: true
  synchronous: false
failover:
  votes: one
members:
  any-name: true
  grows: true
storage:
  keeps-only: its silences
  directories: {data: [--storage.path]}
  images:
  - {image: '(?:prom|prometheus)/alertmanager', paths: {data: .}, volumes: [/alertmanager], working-dir: /alertmanager, group: 65534}
  source: github.com/prometheus/alertmanager (Dockerfile)
source: general knowledge; each member sends notifications, gossip only avoids duplicates
