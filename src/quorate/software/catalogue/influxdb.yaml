name: InfluxDB
leadership: separate
recognise:
- images: [influxdb]
replication:
  needed: one
  enable-with: InfluxDB Enterprise, or writes to two servers
source: general knowledge
