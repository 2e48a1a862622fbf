name: NATS with JetStream
rank: 40
leadership: shared
recognise:
- images: [nats]
  text: ^\s*["']?jetstream["']?\s*[:={]|(?:^|\s)(?:-js|--jetstream)\b
settings:
  replication-factor:
    default: "3"
server:
  names: [nats]
  port: 4222
  peer-ports: [6222]
  keeps: [messages]
replication:
  factor-setting: replication-factor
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
    checks: process
  - read: /healthz
    checks: group
source: measured with NATS 2.15.1, 3 stream replicas
measured:
  stopped: [0.05, 0.36]
  killed: [4.1, 8.2]
  hung: [4.1, 7.4]
