manifest: galera.yaml
program: mysqld_exporter 0.17.2
namespace: test-2aa0ce
application: db
replicas: {db: 3}
pods:
  db-0: {ip: 10.244.1.106, ready: true}
  db-1: {ip: 10.244.2.154, ready: true}
  db-2: {ip: 10.244.3.160, ready: true}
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
- metric: {__name__: mysql_global_status_wsrep_cluster_status, instance: '10.244.1.106:9104', job: members, namespace: test-2aa0ce, pod: db-0}
  values:
  - [1798314817.558, 1.0]
  - [1798314820.556, 1.0]
  - [1798314823.556, 1.0]
- metric: {__name__: mysql_global_status_wsrep_cluster_status, instance: '10.244.2.154:9104', job: members, namespace: test-2aa0ce, pod: db-1}
  values:
  - [1798314818.637, 1.0]
  - [1798314821.636, 1.0]
  - [1798314824.628, 1.0]
- metric: {__name__: mysql_global_status_wsrep_cluster_status, instance: '10.244.3.160:9104', job: members, namespace: test-2aa0ce, pod: db-2}
  values:
  - [1798314816.342, 1.0]
  - [1798314819.347, 1.0]
  - [1798314822.344, 1.0]
- metric: {__name__: mysql_global_status_wsrep_last_committed, instance: '10.244.1.106:9104', job: members, namespace: test-2aa0ce, pod: db-0}
  values:
  - [1798314817.558, 3.0]
  - [1798314820.556, 3.0]
  - [1798314823.556, 3.0]
- metric: {__name__: mysql_global_status_wsrep_last_committed, instance: '10.244.2.154:9104', job: members, namespace: test-2aa0ce, pod: db-1}
  values:
  - [1798314818.637, 3.0]
  - [1798314821.636, 3.0]
  - [1798314824.628, 3.0]
- metric: {__name__: mysql_global_status_wsrep_last_committed, instance: '10.244.3.160:9104', job: members, namespace: test-2aa0ce, pod: db-2}
  values:
  - [1798314816.342, 3.0]
  - [1798314819.347, 3.0]
  - [1798314822.344, 3.0]
- metric: {__name__: mysql_global_status_wsrep_local_state, instance: '10.244.1.106:9104', job: members, namespace: test-2aa0ce, pod: db-0}
  values:
  - [1798314817.558, 4.0]
  - [1798314820.556, 4.0]
  - [1798314823.556, 4.0]
- metric: {__name__: mysql_global_status_wsrep_local_state, instance: '10.244.2.154:9104', job: members, namespace: test-2aa0ce, pod: db-1}
  values:
  - [1798314818.637, 4.0]
  - [1798314821.636, 4.0]
  - [1798314824.628, 4.0]
- metric: {__name__: mysql_global_status_wsrep_local_state, instance: '10.244.3.160:9104', job: members, namespace: test-2aa0ce, pod: db-2}
  values:
  - [1798314816.342, 4.0]
  - [1798314819.347, 4.0]
  - [1798314822.344, 4.0]
- metric: {__name__: mysql_global_status_wsrep_ready, instance: '10.244.1.106:9104', job: members, namespace: test-2aa0ce, pod: db-0}
  values:
  - [1798314817.558, 1.0]
  - [1798314820.556, 1.0]
  - [1798314823.556, 1.0]
- metric: {__name__: mysql_global_status_wsrep_ready, instance: '10.244.2.154:9104', job: members, namespace: test-2aa0ce, pod: db-1}
  values:
  - [1798314818.637, 1.0]
  - [1798314821.636, 1.0]
  - [1798314824.628, 1.0]
- metric: {__name__: mysql_global_status_wsrep_ready, instance: '10.244.3.160:9104', job: members, namespace: test-2aa0ce, pod: db-2}
  values:
  - [1798314816.342, 1.0]
  - [1798314819.347, 1.0]
  - [1798314822.344, 1.0]
- metric: {__name__: mysql_global_variables_read_only, instance: '10.244.1.106:9104', job: members, namespace: test-2aa0ce, pod: db-0}
  values:
  - [1798314817.558, 0.0]
  - [1798314820.556, 0.0]
  - [1798314823.556, 0.0]
- metric: {__name__: mysql_global_variables_read_only, instance: '10.244.2.154:9104', job: members, namespace: test-2aa0ce, pod: db-1}
  values:
  - [1798314818.637, 0.0]
  - [1798314821.636, 0.0]
  - [1798314824.628, 0.0]
- metric: {__name__: mysql_global_variables_read_only, instance: '10.244.3.160:9104', job: members, namespace: test-2aa0ce, pod: db-2}
  values:
  - [1798314816.342, 0.0]
  - [1798314819.347, 0.0]
  - [1798314822.344, 0.0]
- metric: {__name__: mysql_version_info, instance: '10.244.1.106:9104', job: members, namespace: test-2aa0ce, pod: db-0, version: 11.8.9-MariaDB-0+deb13u1 from Debian, version_comment: '-- Please help get to 10k stars at https://github.com/MariaDB/Server'}
  values:
  - [1798314817.558, 1.0]
  - [1798314820.556, 1.0]
  - [1798314823.556, 1.0]
- metric: {__name__: mysql_version_info, instance: '10.244.2.154:9104', job: members, namespace: test-2aa0ce, pod: db-1, version: 11.8.9-MariaDB-0+deb13u1 from Debian, version_comment: '-- Please help get to 10k stars at https://github.com/MariaDB/Server'}
  values:
  - [1798314818.637, 1.0]
  - [1798314821.636, 1.0]
  - [1798314824.628, 1.0]
- metric: {__name__: mysql_version_info, instance: '10.244.3.160:9104', job: members, namespace: test-2aa0ce, pod: db-2, version: 11.8.9-MariaDB-0+deb13u1 from Debian, version_comment: '-- Please help get to 10k stars at https://github.com/MariaDB/Server'}
  values:
  - [1798314816.342, 1.0]
  - [1798314819.347, 1.0]
  - [1798314822.344, 1.0]
- metric: {__name__: up, instance: '10.244.1.106:9104', job: members, namespace: test-2aa0ce, pod: db-0}
  values:
  - [1798314817.558, 1.0]
  - [1798314820.556, 1.0]
  - [1798314823.556, 1.0]
- metric: {__name__: up, instance: '10.244.2.154:9104', job: members, namespace: test-2aa0ce, pod: db-1}
  values:
  - [1798314818.637, 1.0]
  - [1798314821.636, 1.0]
  - [1798314824.628, 1.0]
- metric: {__name__: up, instance: '10.244.3.160:9104', job: members, namespace: test-2aa0ce, pod: db-2}
  values:
  - [1798314816.342, 1.0]
  - [1798314819.347, 1.0]
  - [1798314822.344, 1.0]
