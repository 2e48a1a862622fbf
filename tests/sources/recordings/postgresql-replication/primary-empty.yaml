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
    ip: 10.244.2.28
    ready: true
  db-read-0:
    ip: 10.244.3.36
    ready: true
  db-read-1:
    ip: 10.244.1.18
    ready: true
status:
  writable: true
  problems:
    cluster-ids-differ:
    - db-primary-0
    - db-read-0
    - db-read-1
  in_sync: []
replies:
  db-primary-0:
    sql:
    - text: |
        {"version":"18.6","system":"7723691519396458515","user":"postgres","privileged":true,"standby":false,"read_only":false,"timeline":1,"position":24549384,"waiting":0}
      stderr: |2+

  db-read-0:
    sql:
    - text: |
        {"version":"18.6","system":"7723690501824016397","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":134217944,"received":134217944,"paused":false,"waiting":0}
      stderr: |2+

  db-read-1:
    sql:
    - text: |
        {"version":"18.6","system":"7723690501824016397","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":134217944,"received":134217944,"paused":false,"waiting":0}
      stderr: |2+

...
