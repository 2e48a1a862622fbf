name: interchangeable replicas
leadership: shared
replication:
  needed: one
  synchronous: false
failover:
  votes: one
members:
  grows: true
source: assumed, since one member is enough
