name: SeaweedFS' volume servers
leadership: shared
recognise:
- images: [seaweedfs, weed]
  text: ^volume\b|\bweed\b[^|&;\n]*\svolume\b
depends-on: [seaweedfs-master]
settings:
  copies:
    default: "1"
replication:
  needed: one
  factor-setting: copies
  writes-anywhere: true
  enable-with: -defaultReplication=001 for the masters
failover:
  votes: elsewhere
assumes: files with one copy, as the masters place them by default (--set copies=2 for the replication 001)
source: documented, not measured (Replication)
