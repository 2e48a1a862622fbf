manifest: etcd.yaml
program: etcd 3.4.23
namespace: test-12d662
application: etcd
replicas: {etcd: 1}
pods:
  etcd-0: {ip: 10.244.1.51, ready: true}
status:
  software: etcd
  leaders: []
  writable: false
  can_lose: 0
  problems:
    no-quorum: [etcd-0]
    no-leader: []
  outcomes: {}
  gaps: []
  roles: {etcd-0: follower}
  in_sync: []
  lagging: []
series:
- metric: {__name__: etcd_mvcc_db_total_size_in_bytes, instance: '10.244.1.51:2381', job: members, namespace: test-12d662, pod: etcd-0}
  values:
  - [1798313122.533, 20480.0]
  - [1798313125.53, 20480.0]
  - [1798313128.536, 20480.0]
- metric: {__name__: etcd_mvcc_db_total_size_in_bytes, instance: '10.244.2.63:2381', job: members, namespace: test-12d662, pod: etcd-1}
  values:
  - [1798313115.803, 28672.0]
  - [1798313118.808, 28672.0]
  - [1798313121.803, 28672.0]
- metric: {__name__: etcd_mvcc_db_total_size_in_bytes, instance: '10.244.3.79:2381', job: members, namespace: test-12d662, pod: etcd-2}
  values:
  - [1798313115.749, 24576.0]
  - [1798313118.749, 24576.0]
  - [1798313121.749, 24576.0]
- metric: {__name__: etcd_server_has_leader, instance: '10.244.1.51:2381', job: members, namespace: test-12d662, pod: etcd-0}
  values:
  - [1798313122.533, 1.0]
  - [1798313125.53, 1.0]
  - [1798313128.536, 0.0]
- metric: {__name__: etcd_server_has_leader, instance: '10.244.2.63:2381', job: members, namespace: test-12d662, pod: etcd-1}
  values:
  - [1798313115.803, 1.0]
  - [1798313118.808, 1.0]
  - [1798313121.803, 1.0]
- metric: {__name__: etcd_server_has_leader, instance: '10.244.3.79:2381', job: members, namespace: test-12d662, pod: etcd-2}
  values:
  - [1798313115.749, 1.0]
  - [1798313118.749, 1.0]
  - [1798313121.749, 1.0]
- metric: {__name__: etcd_server_is_leader, instance: '10.244.1.51:2381', job: members, namespace: test-12d662, pod: etcd-0}
  values:
  - [1798313122.533, 0.0]
  - [1798313125.53, 1.0]
  - [1798313128.536, 0.0]
- metric: {__name__: etcd_server_is_leader, instance: '10.244.2.63:2381', job: members, namespace: test-12d662, pod: etcd-1}
  values:
  - [1798313115.803, 1.0]
  - [1798313118.808, 1.0]
  - [1798313121.803, 1.0]
- metric: {__name__: etcd_server_is_leader, instance: '10.244.3.79:2381', job: members, namespace: test-12d662, pod: etcd-2}
  values:
  - [1798313115.749, 0.0]
  - [1798313118.749, 0.0]
  - [1798313121.749, 0.0]
- metric: {__name__: etcd_server_is_learner, instance: '10.244.1.51:2381', job: members, namespace: test-12d662, pod: etcd-0}
  values:
  - [1798313122.533, 0.0]
  - [1798313125.53, 0.0]
  - [1798313128.536, 0.0]
- metric: {__name__: etcd_server_is_learner, instance: '10.244.2.63:2381', job: members, namespace: test-12d662, pod: etcd-1}
  values:
  - [1798313115.803, 0.0]
  - [1798313118.808, 0.0]
  - [1798313121.803, 0.0]
- metric: {__name__: etcd_server_is_learner, instance: '10.244.3.79:2381', job: members, namespace: test-12d662, pod: etcd-2}
  values:
  - [1798313115.749, 0.0]
  - [1798313118.749, 0.0]
  - [1798313121.749, 0.0]
- metric: {__name__: etcd_server_proposals_applied_total, instance: '10.244.1.51:2381', job: members, namespace: test-12d662, pod: etcd-0}
  values:
  - [1798313122.533, 31.0]
  - [1798313125.53, 33.0]
  - [1798313128.536, 33.0]
- metric: {__name__: etcd_server_proposals_applied_total, instance: '10.244.2.63:2381', job: members, namespace: test-12d662, pod: etcd-1}
  values:
  - [1798313115.803, 28.0]
  - [1798313118.808, 29.0]
  - [1798313121.803, 31.0]
- metric: {__name__: etcd_server_proposals_applied_total, instance: '10.244.3.79:2381', job: members, namespace: test-12d662, pod: etcd-2}
  values:
  - [1798313115.749, 28.0]
  - [1798313118.749, 29.0]
  - [1798313121.749, 31.0]
- metric: {__name__: etcd_server_quota_backend_bytes, instance: '10.244.1.51:2381', job: members, namespace: test-12d662, pod: etcd-0}
  values:
  - [1798313122.533, 2147483648.0]
  - [1798313125.53, 2147483648.0]
  - [1798313128.536, 2147483648.0]
- metric: {__name__: etcd_server_quota_backend_bytes, instance: '10.244.2.63:2381', job: members, namespace: test-12d662, pod: etcd-1}
  values:
  - [1798313115.803, 2147483648.0]
  - [1798313118.808, 2147483648.0]
  - [1798313121.803, 2147483648.0]
- metric: {__name__: etcd_server_quota_backend_bytes, instance: '10.244.3.79:2381', job: members, namespace: test-12d662, pod: etcd-2}
  values:
  - [1798313115.749, 2147483648.0]
  - [1798313118.749, 2147483648.0]
  - [1798313121.749, 2147483648.0]
- metric: {__name__: etcd_server_version, instance: '10.244.1.51:2381', job: members, namespace: test-12d662, pod: etcd-0, server_version: 3.4.23}
  values:
  - [1798313122.533, 1.0]
  - [1798313125.53, 1.0]
  - [1798313128.536, 1.0]
- metric: {__name__: etcd_server_version, instance: '10.244.2.63:2381', job: members, namespace: test-12d662, pod: etcd-1, server_version: 3.4.23}
  values:
  - [1798313115.803, 1.0]
  - [1798313118.808, 1.0]
  - [1798313121.803, 1.0]
- metric: {__name__: etcd_server_version, instance: '10.244.3.79:2381', job: members, namespace: test-12d662, pod: etcd-2, server_version: 3.4.23}
  values:
  - [1798313115.749, 1.0]
  - [1798313118.749, 1.0]
  - [1798313121.749, 1.0]
- metric: {__name__: up, instance: '10.244.1.51:2381', job: members, namespace: test-12d662, pod: etcd-0}
  values:
  - [1798313122.533, 1.0]
  - [1798313125.53, 1.0]
  - [1798313128.536, 1.0]
- metric: {__name__: up, instance: '10.244.2.63:2381', job: members, namespace: test-12d662, pod: etcd-1}
  values:
  - [1798313118.808, 1.0]
  - [1798313121.803, 1.0]
  - [1798313124.803, 0.0]
- metric: {__name__: up, instance: '10.244.3.79:2381', job: members, namespace: test-12d662, pod: etcd-2}
  values:
  - [1798313118.749, 1.0]
  - [1798313121.749, 1.0]
  - [1798313124.749, 0.0]
