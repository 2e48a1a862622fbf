manifest: redis-sentinel.yaml
program: 'time="2026-12-26T19:17:14Z" level=info msg="Redis Metrics Exporter 1.69.0-1    build date: 20250326-22:59:43    sha1: debian/sid    Go: go1.24.1    GOOS: linux    GOARCH: amd64"'
namespace: test-e00204
application: redis
replicas: {redis: 3}
pods:
  redis-0: {ip: 10.244.2.47, ready: true}
  redis-1: {ip: 10.244.1.41, ready: true}
  redis-2: {ip: 10.244.3.64, ready: true}
status:
  software: redis-sentinel
  leaders: [redis-0]
  writable: true
  can_lose: 0
  problems:
    replication-stopped: [redis-1]
  outcomes: {}
  gaps: [redis-0, redis-1, redis-2]
  roles: {redis-0: primary, redis-1: replica, redis-2: replica}
  in_sync: [redis-0, redis-2]
  lagging: []
series:
- metric: {__name__: redis_aof_last_write_status, instance: '10.244.1.41:9121', job: members, namespace: test-e00204, pod: redis-1}
  values:
  - [1798312626.63, 1.0]
  - [1798312629.636, 1.0]
  - [1798312632.63, 1.0]
- metric: {__name__: redis_aof_last_write_status, instance: '10.244.2.47:9121', job: members, namespace: test-e00204, pod: redis-0}
  values:
  - [1798312625.214, 1.0]
  - [1798312628.214, 1.0]
  - [1798312631.214, 1.0]
- metric: {__name__: redis_aof_last_write_status, instance: '10.244.3.64:9121', job: members, namespace: test-e00204, pod: redis-2}
  values:
  - [1798312624.933, 1.0]
  - [1798312627.933, 1.0]
  - [1798312630.933, 1.0]
- metric: {__name__: redis_instance_info, instance: '10.244.1.41:9121', job: members, master_replid: 17050f2028fb661df29ddb0e009a5d6c29266a5c, maxmemory_policy: noeviction, namespace: test-e00204, os: Linux 7.3.0-fc-v793 x86_64, pod: redis-1, process_id: '1', redis_build_id: e08dbad3e06f3fb, redis_mode: standalone, redis_version: 7.0.15, role: slave, run_id: a756e20c3b293de4cdc09eeea17fefd756245f4d, tcp_port: '6379'}
  values:
  - [1798312626.63, 1.0]
  - [1798312629.636, 1.0]
  - [1798312632.63, 1.0]
- metric: {__name__: redis_instance_info, instance: '10.244.2.47:9121', job: members, master_replid: 17050f2028fb661df29ddb0e009a5d6c29266a5c, maxmemory_policy: noeviction, namespace: test-e00204, os: Linux 7.3.0-fc-v793 x86_64, pod: redis-0, process_id: '1', redis_build_id: e08dbad3e06f3fb, redis_mode: standalone, redis_version: 7.0.15, role: master, run_id: 0cafb20be790ce3284fe16920d4f181847910482, tcp_port: '6379'}
  values:
  - [1798312625.214, 1.0]
  - [1798312628.214, 1.0]
  - [1798312631.214, 1.0]
- metric: {__name__: redis_instance_info, instance: '10.244.3.64:9121', job: members, master_replid: 17050f2028fb661df29ddb0e009a5d6c29266a5c, maxmemory_policy: noeviction, namespace: test-e00204, os: Linux 7.3.0-fc-v793 x86_64, pod: redis-2, process_id: '1', redis_build_id: e08dbad3e06f3fb, redis_mode: standalone, redis_version: 7.0.15, role: slave, run_id: 7fc960ba2041104f53f29842618923c1ac143560, tcp_port: '6379'}
  values:
  - [1798312624.933, 1.0]
  - [1798312627.933, 1.0]
  - [1798312630.933, 1.0]
- metric: {__name__: redis_loading_dump_file, instance: '10.244.1.41:9121', job: members, namespace: test-e00204, pod: redis-1}
  values:
  - [1798312626.63, 0.0]
  - [1798312629.636, 0.0]
  - [1798312632.63, 0.0]
- metric: {__name__: redis_loading_dump_file, instance: '10.244.2.47:9121', job: members, namespace: test-e00204, pod: redis-0}
  values:
  - [1798312625.214, 0.0]
  - [1798312628.214, 0.0]
  - [1798312631.214, 0.0]
