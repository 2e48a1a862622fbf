manifest: mysql-group-replication.yaml
images:
- mysql:8.4.2
namespace: mysql-group-replication-c704e2
application: db
replicas:
  db: 3
pods:
  db-0:
    ip: 10.244.2.178
    ready: true
  db-1:
    ip: 10.244.1.138
    ready: false
  db-2:
    ip: 10.244.3.203
    ready: true
status:
  writable: false
  can_lose: 0
  problems:
    no-quorum:
    - db-0
    no-leader: []
    member-down:
    - db-1
    - db-2
replies:
  db-0:
    sql:
    - text: |
        version: 8.4.2
        uuid: 51a3570c-0167-11f2-936d-6e9da9b45383
        read_only: 0
        gtids: 11111111-2222-3333-4444-555555555555:1-2
        name: 11111111-2222-3333-4444-555555555555
        single: 1
        member_id: 51a3570c-0167-11f2-936d-6e9da9b45383
        member_host: db-0.db
        member_state: ONLINE
        member_role: PRIMARY
        member_id: 51b7fbef-0167-11f2-b0a2-56501e446993
        member_host: db-1.db
        member_state: UNREACHABLE
        member_role: SECONDARY
        member_id: 5268b580-0167-11f2-8206-16ad652e843e
        member_host: db-2.db
        member_state: UNREACHABLE
        member_role: SECONDARY
        complete: 1
  db-1:
    sql:
    - outcome: not-running
      stderr: Error
  db-2:
    sql:
    - stderr: |
        ERROR 2002 (HY000): Can't connect to local MySQL server through socket '/tmp/mysql.sock' (2)
