name: Grafana
rank: 60
leadership: separate
recognise:
- images: [grafana]
replication:
  needed: one
  enable-with: a PostgreSQL or MySQL database for its settings
source: general knowledge
