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
  writable: null
  problems: {}
  outcomes:
    db-0: denied
    db-1: denied
    db-2: denied
replies:
  db-0:
    sql:
    - stderr: |
        ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: YES)
  db-1:
    sql:
    - stderr: |
        ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: YES)
  db-2:
    sql:
    - stderr: |
        ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: YES)
