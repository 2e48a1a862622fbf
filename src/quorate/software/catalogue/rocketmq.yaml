name: RocketMQ's brokers
leadership: shared
recognise:
- images: [rocketmq, rocketmq-broker]
settings:
  copies:
    default: "1"
replication:
  needed: one
  factor-setting: copies
  writes-anywhere: true
  enable-with: a copy of each broker (brokerRole=SLAVE)
failover:
  votes: one
source: general knowledge; new messages go to the brokers that are there
