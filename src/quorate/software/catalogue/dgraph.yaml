name: Dgraph's Alpha
leadership: shared
recognise:
- images: [dgraph]
depends-on: [dgraph-zero]
settings:
  replication-factor:
    read: --replicas[= ]+(\d+)
    default: "1"
replication:
  factor-setting: replication-factor
failover:
  takes:
    stopped: [0, 5]
    killed: [1, 5]
    hung: [1, 5]
storage:
  directories:
  - image: '^docker\.io/dgraph/dgraph:'
    path: /data
source: general knowledge; Zero sets the replication factor
