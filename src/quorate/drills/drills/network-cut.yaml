rank: 12
about: The leader's node is partitioned from the network for five minutes, and keeps running.
planned: false
default: false
steps:
- cut-network: {around: leader}
- sleep: 5m
- restore-network
- wait-until-healthy: {within: 10m}
