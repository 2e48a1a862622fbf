name: InfluxDB
leadership: separate
recognise:
- images: [influxdb]
replication:
  needed: one
  enable-with: InfluxDB Enterprise, or writes to two servers
storage:
  second-server: refuses
source: general knowledge
