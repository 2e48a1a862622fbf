name: a part of Loki, Mimir, Tempo or Pyroscope
rank: 30
leadership: separate
recognise:
- images: [loki, mimir, tempo, cortex, pyroscope]
  text: -target=(?:querier|query|read|index-gateway|store-gateway|compactor|ruler|distributor|gateway|backend|bloom|alertmanager|overrides)
replication:
  needed: one
storage:
  holds-data: false
source: general knowledge
