name: Consul
rank: 60
leadership: elected
recognise:
- images: [consul]
- text: -bootstrap-expect\b|["']?bootstrap_expect["']?\s*[:=]
settings:
  raft-multiplier:
    read: raft_multiplier["']?\s*[:=]\s*"?(\d+)
    default: "5"
failover:
  takes:
    stopped: {of: raft-multiplier, times: [1, 2]}
    killed: {of: raft-multiplier, times: [1, 2]}
    hung: {of: raft-multiplier, times: [1, 2]}
members:
  any-name: true
  grows: true
health:
  probes:
  - read: status/leader|operator raft
    tells: group
source: documented (Server Performance)
