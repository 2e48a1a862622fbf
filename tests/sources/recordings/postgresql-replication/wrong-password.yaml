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
  problems: {}
  outcomes:
    db-primary-0: denied
    db-read-0: denied
    db-read-1: denied
replies:
  db-primary-0:
    sql:
    - stderr: |
        psql: error: connection to server on socket "/tmp/.s.PGSQL.5432" failed: FATAL:  password authentication failed for user "postgres"
  db-read-0:
    sql:
    - stderr: |
        psql: error: connection to server on socket "/tmp/.s.PGSQL.5432" failed: FATAL:  password authentication failed for user "postgres"
  db-read-1:
    sql:
    - stderr: |
        psql: error: connection to server on socket "/tmp/.s.PGSQL.5432" failed: FATAL:  password authentication failed for user "postgres"
