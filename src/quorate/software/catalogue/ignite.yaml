name: Apache Ignite
leadership: shared
recognise:
- images: [ignite, gridgain, gridgain-community]
settings:
  copies:
    read: name="backups"\s+value="(\d+)
    default: "1"
    add: 1
replication:
  needed: one
  factor-setting: copies
  writes-anywhere: true
  enable-with: caches with backups="1"
failover:
  votes: one
members:
  any-name: true
source: general knowledge; without backups each piece of data has one copy
