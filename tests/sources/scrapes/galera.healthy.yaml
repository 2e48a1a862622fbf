manifest: galera.yaml
program: mysqld_exporter
namespace: test-2327eb
application: db
replicas: {db: 3}
pods:
  db-0: {ip: 10.244.1.84, ready: true}
  db-1: {ip: 10.244.2.120, ready: true}
  db-2: {ip: 10.244.3.131, ready: false}
status:
  software: galera
  leaders: []
  writable: true
  can_lose: 1
  problems: {}
  outcomes: {}
  gaps: []
  roles: {db-0: synced, db-1: synced, db-2: synced}
  in_sync: [db-0, db-1, db-2]
  lagging: []
series:
- metric: {__name__: mysql_global_status_wsrep_cluster_status, instance: '10.244.1.84:9104', job: members, namespace: test-2327eb, pod: db-0}
  values:
  - [1798314291.684, 1.0]
  - [1798314294.684, 1.0]
  - [1798314297.692, 1.0]
- metric: {__name__: mysql_global_status_wsrep_cluster_status, instance: '10.244.2.120:9104', job: members, namespace: test-2327eb, pod: db-1}
  values:
  - [1798314293.738, 1.0]
  - [1798314296.738, 1.0]
  - [1798314299.738, 1.0]
- metric: {__name__: mysql_global_status_wsrep_cluster_status, instance: '10.244.3.131:9104', job: members, namespace: test-2327eb, pod: db-2}
  values:
  - [1798314292.607, 1.0]
  - [1798314295.607, 1.0]
  - [1798314298.607, 1.0]
- metric: {__name__: mysql_global_status_wsrep_last_committed, instance: '10.244.1.84:9104', job: members, namespace: test-2327eb, pod: db-0}
  values:
  - [1798314291.684, 3.0]
  - [1798314294.684, 3.0]
  - [1798314297.692, 3.0]
- metric: {__name__: mysql_global_status_wsrep_last_committed, instance: '10.244.2.120:9104', job: members, namespace: test-2327eb, pod: db-1}
  values:
  - [1798314293.738, 3.0]
  - [1798314296.738, 3.0]
  - [1798314299.738, 3.0]
- metric: {__name__: mysql_global_status_wsrep_last_committed, instance: '10.244.3.131:9104', job: members, namespace: test-2327eb, pod: db-2}
  values:
  - [1798314292.607, 3.0]
  - [1798314295.607, 3.0]
  - [1798314298.607, 3.0]
- metric: {__name__: mysql_global_status_wsrep_local_state, instance: '10.244.1.84:9104', job: members, namespace: test-2327eb, pod: db-0}
  values:
  - [1798314291.684, 4.0]
  - [1798314294.684, 4.0]
  - [1798314297.692, 4.0]
- metric: {__name__: mysql_global_status_wsrep_local_state, instance: '10.244.2.120:9104', job: members, namespace: test-2327eb, pod: db-1}
  values:
  - [1798314293.738, 4.0]
  - [1798314296.738, 4.0]
  - [1798314299.738, 4.0]
- metric: {__name__: mysql_global_status_wsrep_local_state, instance: '10.244.3.131:9104', job: members, namespace: test-2327eb, pod: db-2}
  values:
  - [1798314292.607, 4.0]
  - [1798314295.607, 4.0]
  - [1798314298.607, 4.0]
- metric: {__name__: mysql_global_status_wsrep_ready, instance: '10.244.1.84:9104', job: members, namespace: test-2327eb, pod: db-0}
  values:
  - [1798314291.684, 1.0]
  - [1798314294.684, 1.0]
  - [1798314297.692, 1.0]
- metric: {__name__: mysql_global_status_wsrep_ready, instance: '10.244.2.120:9104', job: members, namespace: test-2327eb, pod: db-1}
  values:
  - [1798314293.738, 1.0]
  - [1798314296.738, 1.0]
  - [1798314299.738, 1.0]
- metric: {__name__: mysql_global_status_wsrep_ready, instance: '10.244.3.131:9104', job: members, namespace: test-2327eb, pod: db-2}
  values:
  - [1798314292.607, 1.0]
  - [1798314295.607, 1.0]
  - [1798314298.607, 1.0]
- metric: {__name__: mysql_global_variables_read_only, instance: '10.244.1.84:9104', job: members, namespace: test-2327eb, pod: db-0}
  values:
  - [1798314291.684, 0.0]
  - [1798314294.684, 0.0]
  - [1798314297.692, 0.0]
- metric: {__name__: mysql_global_variables_read_only, instance: '10.244.2.120:9104', job: members, namespace: test-2327eb, pod: db-1}
  values:
  - [1798314293.738, 0.0]
  - [1798314296.738, 0.0]
  - [1798314299.738, 0.0]
- metric: {__name__: mysql_global_variables_read_only, instance: '10.244.3.131:9104', job: members, namespace: test-2327eb, pod: db-2}
  values:
  - [1798314292.607, 0.0]
  - [1798314295.607, 0.0]
  - [1798314298.607, 0.0]
- metric: {__name__: mysql_version_info, instance: '10.244.1.84:9104', job: members, namespace: test-2327eb, pod: db-0, version: 11.8.9-MariaDB-0+deb13u1 from Debian, version_comment: '-- Please help get to 10k stars at https://github.com/MariaDB/Server'}
  values:
  - [1798314291.684, 1.0]
  - [1798314294.684, 1.0]
  - [1798314297.692, 1.0]
- metric: {__name__: mysql_version_info, instance: '10.244.2.120:9104', job: members, namespace: test-2327eb, pod: db-1, version: 11.8.9-MariaDB-0+deb13u1 from Debian, version_comment: '-- Please help get to 10k stars at https://github.com/MariaDB/Server'}
  values:
  - [1798314293.738, 1.0]
  - [1798314296.738, 1.0]
  - [1798314299.738, 1.0]
- metric: {__name__: mysql_version_info, instance: '10.244.3.131:9104', job: members, namespace: test-2327eb, pod: db-2, version: 11.8.9-MariaDB-0+deb13u1 from Debian, version_comment: '-- Please help get to 10k stars at https://github.com/MariaDB/Server'}
  values:
  - [1798314292.607, 1.0]
  - [1798314295.607, 1.0]
  - [1798314298.607, 1.0]
- metric: {__name__: up, instance: '10.244.1.84:9104', job: members, namespace: test-2327eb, pod: db-0}
  values:
  - [1798314291.684, 1.0]
  - [1798314294.684, 1.0]
  - [1798314297.692, 1.0]
- metric: {__name__: up, instance: '10.244.2.120:9104', job: members, namespace: test-2327eb, pod: db-1}
  values:
  - [1798314293.738, 1.0]
  - [1798314296.738, 1.0]
  - [1798314299.738, 1.0]
- metric: {__name__: up, instance: '10.244.3.131:9104', job: members, namespace: test-2327eb, pod: db-2}
  values:
  - [1798314292.607, 1.0]
  - [1798314295.607, 1.0]
  - [1798314298.607, 1.0]
