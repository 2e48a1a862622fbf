manifest: mariadb-replication.yaml
images:
- mariadb:10.11.19
namespace: mariadb-replication-48641e
application: db
replicas:
  db: 3
pods:
  db-0:
    ip: 10.244.2.175
    ready: true
  db-1:
    ip: 10.244.3.194
    ready: true
  db-2:
    ip: 10.244.1.135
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
