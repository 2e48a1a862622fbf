name: VictoriaMetrics' or VictoriaLogs' storage nodes
rank: 30
leadership: shared
recognise:
- image: [vmstorage, vlstorage]
- image: victoria-logs
  text: ^StatefulSet \S*vlstorage\S* of
needed: one
votes: one
copies: copies
writes-anywhere: true
settings:
  copies:
    read: ""
    default: "1"
replicate-with: a replicationFactor of 2 for vminsert and vmselect
source: documented (cluster version, replication); vminsert sends new data to the nodes that are there, and its replicationFactor is not read
