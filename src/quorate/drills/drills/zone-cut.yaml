rank: 13
about: The network between the leader's zone and the others is cut for ten minutes.
planned: false
default: false
steps:
- cut-network: {zone-of: leader}
- sleep: 10m
- restore-network
- wait-until-healthy: {within: 10m}
