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
  writable: true
  can_lose: 1
  problems:
    replica-stalled:
    - pg-0
replies:
  pg-0:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:57:54.343984+00:00", "role": "replica", "server_version": 170012, "xlog": {"received_location": 84494208, "replayed_location": 84483840, "replayed_timestamp": "2026-12-26 19:57:56.530787+00:00", "paused": false}, "timeline": 2, "replication_state": "streaming", "dcs_last_seen": 1798315084, "database_system_identifier": "7723703754333970455", "patroni": {"version": "4.0.7", "scope": "pg", "name": "pg-0"}}'
      status: 200
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:57:54.343984+00:00", "role": "replica", "server_version": 170012, "xlog": {"received_location": 84494208, "replayed_location": 84483840, "replayed_timestamp": "2026-12-26 19:57:56.530787+00:00", "paused": false}, "timeline": 2, "replication_state": "streaming", "dcs_last_seen": 1798315088, "database_system_identifier": "7723703754333970455", "patroni": {"version": "4.0.7", "scope": "pg", "name": "pg-0"}}'
      status: 200
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:57:54.343984+00:00", "role": "replica", "server_version": 170012, "xlog": {"received_location": 84494208, "replayed_location": 84483840, "replayed_timestamp": "2026-12-26 19:57:56.530787+00:00", "paused": false}, "timeline": 2, "replication_state": "streaming", "dcs_last_seen": 1798315092, "database_system_identifier": "7723703754333970455", "patroni": {"version": "4.0.7", "scope": "pg", "name": "pg-0"}}'
      status: 200
    sql:
    - text: |
        {"version":"17.12","system":"7723703754333970455","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84483840,"received":84494208,"paused":false,"receiver":{"status":"streaming","host":"10.244.1.128","timeline":2},"waiting":0}
      stderr: |2+

    - text: |
        {"version":"17.12","system":"7723703754333970455","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84483840,"received":84494208,"paused":false,"receiver":{"status":"streaming","host":"10.244.1.128","timeline":2},"waiting":0}
      stderr: |2+

    - text: |
        {"version":"17.12","system":"7723703754333970455","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84483840,"received":84494208,"paused":false,"receiver":{"status":"streaming","host":"10.244.1.128","timeline":2},"waiting":0}
      stderr: |2+

  pg-1:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:55:31.576724+00:00", "role": "primary", "server_version": 170012, "xlog": {"location": 84494208}, "timeline": 2, "replication": [{"usename": "standby", "application_name": "pg-2", "client_addr": "10.244.3.179", "state": "streaming", "sync_state": "sync", "sync_priority": 1}, {"usename": "standby", "application_name": "pg-0", "client_addr": "10.244.2.168", "state": "streaming", "sync_state": "async", "sync_priority": 0}], "dcs_last_seen": 1798315084, "database_system_identifier": "7723703754333970455", "patroni": {"version": "4.0.7", "scope": "pg", "name": "pg-1"}}'
      status: 200
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:55:31.576724+00:00", "role": "primary", "server_version": 170012, "xlog": {"location": 84494208}, "timeline": 2, "replication": [{"usename": "standby", "application_name": "pg-2", "client_addr": "10.244.3.179", "state": "streaming", "sync_state": "sync", "sync_priority": 1}, {"usename": "standby", "application_name": "pg-0", "client_addr": "10.244.2.168", "state": "streaming", "sync_state": "async", "sync_priority": 0}], "dcs_last_seen": 1798315088, "database_system_identifier": "7723703754333970455", "patroni": {"version": "4.0.7", "scope": "pg", "name": "pg-1"}}'
      status: 200
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:55:31.576724+00:00", "role": "primary", "server_version": 170012, "xlog": {"location": 84494208}, "timeline": 2, "replication": [{"usename": "standby", "application_name": "pg-2", "client_addr": "10.244.3.179", "state": "streaming", "sync_state": "sync", "sync_priority": 1}, {"usename": "standby", "application_name": "pg-0", "client_addr": "10.244.2.168", "state": "streaming", "sync_state": "async", "sync_priority": 0}], "dcs_last_seen": 1798315092, "database_system_identifier": "7723703754333970455", "patroni": {"version": "4.0.7", "scope": "pg", "name": "pg-1"}}'
      status: 200
    sql:
    - text: |
        {"version":"17.12","system":"7723703754333970455","user":"postgres","privileged":true,"standby":false,"read_only":false,"timeline":2,"position":84494208,"received":84482384,"senders":[{"name":"pg-2","address":"10.244.3.179","state":"streaming","sync":"sync","position":84494208},{"name":"pg-0","address":"10.244.2.168","state":"streaming","sync":"async","position":84483840}],"synchronous":"\"pg-2\"","waiting":0}
      stderr: |2+

    - text: |
        {"version":"17.12","system":"7723703754333970455","user":"postgres","privileged":true,"standby":false,"read_only":false,"timeline":2,"position":84494208,"received":84482384,"senders":[{"name":"pg-2","address":"10.244.3.179","state":"streaming","sync":"sync","position":84494208},{"name":"pg-0","address":"10.244.2.168","state":"streaming","sync":"async","position":84483840}],"synchronous":"\"pg-2\"","waiting":0}
      stderr: |2+

    - text: |
        {"version":"17.12","system":"7723703754333970455","user":"postgres","privileged":true,"standby":false,"read_only":false,"timeline":2,"position":84494208,"received":84482384,"senders":[{"name":"pg-2","address":"10.244.3.179","state":"streaming","sync":"sync","position":84494208},{"name":"pg-0","address":"10.244.2.168","state":"streaming","sync":"async","position":84483840}],"synchronous":"\"pg-2\"","waiting":0}
      stderr: |2+

  pg-2:
    api:
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:55:51.138258+00:00", "role": "replica", "server_version": 170012, "xlog": {"received_location": 84494208, "replayed_location": 84494208, "replayed_timestamp": "2026-12-26 19:58:04.577451+00:00", "paused": false}, "sync_standby": true, "timeline": 2, "replication_state": "streaming", "dcs_last_seen": 1798315084, "database_system_identifier": "7723703754333970455", "patroni": {"version": "4.0.7", "scope": "pg", "name": "pg-2"}}'
      status: 200
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:55:51.138258+00:00", "role": "replica", "server_version": 170012, "xlog": {"received_location": 84494208, "replayed_location": 84494208, "replayed_timestamp": "2026-12-26 19:58:04.577451+00:00", "paused": false}, "sync_standby": true, "timeline": 2, "replication_state": "streaming", "dcs_last_seen": 1798315088, "database_system_identifier": "7723703754333970455", "patroni": {"version": "4.0.7", "scope": "pg", "name": "pg-2"}}'
      status: 200
    - text: '{"state": "running", "postmaster_start_time": "2026-12-26 19:55:51.138258+00:00", "role": "replica", "server_version": 170012, "xlog": {"received_location": 84494208, "replayed_location": 84494208, "replayed_timestamp": "2026-12-26 19:58:04.577451+00:00", "paused": false}, "sync_standby": true, "timeline": 2, "replication_state": "streaming", "dcs_last_seen": 1798315092, "database_system_identifier": "7723703754333970455", "patroni": {"version": "4.0.7", "scope": "pg", "name": "pg-2"}}'
      status: 200
    sql:
    - text: |
        {"version":"17.12","system":"7723703754333970455","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84494208,"received":84494208,"paused":false,"receiver":{"status":"streaming","host":"10.244.1.128","timeline":2},"waiting":0}
      stderr: |2+

    - text: |
        {"version":"17.12","system":"7723703754333970455","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84494208,"received":84494208,"paused":false,"receiver":{"status":"streaming","host":"10.244.1.128","timeline":2},"waiting":0}
      stderr: |2+

    - text: |
        {"version":"17.12","system":"7723703754333970455","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":84494208,"received":84494208,"paused":false,"receiver":{"status":"streaming","host":"10.244.1.128","timeline":2},"waiting":0}
      stderr: |2+

...
