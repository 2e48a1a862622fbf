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
  writable: true
  problems:
    member-down:
    - pg-2
    no-failover:
    - pg-0
    - pg-1
  outcomes:
    pg-2: down
replies:
  pg-0:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:35:15.771467+00:00", "role": "replica", "server_version": 150018, "xlog": {"received_location": 67609968, "replayed_location": 67609968, "replayed_timestamp": "2026-12-26 19:35:28.311189+00:00", "paused": false}, "timeline": 2, "dcs_last_seen": 1798313747, "database_system_identifier": "7723698022189879340", "patroni": {"version": "3.0.2", "scope": "pg"}, "pause": true}'
      status: 200
    sql:
    - text: |
        {"version":"15.18","system":"7723698022189879340","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":67609968,"received":67609968,"paused":false,"receiver":{"status":"streaming","host":"10.244.1.65","timeline":2},"waiting":0}
      stderr: |2+

  pg-1:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:33:08.818171+00:00", "role": "master", "server_version": 150018, "xlog": {"location": 67609968}, "timeline": 2, "replication": [{"usename": "standby", "application_name": "pg-0", "client_addr": "10.244.3.105", "state": "streaming", "sync_state": "async", "sync_priority": 0}], "dcs_last_seen": 1798313747, "database_system_identifier": "7723698022189879340", "patroni": {"version": "3.0.2", "scope": "pg"}, "pause": true}'
      status: 200
    sql:
    - text: |
        {"version":"15.18","system":"7723698022189879340","user":"postgres","privileged":true,"standby":false,"read_only":false,"timeline":2,"position":67609968,"received":67597680,"senders":[{"name":"pg-0","address":"10.244.3.105","state":"streaming","sync":"async","position":67609968}],"waiting":0}
      stderr: |2+

  pg-2:
    api:
    - text: '{"state": "unknown", "role": "replica", "dcs_last_seen": 1798313747, "database_system_identifier": "7723698022189879340", "patroni": {"version": "3.0.2", "scope": "pg"}, "pause": true}'
      status: 200
    sql:
    - stderr: "psql: error: connection to server at \"127.0.0.1\", port 5432 failed: Connection refused\n\tIs the server running on that host and accepting TCP/IP connections?\n"
