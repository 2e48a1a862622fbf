rank: 15
about: The leader's volume is lost; its PVC and pod are deleted, and the member starts empty.
planned: false
steps:
- lose-volume: {of: leader}
- wait-until-healthy: {within: 15m}
