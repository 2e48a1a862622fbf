manifest: patroni.yaml
program: Patroni 3.0.2
namespace: test-4c4943
application: pg
replicas: {pg: 3}
pods:
  pg-0: {ip: 10.244.2.39, ready: true}
  pg-1: {ip: 10.244.3.53, ready: true}
  pg-2: {ip: 10.244.1.37, ready: true}
status:
  software: patroni
  leaders: [pg-0]
  writable: true
  can_lose: 2
  problems:
    no-failover: [pg-0]
  outcomes: {}
  gaps: []
  roles: {pg-0: primary, pg-1: replica, pg-2: replica}
  in_sync: [pg-0, pg-1, pg-2]
  lagging: []
series:
- metric: {__name__: patroni_cluster_unlocked, instance: '10.244.1.37:8008', job: members, namespace: test-4c4943, pod: pg-2, scope: pg}
  values:
  - [1798312518.399, 0.0]
  - [1798312521.399, 0.0]
  - [1798312524.399, 0.0]
- metric: {__name__: patroni_cluster_unlocked, instance: '10.244.2.39:8008', job: members, namespace: test-4c4943, pod: pg-0, scope: pg}
  values:
  - [1798312519.616, 0.0]
  - [1798312522.616, 0.0]
  - [1798312525.616, 0.0]
- metric: {__name__: patroni_cluster_unlocked, instance: '10.244.3.53:8008', job: members, namespace: test-4c4943, pod: pg-1, scope: pg}
  values:
  - [1798312518.358, 0.0]
  - [1798312521.354, 0.0]
  - [1798312524.354, 0.0]
- metric: {__name__: patroni_is_paused, instance: '10.244.1.37:8008', job: members, namespace: test-4c4943, pod: pg-2, scope: pg}
  values:
  - [1798312518.399, 0.0]
  - [1798312521.399, 0.0]
  - [1798312524.399, 0.0]
- metric: {__name__: patroni_is_paused, instance: '10.244.2.39:8008', job: members, namespace: test-4c4943, pod: pg-0, scope: pg}
  values:
  - [1798312519.616, 0.0]
  - [1798312522.616, 0.0]
  - [1798312525.616, 1.0]
- metric: {__name__: patroni_is_paused, instance: '10.244.3.53:8008', job: members, namespace: test-4c4943, pod: pg-1, scope: pg}
  values:
  - [1798312518.358, 0.0]
  - [1798312521.354, 0.0]
  - [1798312524.354, 0.0]
- metric: {__name__: patroni_master, instance: '10.244.1.37:8008', job: members, namespace: test-4c4943, pod: pg-2, scope: pg}
  values:
  - [1798312518.399, 0.0]
  - [1798312521.399, 0.0]
  - [1798312524.399, 0.0]
- metric: {__name__: patroni_master, instance: '10.244.2.39:8008', job: members, namespace: test-4c4943, pod: pg-0, scope: pg}
  values:
  - [1798312519.616, 1.0]
  - [1798312522.616, 1.0]
  - [1798312525.616, 1.0]
- metric: {__name__: patroni_master, instance: '10.244.3.53:8008', job: members, namespace: test-4c4943, pod: pg-1, scope: pg}
  values:
  - [1798312518.358, 0.0]
  - [1798312521.354, 0.0]
  - [1798312524.354, 0.0]
- metric: {__name__: patroni_postgres_running, instance: '10.244.1.37:8008', job: members, namespace: test-4c4943, pod: pg-2, scope: pg}
  values:
  - [1798312518.399, 1.0]
  - [1798312521.399, 1.0]
  - [1798312524.399, 1.0]
- metric: {__name__: patroni_postgres_running, instance: '10.244.2.39:8008', job: members, namespace: test-4c4943, pod: pg-0, scope: pg}
  values:
  - [1798312519.616, 1.0]
  - [1798312522.616, 1.0]
  - [1798312525.616, 1.0]
- metric: {__name__: patroni_postgres_running, instance: '10.244.3.53:8008', job: members, namespace: test-4c4943, pod: pg-1, scope: pg}
  values:
  - [1798312518.358, 1.0]
  - [1798312521.354, 1.0]
  - [1798312524.354, 1.0]
- metric: {__name__: patroni_postgres_server_version, instance: '10.244.1.37:8008', job: members, namespace: test-4c4943, pod: pg-2, scope: pg}
  values:
  - [1798312518.399, 150018.0]
  - [1798312521.399, 150018.0]
  - [1798312524.399, 150018.0]
- metric: {__name__: patroni_postgres_server_version, instance: '10.244.2.39:8008', job: members, namespace: test-4c4943, pod: pg-0, scope: pg}
  values:
  - [1798312519.616, 150018.0]
  - [1798312522.616, 150018.0]
  - [1798312525.616, 150018.0]
- metric: {__name__: patroni_postgres_server_version, instance: '10.244.3.53:8008', job: members, namespace: test-4c4943, pod: pg-1, scope: pg}
  values:
  - [1798312518.358, 150018.0]
  - [1798312521.354, 150018.0]
  - [1798312524.354, 150018.0]
- metric: {__name__: patroni_postgres_timeline, instance: '10.244.1.37:8008', job: members, namespace: test-4c4943, pod: pg-2, scope: pg}
  values:
  - [1798312518.399, 1.0]
  - [1798312521.399, 1.0]
  - [1798312524.399, 1.0]
- metric: {__name__: patroni_postgres_timeline, instance: '10.244.2.39:8008', job: members, namespace: test-4c4943, pod: pg-0, scope: pg}
  values:
  - [1798312519.616, 1.0]
  - [1798312522.616, 1.0]
  - [1798312525.616, 1.0]
