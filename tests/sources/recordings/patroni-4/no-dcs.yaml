manifest: patroni-4.yaml
images:
- lab.local/patroni:4.0.7
namespace: patroni-4-4328bd
application: pg
replicas:
  pg: 3
pods:
  pg-0:
    ip: 10.244.2.168
    ready: true
  pg-1:
    ip: 10.244.1.128
    ready: true
  pg-2:
    ip: 10.244.3.179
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
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:58:36.499241+00:00", "role": "replica", "server_version": 170012, "xlog": {"received_location": 84494832, "replayed_location": 84494832, "replayed_timestamp": "2026-12-26 19:59:42.550931+00:00", "paused": false}, "sync_standby": true, "timeline": 3, "cluster_unlocked": true, "dcs_last_seen": 1798315229, "database_system_identifier": "7723703754333970455", "patroni": {"version": "4.0.7", "scope": "pg", "name": "pg-0"}}'
      status: 200
    sql:
    - text: |
        {"version":"17.12","system":"7723703754333970455","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84494832,"received":84494832,"paused":false,"waiting":0}
      stderr: |2+

  pg-1:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:59:53.864942+00:00", "role": "replica", "server_version": 170012, "xlog": {"received_location": 84494832, "replayed_location": 84494832, "replayed_timestamp": "2026-12-26 19:59:42.550931+00:00", "paused": false}, "timeline": 3, "cluster_unlocked": true, "dcs_last_seen": 1798315228, "database_system_identifier": "7723703754333970455", "patroni": {"version": "4.0.7", "scope": "pg", "name": "pg-1"}}'
      status: 200
    sql:
    - text: |
        {"version":"17.12","system":"7723703754333970455","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84494832,"received":84494832,"paused":false,"waiting":0}
      stderr: |2+

  pg-2:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 20:00:07.370033+00:00", "role": "replica", "server_version": 170012, "xlog": {"received_location": 84494832, "replayed_location": 84494832, "replayed_timestamp": "2026-12-26 19:59:42.550931+00:00", "paused": false}, "timeline": 3, "cluster_unlocked": true, "dcs_last_seen": 1798315228, "database_system_identifier": "7723703754333970455", "patroni": {"version": "4.0.7", "scope": "pg", "name": "pg-2"}}'
      status: 200
    sql:
    - text: |
        {"version":"17.12","system":"7723703754333970455","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84494832,"received":84494832,"paused":false,"waiting":0}
      stderr: |2+

...
