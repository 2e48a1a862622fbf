name: VictoriaLogs' nodes for inserts and queries
rank: 20
leadership: separate
recognise:
- images: [victoria-logs]
  text: -storageNode\b
replication:
  needed: one
storage:
  holds-data: false
source: documented (VictoriaLogs cluster); with -storageNode the same program keeps no data
basis: documented
