name: unknown software
rank: 100
leadership: separate
known: false
health:
  group-probes:
  - read: \bcluster[ _-]health\b
