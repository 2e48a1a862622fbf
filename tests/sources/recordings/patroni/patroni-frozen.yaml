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
  writable: true
  can_lose: 1
  problems:
    no-failover:
    - pg-2
replies:
  pg-0:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:46:46.339800+00:00", "role": "master", "server_version": 150018, "xlog": {"location": 84192552}, "timeline": 1, "replication": [{"usename": "standby", "application_name": "pg-1", "client_addr": "10.244.2.137", "state": "streaming", "sync_state": "async", "sync_priority": 0}, {"usename": "standby", "application_name": "pg-2", "client_addr": "10.244.3.145", "state": "streaming", "sync_state": "async", "sync_priority": 0}], "dcs_last_seen": 1798314538, "database_system_identifier": "7723701528635478113", "patroni": {"version": "3.0.2", "scope": "pg"}}'
      status: 200
    sql:
    - text: |
        {"version":"15.18","system":"7723701528635478113","user":"postgres","privileged":true,"standby":false,"read_only":false,"timeline":1,"position":84192552,"senders":[{"name":"pg-1","address":"10.244.2.137","state":"streaming","sync":"async","position":84192552},{"name":"pg-2","address":"10.244.3.145","state":"streaming","sync":"async","position":84192552}],"waiting":0}
      stderr: |2+

  pg-1:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:47:00.888671+00:00", "role": "replica", "server_version": 150018, "xlog": {"received_location": 84192552, "replayed_location": 84192552, "replayed_timestamp": "2026-12-26 19:48:16.878846+00:00", "paused": false}, "timeline": 1, "dcs_last_seen": 1798314538, "database_system_identifier": "7723701528635478113", "patroni": {"version": "3.0.2", "scope": "pg"}}'
      status: 200
    sql:
    - text: |
        {"version":"15.18","system":"7723701528635478113","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84192552,"received":84192552,"paused":false,"receiver":{"status":"streaming","host":"10.244.1.97","timeline":1},"waiting":0}
      stderr: |2+

  pg-2:
    api:
    - outcome: timeout
    sql:
    - text: |
        {"version":"15.18","system":"7723701528635478113","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84192552,"received":84192552,"paused":false,"receiver":{"status":"streaming","host":"10.244.1.97","timeline":1},"waiting":0}
      stderr: |2+

...
