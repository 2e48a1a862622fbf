name: NiFi or NSQ
leadership: shared
recognise:
- images: [nifi, nsqd]
- images: [nsq]
  text: \bnsqd\b
settings:
  copies:
    default: "1"
replication:
  needed: one
  factor-setting: copies
  writes-anywhere: true
failover:
  votes: one
source: general knowledge; what a member has queued waits until it is back, new data goes to the others
