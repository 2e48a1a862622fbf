name: mongos, MongoDB's router
rank: 30
leadership: separate
recognise:
- images: [mongo, mongodb, mongodb-sharded]
  text: ^MONGODB_SHARDING_MODE=mongos|(?:^|\s|/)mongos\s.*--configdb
replication:
  needed: one
storage:
  holds-data: false
source: general knowledge
