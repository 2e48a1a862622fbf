manifest: mariadb-replication.yaml
program: mysqld_exporter
namespace: test-f9cc9c
application: db
replicas: {db: 3}
pods:
  db-0: {ip: 10.244.1.83, ready: true}
  db-1: {ip: 10.244.2.111, ready: true}
  db-2: {ip: 10.244.3.125, ready: true}
status:
  software: mysql-replication
  leaders: [db-0]
  writable: true
  can_lose: 0
  problems: {}
  outcomes: {}
  gaps: [db-1, db-2]
  roles: {db-0: primary, db-1: replica, db-2: replica}
  in_sync: [db-0, db-1, db-2]
  lagging: []
series:
- metric: {__name__: mysql_global_variables_read_only, instance: '10.244.1.83:9104', job: members, namespace: test-f9cc9c, pod: db-0}
  values:
  - [1798314153.206, 0.0]
  - [1798314156.211, 0.0]
  - [1798314159.206, 0.0]
- metric: {__name__: mysql_global_variables_read_only, instance: '10.244.2.111:9104', job: members, namespace: test-f9cc9c, pod: db-1}
  values:
  - [1798314153.616, 0.0]
  - [1798314156.616, 0.0]
  - [1798314159.62, 0.0]
- metric: {__name__: mysql_global_variables_read_only, instance: '10.244.3.125:9104', job: members, namespace: test-f9cc9c, pod: db-2}
  values:
  - [1798314152.684, 0.0]
  - [1798314155.684, 0.0]
  - [1798314158.684, 0.0]
- metric: {__name__: mysql_slave_status_slave_io_running, instance: '10.244.2.111:9104', job: members, master_host: db-0.db, namespace: test-f9cc9c, pod: db-1}
  values:
  - [1798314153.616, 1.0]
  - [1798314156.616, 1.0]
  - [1798314159.62, 1.0]
- metric: {__name__: mysql_slave_status_slave_io_running, instance: '10.244.3.125:9104', job: members, master_host: db-0.db, namespace: test-f9cc9c, pod: db-2}
  values:
  - [1798314152.684, 1.0]
  - [1798314155.684, 1.0]
  - [1798314158.684, 1.0]
- metric: {__name__: mysql_slave_status_slave_sql_running, instance: '10.244.2.111:9104', job: members, master_host: db-0.db, namespace: test-f9cc9c, pod: db-1}
  values:
  - [1798314153.616, 1.0]
  - [1798314156.616, 1.0]
  - [1798314159.62, 1.0]
- metric: {__name__: mysql_slave_status_slave_sql_running, instance: '10.244.3.125:9104', job: members, master_host: db-0.db, namespace: test-f9cc9c, pod: db-2}
  values:
  - [1798314152.684, 1.0]
  - [1798314155.684, 1.0]
  - [1798314158.684, 1.0]
- metric: {__name__: mysql_version_info, instance: '10.244.1.83:9104', job: members, namespace: test-f9cc9c, pod: db-0, version: 11.8.9-MariaDB-0+deb13u1 from Debian-log, version_comment: '-- Please help get to 10k stars at https://github.com/MariaDB/Server'}
  values:
  - [1798314153.206, 1.0]
  - [1798314156.211, 1.0]
  - [1798314159.206, 1.0]
- metric: {__name__: mysql_version_info, instance: '10.244.2.111:9104', job: members, namespace: test-f9cc9c, pod: db-1, version: 11.8.9-MariaDB-0+deb13u1 from Debian-log, version_comment: '-- Please help get to 10k stars at https://github.com/MariaDB/Server'}
  values:
  - [1798314153.616, 1.0]
  - [1798314156.616, 1.0]
  - [1798314159.62, 1.0]
- metric: {__name__: mysql_version_info, instance: '10.244.3.125:9104', job: members, namespace: test-f9cc9c, pod: db-2, version: 11.8.9-MariaDB-0+deb13u1 from Debian-log, version_comment: '-- Please help get to 10k stars at https://github.com/MariaDB/Server'}
  values:
  - [1798314152.684, 1.0]
  - [1798314155.684, 1.0]
  - [1798314158.684, 1.0]
- metric: {__name__: up, instance: '10.244.1.83:9104', job: members, namespace: test-f9cc9c, pod: db-0}
  values:
  - [1798314153.206, 1.0]
  - [1798314156.211, 1.0]
  - [1798314159.206, 1.0]
- metric: {__name__: up, instance: '10.244.2.111:9104', job: members, namespace: test-f9cc9c, pod: db-1}
  values:
  - [1798314153.616, 1.0]
  - [1798314156.616, 1.0]
  - [1798314159.62, 1.0]
- metric: {__name__: up, instance: '10.244.3.125:9104', job: members, namespace: test-f9cc9c, pod: db-2}
  values:
  - [1798314152.684, 1.0]
  - [1798314155.684, 1.0]
  - [1798314158.684, 1.0]
