name: Pulsar's recovery or toolset
rank: 55
leadership: separate
recognise:
- images: [pulsar, pulsar-all]
  text: \bpulsar["']?\s+["']?autorecovery|bookkeeper["']?\s+["']?autorecovery|^StatefulSet \S*-(?:recovery|toolset|manager) of
replication:
  needed: one
storage:
  holds-data: false
clients:
  without-it: lost replicas are restored later
source: general knowledge
