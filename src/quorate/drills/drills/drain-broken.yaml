rank: 18
about: A member is broken and stays unready; its node is drained to move it.
planned: false
default: false
steps:
- break: {of: follower}
- sleep: 3m
- drain: {nodes: broken, within: 10m}
- uncordon
- wait-until-healthy: {within: 10m}
