rank: 23
about: The leader hangs for a minute, then resumes.
planned: false
steps:
- hang: {of: leader}
- sleep: 1m
- resume
- wait-until-healthy: {within: 10m}
