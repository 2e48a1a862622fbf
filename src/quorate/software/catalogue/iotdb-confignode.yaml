name: IoTDB's confignodes
leadership: elected
recognise:
- images: [iotdb-confignode]
- images: [iotdb]
  text: start-confignode|^StatefulSet \S*confignode
failover:
  takes:
    stopped: [0, 5]
    killed: [1, 5]
    hung: [1, 5]
source: general knowledge
