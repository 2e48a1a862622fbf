rank: 19
about: The leader's pod is deleted, and members need five minutes to start, as in a crash recovery.
planned: true
default: false
steps:
- slow-start: {takes: 5m}
- delete-pod: {of: leader}
- wait-until-healthy: {within: 20m}
