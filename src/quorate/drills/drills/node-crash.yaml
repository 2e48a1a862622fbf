rank: 2
about: The leader's node loses power; it gets the out-of-service taint after 15 minutes, and comes back later.
planned: false
steps:
- crash: {nodes: [leader]}
- sleep: 15m
- out-of-service
- wait-until-healthy: {within: 10m}
- power-on
- wait-until-healthy: {within: 10m}
