manifest: redis-sentinel.yaml
program: redis_exporter 1.69.0
namespace: test-715909
application: redis
replicas: {redis: 3}
pods:
  redis-0: {ip: 10.244.3.84, ready: true}
  redis-1: {ip: 10.244.2.66, ready: true}
  redis-2: {ip: 10.244.1.54, ready: true}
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
- metric: {__name__: redis_aof_last_write_status, instance: '10.244.1.54:9121', job: members, namespace: test-715909, pod: redis-2}
  values:
  - [1798313201.661, 1.0]
  - [1798313204.661, 1.0]
  - [1798313207.661, 1.0]
- metric: {__name__: redis_aof_last_write_status, instance: '10.244.2.66:9121', job: members, namespace: test-715909, pod: redis-1}
  values:
  - [1798313200.999, 1.0]
  - [1798313203.996, 1.0]
  - [1798313206.996, 1.0]
- metric: {__name__: redis_aof_last_write_status, instance: '10.244.3.84:9121', job: members, namespace: test-715909, pod: redis-0}
  values:
  - [1798313201.718, 1.0]
  - [1798313204.718, 1.0]
  - [1798313207.718, 1.0]
- metric: {__name__: redis_instance_info, instance: '10.244.1.54:9121', job: members, master_replid: fddcef828fdec2a942a6a63f664fcf5597c17c2f, maxmemory_policy: noeviction, namespace: test-715909, os: Linux 7.3.0-fc-v793 x86_64, pod: redis-2, process_id: '1', redis_build_id: e08dbad3e06f3fb, redis_mode: standalone, redis_version: 7.0.15, role: slave, run_id: 7fa45a11110659fdcfeb89e8d4653263187dfb4e, tcp_port: '6379'}
  values:
  - [1798313201.661, 1.0]
  - [1798313204.661, 1.0]
  - [1798313207.661, 1.0]
- metric: {__name__: redis_instance_info, instance: '10.244.2.66:9121', job: members, master_replid: fddcef828fdec2a942a6a63f664fcf5597c17c2f, maxmemory_policy: noeviction, namespace: test-715909, os: Linux 7.3.0-fc-v793 x86_64, pod: redis-1, process_id: '1', redis_build_id: e08dbad3e06f3fb, redis_mode: standalone, redis_version: 7.0.15, role: slave, run_id: 4afe123ba366a1a5674934eaa6046cc3f161fc54, tcp_port: '6379'}
  values:
  - [1798313200.999, 1.0]
  - [1798313203.996, 1.0]
  - [1798313206.996, 1.0]
- metric: {__name__: redis_instance_info, instance: '10.244.3.84:9121', job: members, master_replid: fddcef828fdec2a942a6a63f664fcf5597c17c2f, maxmemory_policy: noeviction, namespace: test-715909, os: Linux 7.3.0-fc-v793 x86_64, pod: redis-0, process_id: '1', redis_build_id: e08dbad3e06f3fb, redis_mode: standalone, redis_version: 7.0.15, role: master, run_id: 7f2d908fb7e22904676f9d264c787b7c0fa64fe8, tcp_port: '6379'}
  values:
  - [1798313201.718, 1.0]
  - [1798313204.718, 1.0]
  - [1798313207.718, 1.0]
- metric: {__name__: redis_loading_dump_file, instance: '10.244.1.54:9121', job: members, namespace: test-715909, pod: redis-2}
  values:
  - [1798313201.661, 0.0]
  - [1798313204.661, 0.0]
  - [1798313207.661, 0.0]
- metric: {__name__: redis_loading_dump_file, instance: '10.244.2.66:9121', job: members, namespace: test-715909, pod: redis-1}
  values:
  - [1798313200.999, 0.0]
  - [1798313203.996, 0.0]
  - [1798313206.996, 0.0]
- metric: {__name__: redis_loading_dump_file, instance: '10.244.3.84:9121', job: members, namespace: test-715909, pod: redis-0}
  values:
  - [1798313201.718, 0.0]
  - [1798313204.718, 0.0]
  - [1798313207.718, 0.0]
