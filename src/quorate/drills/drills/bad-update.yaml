rank: 5
about: An update whose pods never become ready is rolled back; the pods that block the rollback are deleted.
planned: true
steps:
- update: {revision: bad}
- sleep: 10m
- revert
- delete-blocking-pods: {after: 5m}
- wait-for-rollout: {within: 20m}
- wait-until-healthy: {within: 10m}
