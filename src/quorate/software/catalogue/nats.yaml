name: NATS with JetStream
rank: 40
leadership: shared
recognise:
- images: [nats]
  text: ^\s*["']?jetstream["']?\s*[:={]|(?:^|\s)(?:-js|--jetstream)\b
settings:
  copies:
    default: "3"
server:
  names: [nats]
  port: 4222
  peer-ports: [6222]
  keeps: [messages]
replication:
  factor-setting: copies
failover:
  takes:
    stopped: [0.05, 0.36]
    killed: [4.1, 8.2]
    hung: [4.1, 7.4]
  recovery-takes: [4, 5.5]
members:
  start-takes: 0.5
  grows: true
health:
  probes:
  - read: js-(?:server|enabled)-only
    tells: process
  - read: /healthz
    tells: group
source: measured with NATS 2.15.1, 3 copies of the stream
measured:
  stopped: [0.05, 0.36]
  killed: [4.1, 8.2]
  hung: [4.1, 7.4]
