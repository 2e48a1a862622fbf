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
  leaders: []
  writable: false
  can_lose: 0
  problems:
    no-leader: []
    no-failover:
    - pg-0
    - pg-1
    - pg-2
replies:
  pg-0:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:50:52.235062+00:00", "role": "replica", "server_version": 150018, "xlog": {"received_location": 84193880, "replayed_location": 84193880, "replayed_timestamp": "2026-12-26 19:48:16.878846+00:00", "paused": false}, "timeline": 2, "cluster_unlocked": true, "dcs_last_seen": 1798314705, "database_system_identifier": "7723701528635478113", "patroni": {"version": "3.0.2", "scope": "pg"}}'
      status: 200
    sql:
    - text: |
        {"version":"15.18","system":"7723701528635478113","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84193880,"received":84193880,"paused":false,"waiting":0}
      stderr: |2+

  pg-1:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:51:05.279356+00:00", "role": "replica", "server_version": 150018, "xlog": {"received_location": 84193880, "replayed_location": 84193880, "replayed_timestamp": null, "paused": false}, "timeline": 2, "cluster_unlocked": true, "dcs_last_seen": 1798314702, "database_system_identifier": "7723701528635478113", "patroni": {"version": "3.0.2", "scope": "pg"}}'
      status: 200
    sql:
    - text: |
        {"version":"15.18","system":"7723701528635478113","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84193880,"received":84193880,"paused":false,"waiting":0}
      stderr: |2+

  pg-2:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:47:41.749095+00:00", "role": "replica", "server_version": 150018, "xlog": {"received_location": 84193880, "replayed_location": 84193880, "replayed_timestamp": "2026-12-26 19:48:16.878846+00:00", "paused": false}, "timeline": 2, "cluster_unlocked": true, "dcs_last_seen": 1798314704, "database_system_identifier": "7723701528635478113", "patroni": {"version": "3.0.2", "scope": "pg"}}'
      status: 200
    sql:
    - text: |
        {"version":"15.18","system":"7723701528635478113","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84193880,"received":84193880,"paused":false,"waiting":0}
      stderr: |2+

...
