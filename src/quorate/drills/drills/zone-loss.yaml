rank: 3
about: All nodes in the leader's zone, or in a zone that the quorum needs, lose power for 20 minutes.
planned: false
steps:
- crash: {zone-of: leader}
- sleep: 20m
- power-on
- wait-until-healthy: {within: 15m}
