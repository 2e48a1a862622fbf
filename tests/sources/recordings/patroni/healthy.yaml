manifest: patroni.yaml
images:
- lab.local/patroni:3.0.2
namespace: patroni-fe9b6e
application: pg
replicas:
  pg: 3
pods:
  pg-0:
    ip: 10.244.3.105
    ready: true
  pg-1:
    ip: 10.244.1.65
    ready: true
  pg-2:
    ip: 10.244.2.85
    ready: true
status:
  software: patroni
  leaders:
  - pg-0
  writable: true
  can_lose: 2
  problems: {}
  gaps: []
  in_sync:
  - pg-0
  - pg-1
  - pg-2
replies:
  pg-0:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:33:03.853224+00:00", "role": "master", "server_version": 150018, "xlog": {"location": 67207216}, "timeline": 1, "replication": [{"usename": "standby", "application_name": "pg-2", "client_addr": "10.244.2.85", "state": "streaming", "sync_state": "async", "sync_priority": 0}, {"usename": "standby", "application_name": "pg-1", "client_addr": "10.244.1.65", "state": "streaming", "sync_state": "async", "sync_priority": 0}], "dcs_last_seen": 1798313596, "database_system_identifier": "7723698022189879340", "patroni": {"version": "3.0.2", "scope": "pg"}}'
      status: 200
    sql:
    - text: |
        {"version":"15.18","system":"7723698022189879340","user":"postgres","privileged":true,"standby":false,"read_only":false,"timeline":1,"position":67207216,"senders":[{"name":"pg-2","address":"10.244.2.85","state":"streaming","sync":"async","position":67207216},{"name":"pg-1","address":"10.244.1.65","state":"streaming","sync":"async","position":67207216}],"waiting":0}
      stderr: |2+

  pg-1:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:33:08.818171+00:00", "role": "replica", "server_version": 150018, "xlog": {"received_location": 67207216, "replayed_location": 67207216, "replayed_timestamp": "2026-12-26 19:33:21.775450+00:00", "paused": false}, "timeline": 1, "dcs_last_seen": 1798313596, "database_system_identifier": "7723698022189879340", "patroni": {"version": "3.0.2", "scope": "pg"}}'
      status: 200
    sql:
    - text: |
        {"version":"15.18","system":"7723698022189879340","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":67207216,"received":67207216,"paused":false,"receiver":{"status":"streaming","host":"10.244.3.105","timeline":1},"waiting":0}
      stderr: |2+

  pg-2:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:33:16.690647+00:00", "role": "replica", "server_version": 150018, "xlog": {"received_location": 67207216, "replayed_location": 67207216, "replayed_timestamp": "2026-12-26 19:33:21.775450+00:00", "paused": false}, "timeline": 1, "dcs_last_seen": 1798313596, "database_system_identifier": "7723698022189879340", "patroni": {"version": "3.0.2", "scope": "pg"}}'
      status: 200
    sql:
    - text: |
        {"version":"15.18","system":"7723698022189879340","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":67207216,"received":67207216,"paused":false,"receiver":{"status":"streaming","host":"10.244.3.105","timeline":1},"waiting":0}
      stderr: |2+

...
