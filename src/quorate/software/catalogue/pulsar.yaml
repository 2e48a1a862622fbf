name: a part of Pulsar
rank: 60
leadership: separate
recognise:
- images: [pulsar, pulsar-all]
depends-on: [bookkeeper]
server:
  names: [pulsar]
  keeps: [messages]
replication:
  needed: one
failover:
  stops-without-votes: 0
storage:
  holds-data: false
source: general knowledge
