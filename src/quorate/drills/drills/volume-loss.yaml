rank: 15
about: The leader's disk is lost; an operator deletes its claim and its pod, and the member begins empty.
planned: false
steps:
- lose-volume: {of: leader}
- wait-until-healthy: {within: 15m}
