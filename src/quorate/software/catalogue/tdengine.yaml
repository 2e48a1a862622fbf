name: TDengine
leadership: shared
recognise:
- images: [tdengine]
settings:
  copies:
    default: "1"
replication:
  factor-setting: copies
  enable-with: databases with REPLICA 3
failover:
  takes:
    stopped: [0, 5]
    killed: [1, 5]
    hung: [1, 5]
assumes: databases with one copy, as TDengine creates them (--set copies=3 for REPLICA 3)
source: documented, not measured (CREATE DATABASE); the times are from general knowledge
