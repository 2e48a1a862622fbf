manifest: postgresql-replication.yaml
images:
- postgres:18.6
namespace: postgresql-replication-a5787a
application: db-primary
replicas:
  db-primary: 1
  db-read: 2
pods:
  db-primary-0:
    ip: 10.244.2.173
    ready: true
  db-read-0:
    ip: 10.244.2.174
    ready: true
  db-read-1:
    ip: 10.244.1.134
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
        {"version":"18.6","system":"7723705269440020493","user":"app","privileged":false,"standby":false,"read_only":false,"timeline":1,"position":67242744,"senders":[{"name":"standby"},{"name":"standby"}],"waiting":0}
      stderr: |2+

  db-read-0:
    sql:
    - text: |
        {"version":"18.6","system":"7723705269440020493","user":"app","privileged":false,"standby":true,"read_only":false,"position":67242744,"received":67242744,"paused":false,"receiver":{},"waiting":0}
      stderr: |2+

  db-read-1:
    sql:
    - text: |
        {"version":"18.6","system":"7723705269440020493","user":"app","privileged":false,"standby":true,"read_only":false,"position":67242744,"received":67242744,"paused":false,"receiver":{},"waiting":0}
      stderr: |2+

...
