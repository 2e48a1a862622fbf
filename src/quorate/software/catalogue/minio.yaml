name: MinIO or RustFS with erasure coding
rank: 40
leadership: shared
recognise:
- images: [minio, aistor, rustfs]
  text: \{(\d+)\.\.\.(?!\1\})\d+\}|https?://\S+\s+https?://\S+|^MINIO_DISTRIBUTED_(?:MODE_ENABLED=(?:yes|true)|NODES=)
health:
  probes:
  - read: health/cluster
    checks: group
  group-probes:
  - read: /minio/health/cluster
    instead: /minio/health/ready
source: documented (docs/distributed); with more than ten members, or parity of one's own, more of them must serve than a majority
basis: documented
