manifest: postgresql-replication.yaml
program: postgres_exporter
namespace: test-025bde
application: db-primary
replicas: {db-primary: 1, db-read: 2}
pods:
  db-primary-0: {ip: 10.244.1.80, ready: true}
  db-read-0: {ip: 10.244.1.81, ready: true}
  db-read-1: {ip: 10.244.2.109, ready: true}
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
- metric: {__name__: pg_replication_is_replica, instance: '10.244.1.80:9187', job: members, namespace: test-025bde, pod: db-primary-0}
  values:
  - [1798314114.08, 0.0]
  - [1798314117.079, 0.0]
  - [1798314120.08, 0.0]
- metric: {__name__: pg_replication_is_replica, instance: '10.244.1.81:9187', job: members, namespace: test-025bde, pod: db-read-0}
  values:
  - [1798314113.606, 1.0]
  - [1798314116.606, 1.0]
  - [1798314119.608, 1.0]
- metric: {__name__: pg_replication_is_replica, instance: '10.244.2.109:9187', job: members, namespace: test-025bde, pod: db-read-1}
  values:
  - [1798314112.625, 1.0]
  - [1798314115.625, 1.0]
  - [1798314118.63, 1.0]
- metric: {__name__: pg_stat_replication_pg_current_wal_lsn_bytes, application_name: standby, client_addr: 10.244.1.81, instance: '10.244.1.80:9187', job: members, namespace: test-025bde, pod: db-primary-0, server: 'localhost:5432', slot_name: '129', state: streaming}
  values:
  - [1798314114.08, 84019784.0]
  - [1798314117.079, 84104568.0]
  - [1798314120.08, 84104568.0]
- metric: {__name__: pg_stat_replication_pg_current_wal_lsn_bytes, application_name: standby, client_addr: 10.244.2.109, instance: '10.244.1.80:9187', job: members, namespace: test-025bde, pod: db-primary-0, server: 'localhost:5432', slot_name: '128', state: streaming}
  values:
  - [1798314114.08, 84019784.0]
  - [1798314117.079, 84104568.0]
  - [1798314120.08, 84104568.0]
- metric: {__name__: pg_stat_replication_pg_wal_lsn_diff, application_name: standby, client_addr: 10.244.1.81, instance: '10.244.1.80:9187', job: members, namespace: test-025bde, pod: db-primary-0, server: 'localhost:5432', slot_name: '129', state: streaming}
  values:
  - [1798314114.08, 133608.0]
  - [1798314117.079, 218392.0]
  - [1798314120.08, 218392.0]
- metric: {__name__: pg_stat_replication_pg_wal_lsn_diff, application_name: standby, client_addr: 10.244.2.109, instance: '10.244.1.80:9187', job: members, namespace: test-025bde, pod: db-primary-0, server: 'localhost:5432', slot_name: '128', state: streaming}
  values:
  - [1798314114.08, 0.0]
  - [1798314117.079, 0.0]
  - [1798314120.08, 0.0]
- metric: {__name__: pg_static, instance: '10.244.1.80:9187', job: members, namespace: test-025bde, pod: db-primary-0, server: 'localhost:5432', short_version: 18.6.0, version: 'PostgreSQL 18.6 on x86_64-conda-linux-gnu, compiled by x86_64-conda-linux-gnu-cc (conda-forge gcc 15.3.0-7) 15.3.0, 64-bit'}
  values:
  - [1798314114.08, 1.0]
  - [1798314117.079, 1.0]
  - [1798314120.08, 1.0]
- metric: {__name__: pg_static, instance: '10.244.1.81:9187', job: members, namespace: test-025bde, pod: db-read-0, server: 'localhost:5432', short_version: 18.6.0, version: 'PostgreSQL 18.6 on x86_64-conda-linux-gnu, compiled by x86_64-conda-linux-gnu-cc (conda-forge gcc 15.3.0-7) 15.3.0, 64-bit'}
  values:
  - [1798314113.606, 1.0]
  - [1798314116.606, 1.0]
  - [1798314119.608, 1.0]
- metric: {__name__: pg_static, instance: '10.244.2.109:9187', job: members, namespace: test-025bde, pod: db-read-1, server: 'localhost:5432', short_version: 18.6.0, version: 'PostgreSQL 18.6 on x86_64-conda-linux-gnu, compiled by x86_64-conda-linux-gnu-cc (conda-forge gcc 15.3.0-7) 15.3.0, 64-bit'}
  values:
  - [1798314112.625, 1.0]
  - [1798314115.625, 1.0]
  - [1798314118.63, 1.0]
- metric: {__name__: up, instance: '10.244.1.80:9187', job: members, namespace: test-025bde, pod: db-primary-0}
  values:
  - [1798314114.08, 1.0]
  - [1798314117.079, 1.0]
  - [1798314120.08, 1.0]
- metric: {__name__: up, instance: '10.244.1.81:9187', job: members, namespace: test-025bde, pod: db-read-0}
  values:
  - [1798314113.606, 1.0]
  - [1798314116.606, 1.0]
  - [1798314119.608, 1.0]
- metric: {__name__: up, instance: '10.244.2.109:9187', job: members, namespace: test-025bde, pod: db-read-1}
  values:
  - [1798314112.625, 1.0]
  - [1798314115.625, 1.0]
  - [1798314118.63, 1.0]
