name: Mosquitto or HiveMQ Edge
leadership: separate
recognise:
- images: [mosquitto, hivemq-edge]
server:
  schemes: {mqtt: 1883, mqtts: 8883}
replication:
  needed: one
  enable-with: a broker that forms a cluster, such as EMQX or VerneMQ
source: general knowledge
