manifest: postgresql.yaml
images:
- postgres:18.6
namespace: postgresql-776607
application: db
replicas:
  db: 1
pods:
  db-0:
    ip: 10.244.2.29
    ready: true
status:
  software: postgresql
  writable: true
  can_lose: 0
  problems: {}
  gaps: []
replies:
  db-0:
    sql:
    - text: |
        {"version":"18.6","system":"7723691588226412554","user":"shop","privileged":true,"standby":false,"read_only":false,"timeline":1,"position":24534792,"waiting":0}
