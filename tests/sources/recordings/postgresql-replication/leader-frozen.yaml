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
  writable: null
  problems:
    member-unresponsive:
    - db-primary-0
replies:
  db-primary-0:
    sql:
    - stderr: |
        psql: error: connection to server on socket "/tmp/.s.PGSQL.5432" failed: timeout expired
  db-read-0:
    sql:
    - text: |
        {"version":"18.6","system":"7723705269440020493","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":67242744,"received":67242744,"paused":false,"receiver":{"status":"streaming","host":"db-primary","timeline":1},"waiting":0}
      stderr: |2+

  db-read-1:
    sql:
    - text: |
        {"version":"18.6","system":"7723705269440020493","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":67242744,"received":67242744,"paused":false,"receiver":{"status":"streaming","host":"db-primary","timeline":1},"waiting":0}
      stderr: |2+

...
