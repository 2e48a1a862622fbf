rank: 1
about: Two nodes with members are drained at the same time, as in a node upgrade; PodDisruptionBudgets are respected.
planned: true
steps:
- drain: {nodes: [leader, follower], within: 10m, maintenance: 5m}
- wait-until-healthy: {within: 10m}
- uncordon
- wait-until-healthy: {within: 10m}