- metric: {__name__: redis_loading_dump_file, instance: '10.244.3.64:9121', job: members, namespace: test-e00204, pod: redis-2}
  values:
  - [1798312624.933, 0.0]
  - [1798312627.933, 0.0]
  - [1798312630.933, 0.0]
- metric: {__name__: redis_master_link_up, instance: '10.244.1.41:9121', job: members, master_host: redis-0.redis-headless.test-e00204.svc.cluster.local, master_port: '6379', namespace: test-e00204, pod: redis-1}
  values:
  - [1798312626.63, 1.0]
  - [1798312629.636, 0.0]
  - [1798312632.63, 0.0]
- metric: {__name__: redis_master_link_up, instance: '10.244.3.64:9121', job: members, master_host: redis-0.redis-headless.test-e00204.svc.cluster.local, master_port: '6379', namespace: test-e00204, pod: redis-2}
  values:
  - [1798312624.933, 1.0]
  - [1798312627.933, 1.0]
  - [1798312630.933, 1.0]
- metric: {__name__: redis_master_repl_offset, instance: '10.244.1.41:9121', job: members, namespace: test-e00204, pod: redis-1}
  values:
  - [1798312626.63, 16227.0]
  - [1798312629.636, 16667.0]
  - [1798312632.63, 16667.0]
- metric: {__name__: redis_master_repl_offset, instance: '10.244.2.47:9121', job: members, namespace: test-e00204, pod: redis-0}
  values:
  - [1798312625.214, 15787.0]
  - [1798312628.214, 16447.0]
  - [1798312631.214, 17107.0]
- metric: {__name__: redis_master_repl_offset, instance: '10.244.3.64:9121', job: members, namespace: test-e00204, pod: redis-2}
  values:
  - [1798312624.933, 15787.0]
  - [1798312627.933, 16667.0]
  - [1798312630.933, 17107.0]
- metric: {__name__: redis_rdb_last_bgsave_status, instance: '10.244.1.41:9121', job: members, namespace: test-e00204, pod: redis-1}
  values:
  - [1798312626.63, 1.0]
  - [1798312629.636, 1.0]
  - [1798312632.63, 1.0]
- metric: {__name__: redis_rdb_last_bgsave_status, instance: '10.244.2.47:9121', job: members, namespace: test-e00204, pod: redis-0}
  values:
  - [1798312625.214, 1.0]
  - [1798312628.214, 1.0]
  - [1798312631.214, 1.0]
- metric: {__name__: redis_rdb_last_bgsave_status, instance: '10.244.3.64:9121', job: members, namespace: test-e00204, pod: redis-2}
  values:
  - [1798312624.933, 1.0]
  - [1798312627.933, 1.0]
  - [1798312630.933, 1.0]
- metric: {__name__: redis_slave_repl_offset, instance: '10.244.1.41:9121', job: members, master_host: redis-0.redis-headless.test-e00204.svc.cluster.local, master_port: '6379', namespace: test-e00204, pod: redis-1}
  values:
  - [1798312626.63, 16227.0]
  - [1798312629.636, 16667.0]
  - [1798312632.63, 16667.0]
- metric: {__name__: redis_slave_repl_offset, instance: '10.244.3.64:9121', job: members, master_host: redis-0.redis-headless.test-e00204.svc.cluster.local, master_port: '6379', namespace: test-e00204, pod: redis-2}
  values:
  - [1798312624.933, 15787.0]
  - [1798312627.933, 16667.0]
  - [1798312630.933, 17107.0]
- metric: {__name__: up, instance: '10.244.1.41:9121', job: members, namespace: test-e00204, pod: redis-1}
  values:
  - [1798312626.63, 1.0]
  - [1798312629.636, 1.0]
  - [1798312632.63, 1.0]
- metric: {__name__: up, instance: '10.244.2.47:9121', job: members, namespace: test-e00204, pod: redis-0}
  values:
  - [1798312625.214, 1.0]
  - [1798312628.214, 1.0]
  - [1798312631.214, 1.0]
- metric: {__name__: up, instance: '10.244.3.64:9121', job: members, namespace: test-e00204, pod: redis-2}
  values:
  - [1798312624.933, 1.0]
  - [1798312627.933, 1.0]
  - [1798312630.933, 1.0]