- metric: {__name__: redis_master_link_up, instance: '10.244.1.54:9121', job: members, master_host: redis-0.redis-headless.test-715909.svc.cluster.local, master_port: '6379', namespace: test-715909, pod: redis-2}
  values:
  - [1798313201.661, 1.0]
  - [1798313204.661, 1.0]
  - [1798313207.661, 1.0]
- metric: {__name__: redis_master_link_up, instance: '10.244.2.66:9121', job: members, master_host: redis-0.redis-headless.test-715909.svc.cluster.local, master_port: '6379', namespace: test-715909, pod: redis-1}
  values:
  - [1798313200.999, 1.0]
  - [1798313203.996, 0.0]
  - [1798313206.996, 0.0]
- metric: {__name__: redis_master_repl_offset, instance: '10.244.1.54:9121', job: members, namespace: test-715909, pod: redis-2}
  values:
  - [1798313201.661, 16822.0]
  - [1798313204.661, 17922.0]
  - [1798313207.661, 18802.0]
- metric: {__name__: redis_master_repl_offset, instance: '10.244.2.66:9121', job: members, namespace: test-715909, pod: redis-1}
  values:
  - [1798313200.999, 16602.0]
  - [1798313203.996, 17262.0]
  - [1798313206.996, 17262.0]
- metric: {__name__: redis_master_repl_offset, instance: '10.244.3.84:9121', job: members, namespace: test-715909, pod: redis-0}
  values:
  - [1798313201.718, 16822.0]
  - [1798313204.718, 17922.0]
  - [1798313207.718, 19682.0]
- metric: {__name__: redis_rdb_last_bgsave_status, instance: '10.244.1.54:9121', job: members, namespace: test-715909, pod: redis-2}
  values:
  - [1798313201.661, 1.0]
  - [1798313204.661, 1.0]
  - [1798313207.661, 1.0]
- metric: {__name__: redis_rdb_last_bgsave_status, instance: '10.244.2.66:9121', job: members, namespace: test-715909, pod: redis-1}
  values:
  - [1798313200.999, 1.0]
  - [1798313203.996, 1.0]
  - [1798313206.996, 1.0]
- metric: {__name__: redis_rdb_last_bgsave_status, instance: '10.244.3.84:9121', job: members, namespace: test-715909, pod: redis-0}
  values:
  - [1798313201.718, 1.0]
  - [1798313204.718, 1.0]
  - [1798313207.718, 1.0]
- metric: {__name__: redis_slave_repl_offset, instance: '10.244.1.54:9121', job: members, master_host: redis-0.redis-headless.test-715909.svc.cluster.local, master_port: '6379', namespace: test-715909, pod: redis-2}
  values:
  - [1798313201.661, 16822.0]
  - [1798313204.661, 17922.0]
  - [1798313207.661, 18802.0]
- metric: {__name__: redis_slave_repl_offset, instance: '10.244.2.66:9121', job: members, master_host: redis-0.redis-headless.test-715909.svc.cluster.local, master_port: '6379', namespace: test-715909, pod: redis-1}
  values:
  - [1798313200.999, 16602.0]
  - [1798313203.996, 17262.0]
  - [1798313206.996, 17262.0]
- metric: {__name__: up, instance: '10.244.1.54:9121', job: members, namespace: test-715909, pod: redis-2}
  values:
  - [1798313201.661, 1.0]
  - [1798313204.661, 1.0]
  - [1798313207.661, 1.0]
- metric: {__name__: up, instance: '10.244.2.66:9121', job: members, namespace: test-715909, pod: redis-1}
  values:
  - [1798313200.999, 1.0]
  - [1798313203.996, 1.0]
  - [1798313206.996, 1.0]
- metric: {__name__: up, instance: '10.244.3.84:9121', job: members, namespace: test-715909, pod: redis-0}
  values:
  - [1798313201.718, 1.0]
  - [1798313204.718, 1.0]
  - [1798313207.718, 1.0]
