name: HiveMQ
rank: 70
leadership: shared
recognise:
- images: [hivemq, hivemq4]
settings:
  replication-factor:
    read: <replica-count>(\d+)
    default: "2"
replication:
  needed: one
  factor-setting: replication-factor
  writes-anywhere: true
failover:
  votes: one
members:
  grows: true
source: general knowledge
