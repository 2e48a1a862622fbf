about: The nodes are replaced one by one; in the middle of it a member hangs for two minutes.
planned: true
steps:
- replace-nodes: {of: 1, within: 10m}
- hang: follower
- sleep: 2m
- resume
- wait-until-healthy
- replace-nodes: {of: [follower], within: 10m}
