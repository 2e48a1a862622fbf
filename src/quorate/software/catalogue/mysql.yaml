name: MySQL
rank: 65
leadership: separate
recognise:
- images: [mysql, mariadb, percona, percona-server, community-server, stonedb]
server:
  names: [mysql, mariadb]
  port: 3306
  socket: mysqld?\.sock
  starttls: mysql
  programs: [mysqld, mysqld_safe, mariadbd, mariadbd-safe]
  database-variable: (^|_)(MYSQL|MARIADB)_DATABASE$
  keeps: [passwords]
  metrics: {mysql: mysqld-exporter}
replication:
  needed: one
  enable-with: Galera, Group Replication, or an operator that promotes replicas
storage:
  second-server: refuses
  directories:
  - image: '^docker\.io/(?:library/)?(?:mysql|mariadb):'
    path: /var/lib/mysql
clients:
  programs: [mysql, mysqladmin, mysqlcheck, mysqlimport, mysqlpump, mysqlsh, mysqlshow, mariadb, mariadb-admin, mariadb-check]
  dump-programs: [mysqldump, mariadb-dump]
  # Images of MariaDB have no mysql since version 11.
  show-grants: >-
    $(command -v mysql || echo mariadb) -u root -p"${MYSQL_ROOT_PASSWORD:-$MARIADB_ROOT_PASSWORD}"
    -e "SELECT User, Host FROM mysql.user; SHOW GRANTS FOR '{user}'"
  grant: GRANT ... TO {user}
  errors:
    refused: 'ERROR 2003 (HY000): Can''t connect to MySQL server on ''{host}:{port}'' (111)'
    unresolved: 'ERROR 2005 (HY000): Unknown MySQL server host ''{host}'' (-2)'
    timeout: 'ERROR 2003 (HY000): Can''t connect to MySQL server on ''{host}:{port}'' (110)'
    dns-timeout: 'ERROR 2005 (HY000): Unknown MySQL server host ''{host}'' (-3)'
health:
  ready-as-replica: true
  without-login: \b(?:mysqladmin|mariadb-admin)\b[\s\S]*\bping\b
  readiness:
  - image: mysql
    probe: {exec: {command: [mysqladmin, ping, -h, "127.0.0.1"]}}
source: general knowledge
