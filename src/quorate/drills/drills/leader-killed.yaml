rank: 22
about: The leader's container is killed for lack of memory, and restarted in place.
planned: false
default: false
steps:
- kill: {of: leader}
- wait-until-healthy: {within: 10m}
