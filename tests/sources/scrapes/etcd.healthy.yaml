manifest: etcd.yaml
program: etcd 3.4.23
namespace: test-030d84
application: etcd
replicas: {etcd: 3}
pods:
  etcd-0: {ip: 10.244.1.26, ready: false}
  etcd-1: {ip: 10.244.3.45, ready: false}
  etcd-2: {ip: 10.244.2.35, ready: false}
status:
  software: etcd
  leaders: [etcd-2]
  writable: true
  can_lose: 1
  problems: {}
  outcomes: {}
  gaps: []
  roles: {etcd-0: follower, etcd-1: follower, etcd-2: leader}
  in_sync: [etcd-0, etcd-1, etcd-2]
  lagging: []
series:
- metric: {__name__: etcd_mvcc_db_total_size_in_bytes, instance: '10.244.1.26:2381', job: members, namespace: test-030d84, pod: etcd-0}
  values:
  - [1798312290.862, 20480.0]
  - [1798312293.862, 20480.0]
  - [1798312296.862, 20480.0]
- metric: {__name__: etcd_mvcc_db_total_size_in_bytes, instance: '10.244.2.35:2381', job: members, namespace: test-030d84, pod: etcd-2}
  values:
  - [1798312290.9, 20480.0]
  - [1798312293.9, 20480.0]
  - [1798312296.9, 20480.0]
- metric: {__name__: etcd_mvcc_db_total_size_in_bytes, instance: '10.244.3.45:2381', job: members, namespace: test-030d84, pod: etcd-1}
  values:
  - [1798312292.056, 20480.0]
  - [1798312295.056, 20480.0]
  - [1798312298.056, 20480.0]
- metric: {__name__: etcd_server_has_leader, instance: '10.244.1.26:2381', job: members, namespace: test-030d84, pod: etcd-0}
  values:
  - [1798312290.862, 1.0]
  - [1798312293.862, 1.0]
  - [1798312296.862, 1.0]
- metric: {__name__: etcd_server_has_leader, instance: '10.244.2.35:2381', job: members, namespace: test-030d84, pod: etcd-2}
  values:
  - [1798312290.9, 1.0]
  - [1798312293.9, 1.0]
  - [1798312296.9, 1.0]
- metric: {__name__: etcd_server_has_leader, instance: '10.244.3.45:2381', job: members, namespace: test-030d84, pod: etcd-1}
  values:
  - [1798312292.056, 1.0]
  - [1798312295.056, 1.0]
  - [1798312298.056, 1.0]
- metric: {__name__: etcd_server_is_leader, instance: '10.244.1.26:2381', job: members, namespace: test-030d84, pod: etcd-0}
  values:
  - [1798312290.862, 0.0]
  - [1798312293.862, 0.0]
  - [1798312296.862, 0.0]
- metric: {__name__: etcd_server_is_leader, instance: '10.244.2.35:2381', job: members, namespace: test-030d84, pod: etcd-2}
  values:
  - [1798312290.9, 1.0]
  - [1798312293.9, 1.0]
  - [1798312296.9, 1.0]
- metric: {__name__: etcd_server_is_leader, instance: '10.244.3.45:2381', job: members, namespace: test-030d84, pod: etcd-1}
  values:
  - [1798312292.056, 0.0]
  - [1798312295.056, 0.0]
  - [1798312298.056, 0.0]
- metric: {__name__: etcd_server_is_learner, instance: '10.244.1.26:2381', job: members, namespace: test-030d84, pod: etcd-0}
  values:
  - [1798312290.862, 0.0]
  - [1798312293.862, 0.0]
  - [1798312296.862, 0.0]
- metric: {__name__: etcd_server_is_learner, instance: '10.244.2.35:2381', job: members, namespace: test-030d84, pod: etcd-2}
  values:
  - [1798312290.9, 0.0]
  - [1798312293.9, 0.0]
  - [1798312296.9, 0.0]
- metric: {__name__: etcd_server_is_learner, instance: '10.244.3.45:2381', job: members, namespace: test-030d84, pod: etcd-1}
  values:
  - [1798312292.056, 0.0]
  - [1798312295.056, 0.0]
  - [1798312298.056, 0.0]
- metric: {__name__: etcd_server_proposals_applied_total, instance: '10.244.1.26:2381', job: members, namespace: test-030d84, pod: etcd-0}
  values:
  - [1798312290.862, 15.0]
  - [1798312293.862, 18.0]
  - [1798312296.862, 18.0]
- metric: {__name__: etcd_server_proposals_applied_total, instance: '10.244.2.35:2381', job: members, namespace: test-030d84, pod: etcd-2}
  values:
  - [1798312290.9, 15.0]
  - [1798312293.9, 18.0]
  - [1798312296.9, 18.0]
- metric: {__name__: etcd_server_proposals_applied_total, instance: '10.244.3.45:2381', job: members, namespace: test-030d84, pod: etcd-1}
  values:
  - [1798312292.056, 15.0]
  - [1798312295.056, 18.0]
  - [1798312298.056, 19.0]
- metric: {__name__: etcd_server_quota_backend_bytes, instance: '10.244.1.26:2381', job: members, namespace: test-030d84, pod: etcd-0}
  values:
  - [1798312290.862, 2147483648.0]
  - [1798312293.862, 2147483648.0]
  - [1798312296.862, 2147483648.0]
- metric: {__name__: etcd_server_quota_backend_bytes, instance: '10.244.2.35:2381', job: members, namespace: test-030d84, pod: etcd-2}
  values:
  - [1798312290.9, 2147483648.0]
  - [1798312293.9, 2147483648.0]
  - [1798312296.9, 2147483648.0]
- metric: {__name__: etcd_server_quota_backend_bytes, instance: '10.244.3.45:2381', job: members, namespace: test-030d84, pod: etcd-1}
  values:
  - [1798312292.056, 2147483648.0]
  - [1798312295.056, 2147483648.0]
  - [1798312298.056, 2147483648.0]
- metric: {__name__: etcd_server_version, instance: '10.244.1.26:2381', job: members, namespace: test-030d84, pod: etcd-0, server_version: 3.4.23}
  values:
  - [1798312290.862, 1.0]
  - [1798312293.862, 1.0]
  - [1798312296.862, 1.0]
- metric: {__name__: etcd_server_version, instance: '10.244.2.35:2381', job: members, namespace: test-030d84, pod: etcd-2, server_version: 3.4.23}
  values:
  - [1798312290.9, 1.0]
  - [1798312293.9, 1.0]
  - [1798312296.9, 1.0]
- metric: {__name__: etcd_server_version, instance: '10.244.3.45:2381', job: members, namespace: test-030d84, pod: etcd-1, server_version: 3.4.23}
  values:
  - [1798312292.056, 1.0]
  - [1798312295.056, 1.0]
  - [1798312298.056, 1.0]
- metric: {__name__: up, instance: '10.244.1.26:2381', job: members, namespace: test-030d84, pod: etcd-0}
  values:
  - [1798312290.862, 1.0]
  - [1798312293.862, 1.0]
  - [1798312296.862, 1.0]
- metric: {__name__: up, instance: '10.244.2.35:2381', job: members, namespace: test-030d84, pod: etcd-2}
  values:
  - [1798312290.9, 1.0]
  - [1798312293.9, 1.0]
  - [1798312296.9, 1.0]
- metric: {__name__: up, instance: '10.244.3.45:2381', job: members, namespace: test-030d84, pod: etcd-1}
  values:
  - [1798312292.056, 1.0]
  - [1798312295.056, 1.0]
  - [1798312298.056, 1.0]
