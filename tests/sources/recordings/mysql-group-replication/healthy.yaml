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
  software: mysql-group-replication
  leaders:
  - db-0
  writable: true
  can_lose: 1
  problems: {}
  gaps: []
  in_sync:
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
        gtids: 11111111-2222-3333-4444-555555555555:1-2
        name: 11111111-2222-3333-4444-555555555555
        single: 1
        member_id: 5721811b-0166-11f2-bd9d-4e320aa1b8d3
        member_host: db-0.db
        member_state: ONLINE
        member_role: PRIMARY
        member_id: 57af0328-0166-11f2-8853-f6ca7419f42d
        member_host: db-1.db
        member_state: ONLINE
        member_role: SECONDARY
        member_id: 57b1032d-0166-11f2-b805-4ea5ae40e399
        member_host: db-2.db
        member_state: ONLINE
        member_role: SECONDARY
        complete: 1
  db-1:
    sql:
    - text: |
        version: 8.4.2
        uuid: 57af0328-0166-11f2-8853-f6ca7419f42d
        read_only: 1
        gtids: 11111111-2222-3333-4444-555555555555:1-2
        name: 11111111-2222-3333-4444-555555555555
        single: 1
        member_id: 5721811b-0166-11f2-bd9d-4e320aa1b8d3
        member_host: db-0.db
        member_state: ONLINE
        member_role: PRIMARY
        member_id: 57af0328-0166-11f2-8853-f6ca7419f42d
        member_host: db-1.db
        member_state: ONLINE
        member_role: SECONDARY
        member_id: 57b1032d-0166-11f2-b805-4ea5ae40e399
        member_host: db-2.db
        member_state: ONLINE
        member_role: SECONDARY
        complete: 1
  db-2:
    sql:
    - text: |
        version: 8.4.2
        uuid: 57b1032d-0166-11f2-b805-4ea5ae40e399
        read_only: 1
        gtids: 11111111-2222-3333-4444-555555555555:1-2
        name: 11111111-2222-3333-4444-555555555555
        single: 1
        member_id: 5721811b-0166-11f2-bd9d-4e320aa1b8d3
        member_host: db-0.db
        member_state: ONLINE
        member_role: PRIMARY
        member_id: 57af0328-0166-11f2-8853-f6ca7419f42d
        member_host: db-1.db
        member_state: ONLINE
        member_role: SECONDARY
        member_id: 57b1032d-0166-11f2-b805-4ea5ae40e399
        member_host: db-2.db
        member_state: ONLINE
        member_role: SECONDARY
        complete: 1
