manifest: mariadb-replication.yaml
program: mysqld_exporter 0.17.2
namespace: test-84b8ee
application: db
replicas: {db: 3}
pods:
  db-0: {ip: 10.244.2.142, ready: true}
  db-1: {ip: 10.244.1.102, ready: true}
  db-2: {ip: 10.244.3.147, ready: true}
status:
  software: mysql-replication
  leaders: [db-0]
  writable: true
  can_lose: 0
  problems:
    replication-stopped: [db-1]
  outcomes: {}
  gaps: [db-1, db-2]
  roles: {db-0: primary, db-1: replica, db-2: replica}
  in_sync: [db-0, db-2]
  lagging: []
series:
- metric: {__name__: mysql_global_variables_read_only, instance: '10.244.1.102:9104', job: members, namespace: test-84b8ee, pod: db-1}
  values:
  - [1798314625.716, 0.0]
  - [1798314628.719, 0.0]
  - [1798314631.716, 0.0]
- metric: {__name__: mysql_global_variables_read_only, instance: '10.244.2.142:9104', job: members, namespace: test-84b8ee, pod: db-0}
  values:
  - [1798314623.838, 0.0]
  - [1798314626.836, 0.0]
  - [1798314629.836, 0.0]
- metric: {__name__: mysql_global_variables_read_only, instance: '10.244.3.147:9104', job: members, namespace: test-84b8ee, pod: db-2}
  values:
  - [1798314625.276, 0.0]
  - [1798314628.276, 0.0]
  - [1798314631.276, 0.0]
- metric: {__name__: mysql_slave_status_slave_io_running, instance: '10.244.1.102:9104', job: members, master_host: db-0.db, namespace: test-84b8ee, pod: db-1}
  values:
  - [1798314625.716, 1.0]
  - [1798314628.719, 1.0]
  - [1798314631.716, 0.0]
- metric: {__name__: mysql_slave_status_slave_io_running, instance: '10.244.3.147:9104', job: members, master_host: db-0.db, namespace: test-84b8ee, pod: db-2}
  values:
  - [1798314625.276, 1.0]
  - [1798314628.276, 1.0]
  - [1798314631.276, 1.0]
- metric: {__name__: mysql_slave_status_slave_sql_running, instance: '10.244.1.102:9104', job: members, master_host: db-0.db, namespace: test-84b8ee, pod: db-1}
  values:
  - [1798314625.716, 1.0]
  - [1798314628.719, 1.0]
  - [1798314631.716, 0.0]
- metric: {__name__: mysql_slave_status_slave_sql_running, instance: '10.244.3.147:9104', job: members, master_host: db-0.db, namespace: test-84b8ee, pod: db-2}
  values:
  - [1798314625.276, 1.0]
  - [1798314628.276, 1.0]
  - [1798314631.276, 1.0]
- metric: {__name__: mysql_version_info, instance: '10.244.1.102:9104', job: members, namespace: test-84b8ee, pod: db-1, version: 11.8.9-MariaDB-0+deb13u1 from Debian-log, version_comment: '-- Please help get to 10k stars at https://github.com/MariaDB/Server'}
  values:
  - [1798314625.716, 1.0]
  - [1798314628.719, 1.0]
  - [1798314631.716, 1.0]
- metric: {__name__: mysql_version_info, instance: '10.244.2.142:9104', job: members, namespace: test-84b8ee, pod: db-0, version: 11.8.9-MariaDB-0+deb13u1 from Debian-log, version_comment: '-- Please help get to 10k stars at https://github.com/MariaDB/Server'}
  values:
  - [1798314623.838, 1.0]
  - [1798314626.836, 1.0]
  - [1798314629.836, 1.0]
- metric: {__name__: mysql_version_info, instance: '10.244.3.147:9104', job: members, namespace: test-84b8ee, pod: db-2, version: 11.8.9-MariaDB-0+deb13u1 from Debian-log, version_comment: '-- Please help get to 10k stars at https://github.com/MariaDB/Server'}
  values:
  - [1798314625.276, 1.0]
  - [1798314628.276, 1.0]
  - [1798314631.276, 1.0]
- metric: {__name__: up, instance: '10.244.1.102:9104', job: members, namespace: test-84b8ee, pod: db-1}
  values:
  - [1798314625.716, 1.0]
  - [1798314628.719, 1.0]
  - [1798314631.716, 1.0]
- metric: {__name__: up, instance: '10.244.2.142:9104', job: members, namespace: test-84b8ee, pod: db-0}
  values:
  - [1798314623.838, 1.0]
  - [1798314626.836, 1.0]
  - [1798314629.836, 1.0]
- metric: {__name__: up, instance: '10.244.3.147:9104', job: members, namespace: test-84b8ee, pod: db-2}
  values:
  - [1798314625.276, 1.0]
  - [1798314628.276, 1.0]
  - [1798314631.276, 1.0]
