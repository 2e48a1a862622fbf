name: RethinkDB
leadership: shared
recognise:
- images: [rethinkdb]
settings:
  copies:
    default: "1"
replication:
  factor-setting: copies
  enable-with: three copies of each table (reconfigure with replicas 3)
failover:
  takes:
    stopped: [0, 3]
    killed: [1, 5]
    hung: [10, 15]
assumes: tables with one copy, as RethinkDB creates them (--set copies=3 if they were reconfigured)
source: documented, not measured (Failover; five missed heartbeats of 2 s); elections are from general knowledge
