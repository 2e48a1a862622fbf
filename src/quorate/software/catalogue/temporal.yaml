name: Temporal
leadership: separate
recognise:
- images: [temporal, temporalio-server, auto-setup]
- text: ^TEMPORAL_SERVICES=|\btemporal-server\b
replication:
  needed: one
storage:
  holds-data: false
source: documented (docs.temporal.io/server); all state is in its database
basis: documented
