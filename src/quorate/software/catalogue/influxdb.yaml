name: InfluxDB
leadership: separate
recognise:
- images: [influxdb]
replication:
  needed: one
  enable-with: InfluxDB Enterprise, or writes to two servers
storage:
  second-server: refuses
  directories:
  - image: ^docker\.io/(?:library/)?influxdb:2
    path: /var/lib/influxdb2
source: general knowledge
