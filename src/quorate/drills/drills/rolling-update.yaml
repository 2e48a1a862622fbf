rank: 4
about: The pod template changes and every member is replaced, as the StatefulSet's update strategy says.
planned: true
steps:
- update: {revision: good}
- wait-for-rollout: {within: 30m}
- wait-until-healthy: {within: 10m}
