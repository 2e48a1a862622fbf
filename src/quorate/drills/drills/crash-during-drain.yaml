rank: 17
about: While one node is drained, the leader's node loses power for 20 minutes.
planned: false
default: false
steps:
- drain: {nodes: follower, within: 10m}
- crash: {nodes: leader}
- sleep: 20m
- power-on
- uncordon
- wait-until-healthy: {within: 10m}
