rank: 2
about: The leader's node loses power; after 15 minutes an operator adds the out-of-service taint; later the node comes back.
planned: false
steps:
- crash: {nodes: [leader]}
- sleep: 15m
- out-of-service
- wait-until-healthy: {within: 10m}
- power-on
- wait-until-healthy: {within: 10m}
