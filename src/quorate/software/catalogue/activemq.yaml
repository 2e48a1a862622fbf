name: ActiveMQ
leadership: separate
recognise:
- images: [activemq, artemis, activemq-artemis]
server:
  names: [activemq, artemis]
  keeps: [messages]
replication:
  needed: one
  enable-with: a pair of Artemis brokers, primary and backup
source: general knowledge
