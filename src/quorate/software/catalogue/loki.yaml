name: Loki, Mimir, Tempo or Pyroscope
rank: 40
leadership: shared
recognise:
- images: [loki, mimir, tempo, cortex, pyroscope]
settings:
  replication-factor:
    read: replication_factor["']?:\s*(\d+)
    default: "3"
replication:
  factor-setting: replication-factor
  zone-aware-if: zone_awareness_enabled["']?:\s*true
members:
  any-name: true
  grows: true
health:
  probes:
  - read: /ready
    tells: member
source: general knowledge
