manifest: postgresql-replication.yaml
images:
- postgres:18.6
namespace: postgresql-replication-886d3b
application: db-primary
replicas:
  db-primary: 1
  db-read: 2
pods:
  db-primary-0:
    ip: 10.244.1.17
    ready: true
  db-read-0:
    ip: 10.244.2.23
    ready: true
  db-read-1:
    ip: 10.244.1.18
    ready: true
status:
  writable: true
  problems: {}
  outcomes: {}
  gaps:
  - db-primary-0
  - db-read-0
  - db-read-1
  in_sync:
  - db-primary-0
replies:
  db-primary-0:
    sql:
    - text: |
        {"version":"18.6","system":"7723690501824016397","user":"app","privileged":false,"standby":false,"read_only":false,"timeline":1,"position":101111928,"senders":[{"name":"standby"},{"name":"standby"}],"waiting":0}
      stderr: |2+

  db-read-0:
    sql:
    - text: |
        {"version":"18.6","system":"7723690501824016397","user":"app","privileged":false,"standby":true,"read_only":false,"position":101111928,"received":101111928,"paused":false,"receiver":{},"waiting":0}
      stderr: |2+

  db-read-1:
    sql:
    - text: |
        {"version":"18.6","system":"7723690501824016397","user":"app","privileged":false,"standby":true,"read_only":false,"position":101111928,"received":101111928,"paused":false,"receiver":{},"waiting":0}
      stderr: |2+

...
