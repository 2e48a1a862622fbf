name: NiFi or NSQ
leadership: shared
recognise:
- images: [nifi, nsqd]
- images: [nsq]
  text: \bnsqd\b
settings:
  replication-factor:
    default: "1"
replication:
  needed: one
  factor-setting: replication-factor
  writes-anywhere: true
failover:
  votes: one
source: general knowledge; what a member has queued waits until it is back, new data goes to the others
