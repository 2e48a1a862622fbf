manifest: postgresql-replication.yaml
program: postgres_exporter 0.17.1
namespace: test-71a8d9
application: db-primary
replicas: {db-primary: 1, db-read: 2}
pods:
  db-primary-0: {ip: 10.244.2.140, ready: true}
  db-read-0: {ip: 10.244.1.100, ready: true}
  db-read-1: {ip: 10.244.2.141, ready: true}
status:
  software: postgresql-replication
  leaders: [db-primary-0]
  writable: null
  can_lose: 0
  problems:
    replica-stalled: [db-read-0]
  outcomes: {}
  gaps: [db-primary-0, db-read-0, db-read-1]
  roles: {db-primary-0: primary, db-read-0: replica, db-read-1: replica}
  in_sync: [db-primary-0]
  lagging: [db-read-0]
series:
- metric: {__name__: pg_replication_is_replica, instance: '10.244.1.100:9187', job: members, namespace: test-71a8d9, pod: db-read-0}
  values:
  - [1798314568.037, 1.0]
  - [1798314571.037, 1.0]
  - [1798314574.037, 1.0]
- metric: {__name__: pg_replication_is_replica, instance: '10.244.2.140:9187', job: members, namespace: test-71a8d9, pod: db-primary-0}
  values:
  - [1798314567.611, 0.0]
  - [1798314570.612, 0.0]
  - [1798314573.609, 0.0]
- metric: {__name__: pg_replication_is_replica, instance: '10.244.2.141:9187', job: members, namespace: test-71a8d9, pod: db-read-1}
  values:
  - [1798314566.237, 1.0]
  - [1798314569.246, 1.0]
  - [1798314572.237, 1.0]
- metric: {__name__: pg_stat_replication_pg_current_wal_lsn_bytes, application_name: standby, client_addr: 10.244.1.100, instance: '10.244.2.140:9187', job: members, namespace: test-71a8d9, pod: db-primary-0, server: 'localhost:5432', slot_name: '124', state: streaming}
  values:
  - [1798314567.611, 84019784.0]
  - [1798314570.612, 84250408.0]
  - [1798314573.609, 84307872.0]
- metric: {__name__: pg_stat_replication_pg_current_wal_lsn_bytes, application_name: standby, client_addr: 10.244.2.141, instance: '10.244.2.140:9187', job: members, namespace: test-71a8d9, pod: db-primary-0, server: 'localhost:5432', slot_name: '121', state: streaming}
  values:
  - [1798314567.611, 84019784.0]
  - [1798314570.612, 84250408.0]
  - [1798314573.609, 84307872.0]
- metric: {__name__: pg_stat_replication_pg_wal_lsn_diff, application_name: standby, client_addr: 10.244.1.100, instance: '10.244.2.140:9187', job: members, namespace: test-71a8d9, pod: db-primary-0, server: 'localhost:5432', slot_name: '124', state: streaming}
  values:
  - [1798314567.611, 133608.0]
  - [1798314570.612, 364232.0]
  - [1798314573.609, 421696.0]
- metric: {__name__: pg_stat_replication_pg_wal_lsn_diff, application_name: standby, client_addr: 10.244.2.141, instance: '10.244.2.140:9187', job: members, namespace: test-71a8d9, pod: db-primary-0, server: 'localhost:5432', slot_name: '121', state: streaming}
  values:
  - [1798314567.611, 0.0]
  - [1798314570.612, 0.0]
  - [1798314573.609, 0.0]
- metric: {__name__: pg_static, instance: '10.244.1.100:9187', job: members, namespace: test-71a8d9, pod: db-read-0, server: 'localhost:5432', short_version: 18.6.0, version: 'PostgreSQL 18.6 on x86_64-conda-linux-gnu, compiled by x86_64-conda-linux-gnu-cc (conda-forge gcc 15.3.0-7) 15.3.0, 64-bit'}
  values:
  - [1798314568.037, 1.0]
  - [1798314571.037, 1.0]
  - [1798314574.037, 1.0]
- metric: {__name__: pg_static, instance: '10.244.2.140:9187', job: members, namespace: test-71a8d9, pod: db-primary-0, server: 'localhost:5432', short_version: 18.6.0, version: 'PostgreSQL 18.6 on x86_64-conda-linux-gnu, compiled by x86_64-conda-linux-gnu-cc (conda-forge gcc 15.3.0-7) 15.3.0, 64-bit'}
  values:
  - [1798314567.611, 1.0]
  - [1798314570.612, 1.0]
  - [1798314573.609, 1.0]
- metric: {__name__: pg_static, instance: '10.244.2.141:9187', job: members, namespace: test-71a8d9, pod: db-read-1, server: 'localhost:5432', short_version: 18.6.0, version: 'PostgreSQL 18.6 on x86_64-conda-linux-gnu, compiled by x86_64-conda-linux-gnu-cc (conda-forge gcc 15.3.0-7) 15.3.0, 64-bit'}
  values:
  - [1798314566.237, 1.0]
  - [1798314569.246, 1.0]
  - [1798314572.237, 1.0]
- metric: {__name__: up, instance: '10.244.1.100:9187', job: members, namespace: test-71a8d9, pod: db-read-0}
  values:
  - [1798314568.037, 1.0]
  - [1798314571.037, 1.0]
  - [1798314574.037, 1.0]
- metric: {__name__: up, instance: '10.244.2.140:9187', job: members, namespace: test-71a8d9, pod: db-primary-0}
  values:
  - [1798314567.611, 1.0]
  - [1798314570.612, 1.0]
  - [1798314573.609, 1.0]
- metric: {__name__: up, instance: '10.244.2.141:9187', job: members, namespace: test-71a8d9, pod: db-read-1}
  values:
  - [1798314566.237, 1.0]
  - [1798314569.246, 1.0]
  - [1798314572.237, 1.0]
