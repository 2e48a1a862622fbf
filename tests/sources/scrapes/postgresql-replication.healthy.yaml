manifest: postgresql-replication.yaml
program: postgres_exporter
namespace: test-2cba73
application: db-primary
replicas: {db-primary: 1, db-read: 2}
pods:
  db-primary-0: {ip: 10.244.1.63, ready: true}
  db-read-0: {ip: 10.244.2.79, ready: true}
  db-read-1: {ip: 10.244.1.62, ready: true}
status:
  software: postgresql-replication
  leaders: [db-primary-0]
  writable: null
  can_lose: 0
  problems: {}
  outcomes: {}
  gaps: [db-primary-0, db-read-0, db-read-1]
  roles: {db-primary-0: primary, db-read-0: replica, db-read-1: replica}
  in_sync: [db-primary-0]
  lagging: []
series:
- metric: {__name__: pg_replication_is_replica, instance: '10.244.1.62:9187', job: members, namespace: test-2cba73, pod: db-read-1}
  values:
  - [1798313551.565, 1.0]
  - [1798313554.565, 1.0]
  - [1798313557.572, 1.0]
- metric: {__name__: pg_replication_is_replica, instance: '10.244.1.63:9187', job: members, namespace: test-2cba73, pod: db-primary-0}
  values:
  - [1798313551.552, 0.0]
  - [1798313554.552, 0.0]
  - [1798313557.557, 0.0]
- metric: {__name__: pg_replication_is_replica, instance: '10.244.2.79:9187', job: members, namespace: test-2cba73, pod: db-read-0}
  values:
  - [1798313552.334, 1.0]
  - [1798313555.337, 1.0]
  - [1798313558.34, 1.0]
- metric: {__name__: pg_stat_replication_pg_current_wal_lsn_bytes, application_name: standby, client_addr: 10.244.1.62, instance: '10.244.1.63:9187', job: members, namespace: test-2cba73, pod: db-primary-0, server: 'localhost:5432', slot_name: '926', state: streaming}
  values:
  - [1798313551.552, 83886176.0]
  - [1798313554.552, 83886176.0]
  - [1798313557.557, 83886176.0]
- metric: {__name__: pg_stat_replication_pg_current_wal_lsn_bytes, application_name: standby, client_addr: 10.244.2.79, instance: '10.244.1.63:9187', job: members, namespace: test-2cba73, pod: db-primary-0, server: 'localhost:5432', slot_name: '100', state: streaming}
  values:
  - [1798313551.552, 83886176.0]
  - [1798313554.552, 83886176.0]
  - [1798313557.557, 83886176.0]
- metric: {__name__: pg_stat_replication_pg_wal_lsn_diff, application_name: standby, client_addr: 10.244.1.62, instance: '10.244.1.63:9187', job: members, namespace: test-2cba73, pod: db-primary-0, server: 'localhost:5432', slot_name: '926', state: streaming}
  values:
  - [1798313551.552, 0.0]
  - [1798313554.552, 0.0]
  - [1798313557.557, 0.0]
- metric: {__name__: pg_stat_replication_pg_wal_lsn_diff, application_name: standby, client_addr: 10.244.2.79, instance: '10.244.1.63:9187', job: members, namespace: test-2cba73, pod: db-primary-0, server: 'localhost:5432', slot_name: '100', state: streaming}
  values:
  - [1798313551.552, 0.0]
  - [1798313554.552, 0.0]
  - [1798313557.557, 0.0]
- metric: {__name__: pg_static, instance: '10.244.1.62:9187', job: members, namespace: test-2cba73, pod: db-read-1, server: 'localhost:5432', short_version: 18.6.0, version: 'PostgreSQL 18.6 on x86_64-conda-linux-gnu, compiled by x86_64-conda-linux-gnu-cc (conda-forge gcc 15.3.0-7) 15.3.0, 64-bit'}
  values:
  - [1798313551.565, 1.0]
  - [1798313554.565, 1.0]
  - [1798313557.572, 1.0]
- metric: {__name__: pg_static, instance: '10.244.1.63:9187', job: members, namespace: test-2cba73, pod: db-primary-0, server: 'localhost:5432', short_version: 18.6.0, version: 'PostgreSQL 18.6 on x86_64-conda-linux-gnu, compiled by x86_64-conda-linux-gnu-cc (conda-forge gcc 15.3.0-7) 15.3.0, 64-bit'}
  values:
  - [1798313551.552, 1.0]
  - [1798313554.552, 1.0]
  - [1798313557.557, 1.0]
- metric: {__name__: pg_static, instance: '10.244.2.79:9187', job: members, namespace: test-2cba73, pod: db-read-0, server: 'localhost:5432', short_version: 18.6.0, version: 'PostgreSQL 18.6 on x86_64-conda-linux-gnu, compiled by x86_64-conda-linux-gnu-cc (conda-forge gcc 15.3.0-7) 15.3.0, 64-bit'}
  values:
  - [1798313552.334, 1.0]
  - [1798313555.337, 1.0]
  - [1798313558.34, 1.0]
- metric: {__name__: up, instance: '10.244.1.62:9187', job: members, namespace: test-2cba73, pod: db-read-1}
  values:
  - [1798313551.565, 1.0]
  - [1798313554.565, 1.0]
  - [1798313557.572, 1.0]
- metric: {__name__: up, instance: '10.244.1.63:9187', job: members, namespace: test-2cba73, pod: db-primary-0}
  values:
  - [1798313551.552, 1.0]
  - [1798313554.552, 1.0]
  - [1798313557.557, 1.0]
- metric: {__name__: up, instance: '10.244.2.79:9187', job: members, namespace: test-2cba73, pod: db-read-0}
  values:
  - [1798313552.334, 1.0]
  - [1798313555.337, 1.0]
  - [1798313558.34, 1.0]
