name: Mosquitto or HiveMQ Edge
leadership: separate
recognise:
- images: [mosquitto, hivemq-edge]
replication:
  needed: one
  enable-with: a broker that forms a cluster, such as EMQX or VerneMQ
source: general knowledge
