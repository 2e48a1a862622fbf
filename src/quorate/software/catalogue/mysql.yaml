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
  initial:
  - names: [MYSQL_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD]
    effect: ignored
    why: &password the image sets passwords only on an empty volume, so the server keeps the old one, and refuses clients with the new one
    random: true
  - names: [MYSQL_PASSWORD, MARIADB_PASSWORD]
    effect: ignored
    why: *password
    random: true
  - names: [MYSQL_REPLICATION_PASSWORD, MARIADB_REPLICATION_PASSWORD]
    effect: ignored
    why: *password
    random: true
  - names: [MYSQL_USER, MARIADB_USER]
    effect: ignored
    why: &created the image creates users and databases only on an empty volume, so the new one does not exist
  - names: [MYSQL_DATABASE, MARIADB_DATABASE]
    effect: ignored
    why: *created
  second-server: refuses
  flat: true
  directories: {data: [--datadir, datadir, MYSQL_DATA_DIR, MARIADB_DATA_DIR]}
  images:
  - image: (?:library/mysql|library/percona|percona/percona-server):5(?!\.[56])
    paths: {data: /var/lib/mysql}
    volumes: [/var/lib/mysql]
    lost-found: --initialize specified but the data directory has files in it
  - image: library/(?:mysql|mariadb|percona)|percona/percona-(?:server|xtradb-cluster)|mysql/(?:mysql|community)-server
    paths: {data: /var/lib/mysql}
    volumes: [/var/lib/mysql]
  - {image: 'bitnami\w*/(mysql|mariadb)(?:-galera)?', paths: {data: '/bitnami/{1}/data'}, group: 1001}
  - {image: linuxserver/mariadb, paths: {data: /config/databases}, volumes: [/config]}
  - {image: '(?:sclorg|rhel\d+|centos|fedora)/(?:mysql|mariadb)-\d[\w-]*', paths: {data: /var/lib/mysql/data}, volumes: [/var/lib/mysql/data]}
  source: github.com/docker-library/mysql, MariaDB/mariadb-docker, percona/percona-docker, bitnami/containers, linuxserver/docker-mariadb
clients:
  probe: {script: mysql.py, packages: [PyMySQL]}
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
  # InnoDB recovers before the server listens.
  fails-in-recovery: '^port |\b(?:mysql|mariadb)|healthcheck\.sh'
  ready-as-replica: true
  listener:
    port: 3306
    port-settings:
    - (?:^[ \t]*|--)port[= ]+(\S+)
    - ^(?:MYSQL|MARIADB)_(?:TCP_PORT|PORT_NUMBER)=(.*)
    - (?:^|\bmysqld\b.* )(?-i:-P) *(\d+)
    other-ports: [33060, 33061, 4444, 4567, 4568]
    other-address-if: (?:^[ \t]*|--|^MYSQL_)bind.address[= ]+(?!\S*(?:0\.0\.0\.0|127\.0\.0\.1|localhost|\*|::))[^=\s]
  readiness:
  - image: mysql
    probe: {exec: {command: [mysqladmin, ping, -h, "127.0.0.1"]}}
    tried: mysql
upgrades:
- name: MySQL
  image: (?:^|/)(?:mysql(?:-server)?|mysql/community-server|percona(?:-server|-xtradb-cluster)?)$
  version: [':(?:ps-)?(\d+(?:\.\d+){0,2})(?![0-9a-z])']
  oldest: "5.5"
  needs: {"5.7": "5.6", "8.0": "5.7", "8.1": "8.0", "9.0": "8.4", "26.7": "9.7"}
  changes:
  - {effect: irreversible, why: the server converts its data dictionary when it starts}
  - {effect: no-downgrade, every: 3, only-if: ':8\.0\.', before: "8.0.35"}
  source: https://dev.mysql.com/doc/refman/8.4/en/upgrade-paths.html
- name: MariaDB
  image: (?:^|/)mariadb$
  oldest: "5.5"
  changes:
  - {effect: irreversible, why: the system tables need mariadb-upgrade or MARIADB_AUTO_UPGRADE}
  reads: {MySQL: "5.7"}
  reads-from: "10.4"
  source: https://mariadb.com/kb/en/upgrading-between-major-mariadb-versions/
