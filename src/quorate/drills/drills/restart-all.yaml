rank: 16
about: All members are deleted at the same time and must form the cluster again.
planned: false
default: false
steps:
- delete-pod: {of: all}
- wait-until-healthy: {within: 15m}
