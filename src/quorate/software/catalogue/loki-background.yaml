name: a part of Loki, Mimir, Tempo or Pyroscope that works in the background
rank: 28
leadership: separate
recognise:
- images: [loki, mimir, tempo, cortex, pyroscope]
  text: -target=(?:compactor|overrides-exporter|bloom[\w-]*)\b
replication:
  needed: one
storage:
  holds-data: false
clients:
  without-it: old data is compacted later
source: general knowledge