source: general knowledge
status:
  queries:
    sql:
    # SHOW BINARY LOGS would wait with the commits that wait for a replica.
    - script: |
        sql "
        SELECT @@version AS version, @@server_id AS server_id, @@read_only AS read_only, @@skip_networking AS skip_networking,
          current_user() AS user;
        SET @statement = IF(@@version LIKE '%MariaDB%', 'SHOW ALL SLAVES STATUS',
          IF(0 /*!80022 + 1 */, 'SHOW REPLICA STATUS', 'SHOW SLAVE STATUS'));
        PREPARE s FROM @statement; EXECUTE s;
        SELECT count(IF(command LIKE 'Binlog Dump%', 1, NULL)) AS dumps,
          @waiting := count(IF(state LIKE 'Waiting for semi-sync ACK%' AND time > 1, 1, NULL)) AS waiting
          FROM information_schema.processlist;
        SHOW GLOBAL STATUS WHERE variable_name RLIKE '^Rpl_semi_sync_(master|source)_(status|clients)';
        SHOW GLOBAL VARIABLES WHERE variable_name RLIKE '^rpl_semi_sync_(master|source)_(enabled|timeout|wait_for_.*_count)';
        SET @statement = IF(@@log_bin AND @waiting = 0, 'SHOW BINARY LOGS', 'DO 0');
        PREPARE s FROM @statement; EXECUTE s"
  # The variables and files are those of the official images, Bitnami, Red Hat, mariadb-operator and Percona's operators.
  prelude: |
    first() {
      for name; do
        eval "value=\$$name file=\$${name}_FILE"
        [ -z "$value" ] && [ -r "$file" ] && IFS= read -r value <"$file"
        [ -z "$value" ] || return 0
      done
      return 1
    }
    # The container's MYSQL_HOST may name another server. The kernel knows the socket of this one.
    socket=
    for path in $(sed -n 's|.* 00010000 .* \(/.*/m[a-z]*\.sock\)$|\1|p' /proc/net/unix); do
      case $path in */mysqlx.sock) ;; *) [ -S "$path" ] && socket=$path ;; esac
    done
    client() {
      export MYSQL_PWD="$2"
      # Not on the command line: only on stdin does --force go on after an error.
      output=$(echo "SET lock_wait_timeout = $LIMIT /*M! , max_statement_time = $LIMIT */ /*!50708 , max_execution_time = ${LIMIT}000 */;
        $statements; SELECT 1 AS complete" |
        limited "$(command -v mariadb || echo mysql)" --user="$1" --host=localhost ${socket:+--protocol=socket --socket="$socket"} \
          --connect-timeout="$LIMIT" --batch --vertical --force 2>&1)
      case $output in *"ERROR 1045 ("* | *"ERROR 1698 ("*) return 1 ;; esac
    }
    sql() {
      statements=$1 OPERATOR_ROOT_FILE=/etc/mysql/mysql-users-secret/root
      first MARIADB_ROOT_USER MYSQL_ROOT_USER
      root=${value:-root}
      first OPERATOR_ROOT MARIADB_ROOT_PASSWORD MYSQL_ROOT_PASSWORD MARIADB_MASTER_ROOT_PASSWORD MYSQL_MASTER_ROOT_PASSWORD MYSQL_PWD
      if ! client "$root" "$value"; then
        refusal=$output
        { [ -n "$value" ] && client "$root" ""; } ||
          { first MARIADB_USER MYSQL_USER && user=$value && first MARIADB_PASSWORD MYSQL_PASSWORD && client "$user" "$value"; } ||
          output=$refusal
      fi
      case $output in *"complete: 1") ;; *) printf '%s\n' "$output" | tail -n 3 >&2; return ;; esac
      # MySQL has renamed master and slave in all its output. The first word of a line gets the new names.
      printf '%s\n' "$output" | sed -e 's/^ *//; /^\*\*\*/d; /: $/d' \
        -e 's/^\([A-Za-z_]*\)Master/\1Source/; s/^Slave_/Replica_/; /^Variable_name: /{s/_master_/_source_/; s/_slave_/_replica_/; N; s/^[^ ]* //; s/\n *Value//;}'
    }
  state:
    variables:
      s: ${sql.fields}
      sources: ${sql.records.filter(r, has(r.Source_Host))}
      source: ${sources[?0].orValue({})}
      hidden: ${sql.text.matches('(?m)^ERROR ')}
      read_only: ${!(s.read_only in ['0', 'OFF'])}
      starting: ${s.?skip_networking.orValue('0') == '1'}
      feeds: ${s.?dumps.orValue('0') != '0'}
      broken: ${sources.filter(r, r.Replica_IO_Running != 'Yes' || r.Replica_SQL_Running != 'Yes')}
      # A replica that was promoted without RESET REPLICA keeps its source, with both threads stopped.
      promoted: ${feeds && !read_only && sources.all(r, r.Replica_IO_Running == 'No' && r.Replica_SQL_Running == 'No')}
      leads: ${!hidden && !starting && (promoted || sources == [] && (feeds || !read_only))}
      follows: ${!leads && sources != []}
      delayed: ${follows && source.?SQL_Delay.orValue('0') != '0'}
      # A position is the number of a binary log file and the offset in it, as GTIDs may be off. A file has at most 4 GiB.
      files: >-
        ${sql.records.filter(r, leads && has(r.Log_name)).map(r, cel.bind(start, int(r.Log_name.find('[0-9]+$')) * 4294967296,
          [start, start + int(r.File_size) - (r.?Encrypted.orValue('') == 'Yes' ? 512 : 0)]))}
      # A delayed replica has all that it should have once it has received it.
      file: "${(delayed ? source.?Source_Log_File : source.?Relay_Source_Log_File).orValue('').find('[0-9]+$')}"
      offset: "${delayed ? source.?Read_Source_Log_Pos : source.?Exec_Source_Log_Pos}"
      semi_sync: "${leads && s.?rpl_semi_sync_source_enabled.orValue('') == 'ON' ? s.Rpl_semi_sync_source_status : ''}"
      needed: "${semi_sync == 'ON' ? int(s.?rpl_semi_sync_source_wait_for_replica_count.orValue('1')) : 0}"
      present: ${int(s.?Rpl_semi_sync_source_clients.orValue('0'))}
      # After its timeout, 10 seconds by default, the source goes on without its replicas.
      blocked: ${s.?waiting.orValue('0') != '0' || present < needed && double(s.rpl_semi_sync_source_timeout) > 60000.0}
    role: "${leads ? 'primary' : delayed ? 'delayed replica' : follows ? 'replica' : 'server'}"
    leads: ${leads}
    writable: "${read_only || blocked || starting ? dyn(false) : hidden ? dyn('') : dyn(true)}"
    shares-writes: ${!follows || feeds && broken == []}
    joined: "${hidden ? dyn('') : dyn(leads || follows && broken == [])}"
    promotable: ${!delayed}
    id: ${s.server_id}
    follows: "${follows ? [source.Source_Host, source.Source_Server_Id] : []}"
    position: "${files != [] ? dyn(files[files.size() - 1][1]) : follows && file != '' ? dyn(int(file) * 4294967296 + int(offset)) : dyn('')}"
    log: ${files}
    version: ${s.version.find('^[0-9.]+')}
    symptoms:
      replication-stopped: >-
        ${promoted || broken == [] ? '' : cel.bind(r, broken[0], r.?Last_SQL_Error.or(r.?Last_IO_Error)
          .orValue('its IO thread runs: ' + r.Replica_IO_Running + '; its SQL thread runs: ' + r.Replica_SQL_Running).find('^.{0,300}'))}
      writes-refused: "${!read_only || follows || hidden ? '' : leads ? 'read_only is on' : 'read_only is on, and it has no source'}"
      syncing: "${starting ? 'skip_networking is on, as while an image initializes its data' : ''}"
      waiting-for-standby: >-
        ${present < needed ? '%d of %d semi-synchronous replicas are connected'.format([present, needed])
          : blocked ? 'commits have waited over a second for a semi-synchronous replica' : ''}
      under-replicated: "${semi_sync == 'OFF' ? 'semi-synchronous replication has fallen back to asynchronous' : ''}"
    unknown: "${hidden ? 'user %s cannot see the state of replication: %s'.format([s.user, sql.text.find('(?m)^ERROR .*')]) : ''}"
  metrics:
    # Of mysqld_exporter. Its lag in seconds vanishes when replication stops, and is 0 while the source hangs.
    variables:
      # The names are those of the server's columns, which MySQL 8.4 has changed.
      io: ${series.?mysql_slave_status_slave_io_running.or(series.?mysql_slave_status_replica_io_running).orValue([])}
      applies: ${value.?mysql_slave_status_slave_sql_running.or(value.?mysql_slave_status_replica_sql_running).orValue(0) == 1}
      follows: ${io != []}
      open: ${value.mysql_global_variables_read_only == 0}
      stopped: ${follows && (io[0].value == 0 || !applies)}
    role: "${follows ? 'replica' : open ? 'primary' : 'server'}"
    leads: ${open && !follows}
    joined: "${follows ? !stopped : open}"
    writable: ${open}
    follows: ["${io[?0].master_host}"]
    version: ${series.mysql_version_info[0].version.split('-')[0]}
    unknown: "${follows ? 'its metrics have no position to compare with that of the primary' : ''}"
    symptoms:
      replication-stopped: "${stopped ? 'its I/O thread or its SQL thread is not running' : ''}"
  errors:
    denied: '^ERROR (?:1045|1698|1130|1862|3118|4151) \('
    timeout: '^ERROR (?:2013|2002|2003) .*(?:error: 110|\(110\))|^ERROR (?:1969|3024) '
    down: '^ERROR 200[23] '
  unit: bytes
  tried: [MariaDB 10.11.19, MariaDB 11.8.9, MySQL 8.4.2]
