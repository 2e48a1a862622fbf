manifest: mysql-group-replication.yaml
images:
- mysql:8.4.2
namespace: mysql-group-replication-952ff0
application: db
replicas:
  db: 3
pods:
  db-0:
    ip: 10.244.2.169
    ready: true
  db-1:
    ip: 10.244.3.180
    ready: true
  db-2:
    ip: 10.244.1.129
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
        uuid: 5721811b-0166-11f2-bd9d-4e320aa1b8d3
        read_only: 0
        name: 11111111-2222-3333-4444-555555555555
        single: 1
        member_state: OFFLINE
        complete: 1
  db-1:
    sql:
    - text: |
        version: 8.4.2
        uuid: 57af0328-0166-11f2-8853-f6ca7419f42d
        read_only: 0
        name: 11111111-2222-3333-4444-555555555555
        single: 1
        member_state: OFFLINE
        complete: 1
  db-2:
    sql:
    - text: |
        version: 8.4.2
        uuid: 57b1032d-0166-11f2-b805-4ea5ae40e399
        read_only: 0
        name: 11111111-2222-3333-4444-555555555555
        single: 1
        member_state: OFFLINE
        complete: 1
