rank: 6
about: The last member is removed and added again; its data should still exist.
planned: true
steps:
- scale: {by: -1}
- wait-for-scale: {within: 10m}
- sleep: 2m
- scale: {by: 1}
- wait-until-healthy: {within: 15m}
