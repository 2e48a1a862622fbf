rank: 18
about: No image can be pulled for half an hour. A member's container is killed, then the leader's node is drained.
planned: false
default: false
steps:
- registry-down
- kill: {of: follower}
- sleep: 2m
- drain: {nodes: leader, within: 10m}
- sleep: 18m
- registry-up
- uncordon
- wait-until-healthy: {within: 15m}
