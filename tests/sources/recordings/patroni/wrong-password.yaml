manifest: patroni.yaml
images:
- lab.local/patroni:3.0.2
namespace: patroni-f8a4a3
application: pg
replicas:
  pg: 3
pods:
  pg-0:
    ip: 10.244.1.97
    ready: true
  pg-1:
    ip: 10.244.2.137
    ready: true
  pg-2:
    ip: 10.244.3.145
    ready: true
status:
  leaders:
  - pg-0
  writable: null
  can_lose: null
  problems: {}
  gaps:
  - pg-0
  - pg-1
  - pg-2
replies:
  pg-0:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:46:46.339800+00:00", "role": "master", "server_version": 150018, "xlog": {"location": 84192552}, "timeline": 1, "replication": [{"usename": "standby", "application_name": "pg-1", "client_addr": "10.244.2.137", "state": "streaming", "sync_state": "async", "sync_priority": 0}, {"usename": "standby", "application_name": "pg-2", "client_addr": "10.244.3.145", "state": "streaming", "sync_state": "async", "sync_priority": 0}], "dcs_last_seen": 1798314568, "database_system_identifier": "7723701528635478113", "patroni": {"version": "3.0.2", "scope": "pg"}}'
      status: 200
    sql:
    - stderr: |
        psql: error: connection to server on socket "/tmp/.s.PGSQL.5432" failed: fe_sendauth: no password supplied
  pg-1:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:47:00.888671+00:00", "role": "replica", "server_version": 150018, "xlog": {"received_location": 84192552, "replayed_location": 84192552, "replayed_timestamp": "2026-12-26 19:48:16.878846+00:00", "paused": false}, "timeline": 1, "dcs_last_seen": 1798314568, "database_system_identifier": "7723701528635478113", "patroni": {"version": "3.0.2", "scope": "pg"}}'
      status: 200
    sql:
    - stderr: |
        psql: error: connection to server on socket "/tmp/.s.PGSQL.5432" failed: fe_sendauth: no password supplied
  pg-2:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:47:41.749095+00:00", "role": "replica", "server_version": 150018, "xlog": {"received_location": 84192552, "replayed_location": 84192552, "replayed_timestamp": "2026-12-26 19:48:16.878846+00:00", "paused": false}, "timeline": 1, "dcs_last_seen": 1798314568, "database_system_identifier": "7723701528635478113", "patroni": {"version": "3.0.2", "scope": "pg"}}'
      status: 200
    sql:
    - stderr: |
        psql: error: connection to server on socket "/tmp/.s.PGSQL.5432" failed: fe_sendauth: no password supplied
