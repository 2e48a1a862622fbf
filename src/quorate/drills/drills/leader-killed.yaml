rank: 22
about: The leader's container is OOM-killed and restarted in place.
planned: false
default: false
steps:
- kill: {of: leader}
- wait-until-healthy: {within: 10m}
