rank: 21
about: An update; an hour later, members that a partition has kept at the old revision are updated manually.
planned: true
default: false
steps:
- update: {revision: good}
- wait-for-rollout: {within: 30m}
- sleep: 1h
- finish-update
- wait-for-rollout: {within: 30m}
- wait-until-healthy: {within: 10m}
