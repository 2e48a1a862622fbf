name: EventStoreDB or KurrentDB
leadership: elected
recognise:
- images: [eventstore, eventstoredb, kurrentdb]
  text: cluster[_-]?size["']?[=:\s]+["']?[3-9]
failover:
  takes:
    stopped: [1, 10]
    killed: [1, 10]
    hung: [2, 15]
source: general knowledge