- metric: {__name__: patroni_postgres_timeline, instance: '10.244.3.53:8008', job: members, namespace: test-4c4943, pod: pg-1, scope: pg}
  values:
  - [1798312518.358, 1.0]
  - [1798312521.354, 1.0]
  - [1798312524.354, 1.0]
- metric: {__name__: patroni_primary, instance: '10.244.1.37:8008', job: members, namespace: test-4c4943, pod: pg-2, scope: pg}
  values:
  - [1798312518.399, 0.0]
  - [1798312521.399, 0.0]
  - [1798312524.399, 0.0]
- metric: {__name__: patroni_primary, instance: '10.244.2.39:8008', job: members, namespace: test-4c4943, pod: pg-0, scope: pg}
  values:
  - [1798312519.616, 1.0]
  - [1798312522.616, 1.0]
  - [1798312525.616, 1.0]
- metric: {__name__: patroni_primary, instance: '10.244.3.53:8008', job: members, namespace: test-4c4943, pod: pg-1, scope: pg}
  values:
  - [1798312518.358, 0.0]
  - [1798312521.354, 0.0]
  - [1798312524.354, 0.0]
- metric: {__name__: patroni_standby_leader, instance: '10.244.1.37:8008', job: members, namespace: test-4c4943, pod: pg-2, scope: pg}
  values:
  - [1798312518.399, 0.0]
  - [1798312521.399, 0.0]
  - [1798312524.399, 0.0]
- metric: {__name__: patroni_standby_leader, instance: '10.244.2.39:8008', job: members, namespace: test-4c4943, pod: pg-0, scope: pg}
  values:
  - [1798312519.616, 0.0]
  - [1798312522.616, 0.0]
  - [1798312525.616, 0.0]
- metric: {__name__: patroni_standby_leader, instance: '10.244.3.53:8008', job: members, namespace: test-4c4943, pod: pg-1, scope: pg}
  values:
  - [1798312518.358, 0.0]
  - [1798312521.354, 0.0]
  - [1798312524.354, 0.0]
- metric: {__name__: patroni_xlog_location, instance: '10.244.1.37:8008', job: members, namespace: test-4c4943, pod: pg-2, scope: pg}
  values:
  - [1798312518.399, 0.0]
  - [1798312521.399, 0.0]
  - [1798312524.399, 0.0]
- metric: {__name__: patroni_xlog_location, instance: '10.244.2.39:8008', job: members, namespace: test-4c4943, pod: pg-0, scope: pg}
  values:
  - [1798312519.616, 83886176.0]
  - [1798312522.616, 83886176.0]
  - [1798312525.616, 83886176.0]
- metric: {__name__: patroni_xlog_location, instance: '10.244.3.53:8008', job: members, namespace: test-4c4943, pod: pg-1, scope: pg}
  values:
  - [1798312518.358, 0.0]
  - [1798312521.354, 0.0]
  - [1798312524.354, 0.0]
- metric: {__name__: patroni_xlog_paused, instance: '10.244.1.37:8008', job: members, namespace: test-4c4943, pod: pg-2, scope: pg}
  values:
  - [1798312518.399, 0.0]
  - [1798312521.399, 0.0]
  - [1798312524.399, 0.0]
- metric: {__name__: patroni_xlog_paused, instance: '10.244.2.39:8008', job: members, namespace: test-4c4943, pod: pg-0, scope: pg}
  values:
  - [1798312519.616, 0.0]
  - [1798312522.616, 0.0]
  - [1798312525.616, 0.0]
- metric: {__name__: patroni_xlog_paused, instance: '10.244.3.53:8008', job: members, namespace: test-4c4943, pod: pg-1, scope: pg}
  values:
  - [1798312518.358, 0.0]
  - [1798312521.354, 0.0]
  - [1798312524.354, 0.0]
- metric: {__name__: patroni_xlog_replayed_location, instance: '10.244.1.37:8008', job: members, namespace: test-4c4943, pod: pg-2, scope: pg}
  values:
  - [1798312518.399, 83886176.0]
  - [1798312521.399, 83886176.0]
  - [1798312524.399, 83886176.0]
- metric: {__name__: patroni_xlog_replayed_location, instance: '10.244.2.39:8008', job: members, namespace: test-4c4943, pod: pg-0, scope: pg}
  values:
  - [1798312519.616, 0.0]
  - [1798312522.616, 0.0]
  - [1798312525.616, 0.0]
- metric: {__name__: patroni_xlog_replayed_location, instance: '10.244.3.53:8008', job: members, namespace: test-4c4943, pod: pg-1, scope: pg}
  values:
  - [1798312518.358, 83886176.0]
  - [1798312521.354, 83886176.0]
  - [1798312524.354, 83886176.0]
- metric: {__name__: up, instance: '10.244.1.37:8008', job: members, namespace: test-4c4943, pod: pg-2}
  values:
  - [1798312518.399, 1.0]
  - [1798312521.399, 1.0]
  - [1798312524.399, 1.0]
- metric: {__name__: up, instance: '10.244.2.39:8008', job: members, namespace: test-4c4943, pod: pg-0}
  values:
  - [1798312519.616, 1.0]
  - [1798312522.616, 1.0]
  - [1798312525.616, 1.0]
- metric: {__name__: up, instance: '10.244.3.53:8008', job: members, namespace: test-4c4943, pod: pg-1}
  values:
  - [1798312518.358, 1.0]
  - [1798312521.354, 1.0]
  - [1798312524.354, 1.0]
