name: Kafka Connect or MirrorMaker
rank: 30
leadership: separate
recognise:
- images: [kafka, cp-server]
  text: (?:^|[/\s])(?:kafka_connect_run|kafka_mirror_maker\w*_run|connect-distributed|connect-standalone|connect-mirror-maker|kafka-mirror-maker)(?:\.sh)?(?:\s|$)
replication:
  needed: one
storage:
  holds-data: false
source: general knowledge; its offsets and settings are in Kafka
