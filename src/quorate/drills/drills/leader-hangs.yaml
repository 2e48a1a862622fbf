rank: 23
about: The leader hangs for a minute and goes on.
planned: false
steps:
- hang: {of: leader}
- sleep: 1m
- go-on
- wait-until-healthy: {within: 10m}
