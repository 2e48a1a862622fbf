rank: 7
about: The leader's pod is deleted manually.
planned: true
steps:
- delete-pod: {of: leader}
- wait-until-healthy: {within: 10m}
