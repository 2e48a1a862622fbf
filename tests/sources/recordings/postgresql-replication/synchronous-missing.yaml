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
    waiting-for-standby:
    - db-primary-0
replies:
  db-primary-0:
    sql:
    - text: |
        {"version":"18.6","system":"7723690501824016397","user":"postgres","privileged":true,"standby":false,"read_only":false,"timeline":1,"position":101111928,"senders":[{"name":"standby","address":"10.244.1.18","state":"streaming","sync":"quorum","position":101111928},{"name":"standby","address":"10.244.2.23","state":"streaming","sync":"quorum","position":101111928}],"synchronous":"ANY 3 (*)","waiting":0}
      stderr: |2+

  db-read-0:
    sql:
    - text: |
        {"version":"18.6","system":"7723690501824016397","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":101111928,"received":101111928,"paused":false,"receiver":{"status":"streaming","host":"db-primary","timeline":1},"waiting":0}
      stderr: |2+

  db-read-1:
    sql:
    - text: |
        {"version":"18.6","system":"7723690501824016397","user":"postgres","privileged":true,"standby":true,"read_only":false,"position":101111928,"received":101111928,"paused":false,"receiver":{"status":"streaming","host":"db-primary","timeline":1},"waiting":0}
      stderr: |2+

...
