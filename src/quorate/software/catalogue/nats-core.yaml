name: NATS without JetStream
rank: 60
leadership: separate
recognise:
- images: [nats]
replication:
  needed: one
members:
  start-takes: 0.5
storage:
  holds-data: false
source: general knowledge
