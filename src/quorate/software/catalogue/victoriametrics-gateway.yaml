name: VictoriaLogs' nodes for inserts and queries
rank: 20
leadership: separate
recognise:
- image: victoria-logs
  text: -storageNode\b
needed: one
holds-data: false
source: documented (VictoriaLogs cluster); with -storageNode the same program keeps no data
