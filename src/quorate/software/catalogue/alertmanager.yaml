name: Alertmanager
leadership: shared
recognise:
- images: [alertmanager]
replication:
  needed: one
  synchronous: false
failover:
  votes: one
members:
  any-name: true
  grows: true
storage:
  keeps-only: its silences
  directories:
  - image: '^docker\.io/prom/alertmanager:'
    path: /alertmanager
    group: 65534
source: general knowledge; each member sends notifications, gossip only avoids duplicates
