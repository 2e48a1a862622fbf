rank: 16
about: All members are deleted at the same time and must form the group again.
planned: false
default: false
steps:
- delete-pod: {of: all}
- wait-until-healthy: {within: 15m}
