rank: 14
about: The leader's volume is full; space is freed after 30 minutes.
planned: false
default: false
steps:
- fill-disk: {of: leader}
- sleep: 30m
- free-disk
- wait-until-healthy: {within: 10m}
