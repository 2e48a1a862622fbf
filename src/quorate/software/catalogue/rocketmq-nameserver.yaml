name: RocketMQ's name servers
rank: 40
leadership: separate
recognise:
- images: [rocketmq-nameserver]
- images: [rocketmq]
  text: mqnamesrv
replication:
  needed: one
storage:
  holds-data: false
source: general knowledge; the brokers register again
