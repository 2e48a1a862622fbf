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
  writable: false
  problems:
    no-leader: []
    not-a-member:
    - db-0
    - db-1
    - db-2
replies:
  db-0:
    sql:
    - text: |
        version: 8.4.2
        uuid: fd82a614-0167-11f2-8f94-86f60e3ad54d
        read_only: 0
        name: 11111111-2222-3333-4444-555555555555
        single: 1
        member_state: OFFLINE
        complete: 1
  db-1:
    sql:
    - text: |
        version: 8.4.2
        uuid: fd7eb1bc-0167-11f2-8872-0691b072f993
        read_only: 0
        name: 11111111-2222-3333-4444-555555555555
        single: 1
        member_state: OFFLINE
        complete: 1
  db-2:
    sql:
    - text: |
        version: 8.4.2
        uuid: fecb59d0-0167-11f2-b758-12d49c6d3c6e
        read_only: 0
        name: 11111111-2222-3333-4444-555555555555
        single: 1
        member_state: OFFLINE
        complete: 1
