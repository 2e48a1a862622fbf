rank: 5
about: An update whose members never serve; the template is reverted, then the pods that block the revert are deleted.
planned: true
steps:
- update: {revision: bad}
- sleep: 10m
- revert
- delete-blocking-pods: {after: 5m}
- wait-for-rollout: {within: 20m}
- wait-until-healthy: {within: 10m}
