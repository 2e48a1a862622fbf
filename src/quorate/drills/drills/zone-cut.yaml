rank: 13
about: The leader's zone is partitioned from the others for ten minutes.
planned: false
default: false
steps:
- cut-network: {zone-of: leader}
- sleep: 10m
- restore-network
- wait-until-healthy: {within: 10m}
