name: PostgreSQL with CloudNativePG
rank: 20
leadership: elected
recognise:
- images: [postgres, postgresql, postgis]
  text: /controller/manager instance
replication:
  needed: one
  synchronous: false
  synchronous-if: synchronous_standby_names\s*=\s*['"]?\w
failover:
  votes: elsewhere
  takes:
    stopped: [1, 10]
    killed: [1, 10]
    hung: [40, 60]
members:
  grows: true
source: general knowledge; the operator sees a lost machine when Kubernetes does
status:
  like: postgresql
