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
    ready: false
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
    member-unresponsive:
    - pg-0
replies:
  pg-0:
    api:
    - outcome: timeout
    sql:
    - outcome: timeout
  pg-1:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:47:00.888671+00:00", "role": "master", "server_version": 150018, "xlog": {"location": 84193880}, "timeline": 2, "replication": [{"usename": "standby", "application_name": "pg-2", "client_addr": "10.244.3.145", "state": "streaming", "sync_state": "async", "sync_priority": 0}], "dcs_last_seen": 1798314643, "database_system_identifier": "7723701528635478113", "patroni": {"version": "3.0.2", "scope": "pg"}}'
      status: 200
    sql:
    - text: |
        {"version":"15.18","system":"7723701528635478113","user":"postgres","privileged":true,"standby":false,"read_only":false,"timeline":2,"position":84193880,"received":84192552,"senders":[{"name":"pg-2","address":"10.244.3.145","state":"streaming","sync":"async","position":84193880}],"waiting":0}
      stderr: |2+

  pg-2:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:47:41.749095+00:00", "role": "replica", "server_version": 150018, "xlog": {"received_location": 84193880, "replayed_location": 84193880, "replayed_timestamp": "2026-12-26 19:48:16.878846+00:00", "paused": false}, "timeline": 2, "dcs_last_seen": 1798314643, "database_system_identifier": "7723701528635478113", "patroni": {"version": "3.0.2", "scope": "pg"}}'
      status: 200
    sql:
    - text: |
        {"version":"15.18","system":"7723701528635478113","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84193880,"received":84193880,"paused":false,"receiver":{"status":"streaming","host":"10.244.2.137","timeline":2},"waiting":0}
      stderr: |2+

...
