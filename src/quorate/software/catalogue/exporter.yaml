name: a metrics exporter
rank: 75
leadership: separate
recognise:
- images: [exporter, metrics, pushgateway]
replication:
  needed: one
storage:
  holds-data: false
clients:
  without-it: its metrics have a gap
source: general knowledge
