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
  writable: false
  problems:
    no-leader: []
    member-down:
    - db-primary-0
replies:
  db-primary-0:
    sql:
    - stderr: "psql: error: connection to server at \"127.0.0.1\", port 5432 failed: Connection refused\n\tIs the server running on that host and accepting TCP/IP connections?\n"
  db-read-0:
    sql:
    - text: |
        {"version":"18.6","system":"7723690501824016397","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":101111984,"received":101111984,"paused":false,"waiting":0}
      stderr: |2+

  db-read-1:
    sql:
    - text: |
        {"version":"18.6","system":"7723690501824016397","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":101111984,"received":101111984,"paused":false,"waiting":0}
      stderr: |2+

...
