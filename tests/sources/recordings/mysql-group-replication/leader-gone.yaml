manifest: mysql-group-replication.yaml
images:
- mysql:8.4.2
namespace: mysql-group-replication-b824bc
application: db
replicas:
  db: 3
pods:
  db-0:
    ip: 10.244.2.181
    ready: true
  db-1:
    ip: 10.244.1.141
    ready: true
  db-2:
    ip: 10.244.3.210
    ready: true
status:
  writable: true
  can_lose: 0
  problems:
    member-down:
    - db-0
replies:
  db-0:
    sql:
    - stderr: |
        ERROR 2002 (HY000): Can't connect to local MySQL server through socket '/tmp/mysql.sock' (2)
  db-1:
    sql:
    - text: |
        version: 8.4.2
        uuid: fd7eb1bc-0167-11f2-8872-0691b072f993
        read_only: 0
        gtids: 11111111-2222-3333-4444-555555555555:1-2
        name: 11111111-2222-3333-4444-555555555555
        single: 1
        member_id: fd7eb1bc-0167-11f2-8872-0691b072f993
        member_host: db-1.db
        member_state: ONLINE
        member_role: PRIMARY
        member_id: fecb59d0-0167-11f2-b758-12d49c6d3c6e
        member_host: db-2.db
        member_state: ONLINE
        member_role: SECONDARY
        complete: 1
  db-2:
    sql:
    - text: |
        version: 8.4.2
        uuid: fecb59d0-0167-11f2-b758-12d49c6d3c6e
        read_only: 1
        gtids: 11111111-2222-3333-4444-555555555555:1-2
        name: 11111111-2222-3333-4444-555555555555
        single: 1
        member_id: fd7eb1bc-0167-11f2-8872-0691b072f993
        member_host: db-1.db
        member_state: ONLINE
        member_role: PRIMARY
        member_id: fecb59d0-0167-11f2-b758-12d49c6d3c6e
        member_host: db-2.db
        member_state: ONLINE
        member_role: SECONDARY
        complete: 1
