name: VictoriaMetrics' or VictoriaLogs' storage nodes
rank: 30
leadership: shared
recognise:
- images: [vmstorage, vlstorage]
- images: [victoria-logs]
  text: ^StatefulSet \S*vlstorage\S* of
settings:
  replication-factor:
    read: -replicationFactor[= ]+["']?(\d+)
    in-clients: true
    default: "1"
server:
  names: [victoria]
  metrics: {vm: VictoriaMetrics}
replication:
  needed: one
  independent: true
  factor-setting: replication-factor
  writes-anywhere: true
  enable-with: a replicationFactor of 2 for vminsert and vmselect
failover:
  votes: one
storage:
  directories: {data: [--storageDataPath]}
  images:
  - {image: victoriametrics/(victoria-metrics|victoria-logs|vmstorage), paths: {data: '{1}-data'}, working-dir: /}
  source: the flags in VictoriaMetrics' documentation
source: documented (cluster version, replication); vminsert sends new data to the nodes that are there
basis: documented
