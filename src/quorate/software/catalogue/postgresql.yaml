name: PostgreSQL
rank: 60
leadership: separate
recognise:
- images: [postgres, postgresql, postgis, pgvector, timescaledb, citus, harbor-database, harbor-db]
- text: ^PGDATA=
server:
  names: [postgres, postgresql]
  abbreviations: [pg]
  port: 5432
  socket: \.s\.PGSQL\.\d+
  starttls: postgres
  programs: [postgres, postmaster, pg_ctl, pg_ctlcluster]
  database-variable: (^|_)(POSTGRES_DB|POSTGRES(QL)?_DATABASE)$
  keeps: [passwords]
  metrics: {pg: postgres-exporter, cnpg: CloudNativePG}
replication:
  needed: one
  enable-with: Patroni, or an operator such as CloudNativePG
storage:
  initial:
  - names: [POSTGRES_PASSWORD, POSTGRESQL_PASSWORD]
    effect: ignored
    why: &password the image sets passwords only on an empty volume, so the server keeps the old one, and refuses clients with the new one
    random: true
  - names: [POSTGRES_POSTGRES_PASSWORD, POSTGRESQL_POSTGRES_PASSWORD]
    effect: ignored
    why: *password
    random: true
  - names: [POSTGRES_REPLICATION_PASSWORD, POSTGRESQL_REPLICATION_PASSWORD]
    effect: ignored
    why: *password
    random: true
  - names: [POSTGRES_USER, POSTGRESQL_USERNAME]
    effect: ignored
    why: &created the image creates users and databases only on an empty volume, so the new one does not exist
  - names: [POSTGRES_DB, POSTGRES_DATABASE, POSTGRESQL_DATABASE]
    effect: ignored
    why: *created
  second-server: writes
  flat: true
  directories:
    data: [data_directory, -D, POSTGRESQL_DATA_DIR, PGDATA]
    write-ahead log: [POSTGRES_INITDB_WALDIR, POSTGRESQL_INITDB_WAL_DIR]
  images:
  - &official
    image: (?:library/postgres|postgis/postgis|pgvector/pgvector|timescale/timescaledb):(?:.*pg|(?!.*pg))(?:9|1[0-7])(?!\d)
    paths: {data: /var/lib/postgresql/data}
    volumes: [/var/lib/postgresql/data]
    lost-found: 'initdb: error: directory exists but is not empty'
  - &versioned
    <<: *official
    image: (?:library/postgres|postgis/postgis|pgvector/pgvector|timescale/timescaledb):(?:.*pg|(?!.*pg))(1[89]|[2-9]\d)(?!\d)
    paths: {data: '/var/lib/postgresql/{1}/docker'}
    volumes: [/var/lib/postgresql]
    refuses-mount: /var/lib/postgresql/data
  - {<<: *versioned, image: 'library/postgres:(?:latest|alpine|bookworm|trixie)$', paths: {data: /var/lib/postgresql/18/docker}}
  - image: bitnami\w*/postgresql(?:-repmgr)?
    paths: {data: '${POSTGRESQL_VOLUME_DIR:-/bitnami/postgresql}/data'}
    volumes: [/bitnami/postgresql]
    group: 1001
  - {image: percona/percona-distribution-postgresql, paths: {data: /data/db}, volumes: [/data/db]}
  - {image: timescale/timescaledb-ha, paths: {data: /home/postgres/pgdata/data}, group: 1000}
  - {image: '(?:sclorg|rhel\d+|centos|fedora)/postgresql-\d[\w-]*', paths: {data: /var/lib/pgsql/data/userdata}, volumes: [/var/lib/pgsql/data]}
  source: github.com/docker-library/postgres, bitnami/containers, timescale/timescaledb-docker-ha, sclorg/postgresql-container
clients:
  probe: {script: postgresql.py, packages: [pg8000, scramp, asn1crypto, python-dateutil]}
  programs: [psql, pg_isready, pg_restore, createdb]
  dump-programs: [pg_dump, pg_dumpall]
  show-grants: psql -U "${POSTGRES_USER:-postgres}" -d "${POSTGRES_DB:-postgres}" -c '\dp'
  grant: GRANT ... TO {user}
  errors:
    refused: 'connection to server at "{host}" ({address}), port {port} failed: Connection refused'
    unresolved: 'could not translate host name "{host}" to address: Name or service not known'
    timeout: 'connection to server at "{host}" ({address}), port {port} failed: Connection timed out'
    dns-timeout: 'could not translate host name "{host}" to address: Temporary failure in name resolution'
health:
  probes:
  - read: pg_isready|psql
    checks: member
  ready-as-replica: true
  # The port is open meanwhile, and pg_isready exits with 1.
  fails-in-recovery: pg_isready(?!.*(?:\|\| *(?:true|test|\[)|\$\?))|psql
  listener:
    port: 5432
    port-settings:
    - (?:^[ \t]*|--|-c *["']?)port[= ]+(\S+)
    - ^(?:PGPORT|POSTGRES(?:QL)?_PORT_NUMBER)=(.*)
    - (?:^|\b(?:postgres|postmaster|pg_ctl) (?:[^\n;&|]*[ "'])?|^-[^\n;&|]* )(?-i:-p) *([\d$]\S*)
    other-ports: [8008]
    other-address-if: unix_socket_directories[= ]+(?![^\n]*/run/postgresql)[^=\s]
  readiness:
  - image: postgres
    probe: {exec: {command: [pg_isready, -U, postgres]}}
    tried: postgresql
upgrades:
- name: PostgreSQL
  # Spilo has the programs of several major versions, and starts the one that fits the data.
  image: (?:^|/)spilo[\w-]*$
  version-setting: ^PGVERSION=(\d+)
  version: ['(?!)']
  series: 1
  changes:
  - {effect: irreversible, why: 'Spilo keeps running the old version until its inplace_upgrade.py is run, which the operator may do by itself'}
  source: https://postgres-operator.readthedocs.io/en/latest/administrator/#minor-and-major-version-upgrade
- name: PostgreSQL
  image: (?:^|/)(?:(?:crunchy-|percona-distribution-)?postgres(?:ql)?(?:-repmgr|-gis|-\d+(?:-\w+)?)?|postgis|timescaledb(?:-ha)?|(?:cloudnative-)?(?:pgvecto[.-]rs|vectorchord)|vchord-postgres|pgvector|pgautoupgrade|paradedb)$
  version:
  - '[:-]pg(\d\d(?:\.\d+)?)'
  - 'postgresql-(\d\d)\b'
  - ':(?:ubi|centos)\d+-(\d+(?:\.\d+)?)'
  - ':(\d\d?(?:\.\d+)?)(?![0-9a-z])'
  oldest: "9"
  series: 1
  changes:
  - effect: manual
    at: ["9.1", "9.2", "9.3", "9.4", "9.5", "9.6"]
    why: &by-hand the server does not start on the data of another major version. Migrate it with pg_upgrade, or dump and restore it
  # CloudNativePG does this from 1.26 on.
  - {effect: manual, why: *by-hand, unless: 'pgautoupgrade|pg[_-]upgrade|postgres-upgrade|/controller/manager instance run'}
  - {effect: irreversible, why: 'the operator or a container is expected to run pg_upgrade, and the database is down meanwhile'}
  builds:
  - image: alpine
    why: Alpine sorts text differently from Debian, so indexes on text may return wrong results until REINDEX
  - image: -(stretch|buster|bullseye|bookworm|trixie|debian-\d+)
    why: another release of Debian may sort text differently. If PostgreSQL warns of a collation version mismatch, run REINDEX
  source: https://www.postgresql.org/docs/current/upgrading.html
source: general knowledge
status:
  queries:
    sql:
    - script: |
        sql <<'SQL'
        SET statement_timeout = :'limit';
        -- Under load some commit always waits for a synchronous standby. Only one that goes on waiting counts.
        SELECT coalesce(array_agg(pid || ' ' || query_start), '{}') AS waiting, pg_sleep(least(count(*), 1) * 0.5) AS slept
          FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query_start < now() - interval '1 s' \gset
        SELECT json_strip_nulls(json_build_object(
          'version', split_part(current_setting('server_version'), ' ', 1),
          'system', (SELECT system_identifier::text FROM pg_control_system()),
          'user', current_user,
          'privileged', pg_has_role('pg_read_all_stats', 'usage'),
          'standby', standby,
          'read_only', current_setting('default_transaction_read_only')::bool,
          'timeline', CASE WHEN NOT standby THEN ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int END,
          'position', CASE WHEN standby THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END - '0/0',
          'received', greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0',
          'paused', CASE WHEN standby THEN pg_is_wal_replay_paused() END,
          'delay', nullif(current_setting('recovery_min_apply_delay', true), '0'),
          'receiver', (SELECT json_build_object('status', status, 'host', to_json(r) -> 'sender_host', 'timeline', received_tli)
            FROM pg_stat_wal_receiver r),
          'senders', (SELECT json_agg(json_build_object('name', application_name, 'address', client_addr, 'state', state,
            'sync', sync_state, 'position', replay_lsn - '0/0')) FROM pg_stat_replication),
          'synchronous', CASE WHEN current_setting('synchronous_commit') NOT IN ('off', 'local')
            THEN nullif(current_setting('synchronous_standby_names'), '') END,
          -- The oldest transaction that keeps a query waiting for long. Advisory locks are meant to be waited for.
          'blocker', (SELECT format('process %s (%s, from %s) is %s, and began its transaction %s s ago', h.pid, h.application_name,
              coalesce(host(h.client_addr), 'its own pod'), h.state, extract(epoch FROM now() - h.xact_start)::int)
            FROM pg_stat_activity w, unnest(pg_blocking_pids(w.pid)) b JOIN pg_stat_activity h ON h.pid = b
            WHERE w.wait_event_type = 'Lock' AND w.wait_event IN ('relation', 'transactionid', 'tuple')
              AND greatest(w.query_start, h.xact_start) < now() - interval '30 s' ORDER BY h.xact_start LIMIT 1),
          'waiting', (SELECT count(*) FROM pg_stat_activity
            WHERE wait_event = 'SyncRep' AND pid || ' ' || query_start = ANY (:'waiting'::text[]))
        )) FROM pg_is_in_recovery() standby;
        SQL
  # The variables are those of the official image, Bitnami, Red Hat, Patroni, Spilo and Stolon. A superuser is preferred.
  prelude: |
    first() {
      for name; do
        eval "value=\$$name file=\${${name}_FILE:-\$${name}FILE}"
        [ -z "$value" ] && [ -r "$file" ] && IFS= read -r value <"$file"
        [ -z "$value" ] || return 0
      done
      return 1
    }
    if first POSTGRES_POSTGRES_PASSWORD POSTGRESQL_POSTGRES_PASSWORD POSTGRESQL_ADMIN_PASSWORD; then
      PGUSER=postgres PGPASSWORD=$value
    else
      first PATRONI_SUPERUSER_USERNAME PGUSER_SUPERUSER STKEEPER_PG_SU_USERNAME POSTGRES_USER POSTGRESQL_USERNAME PGUSER
      PGUSER=${value:-postgres}
      first PATRONI_SUPERUSER_PASSWORD PGPASSWORD_SUPERUSER STKEEPER_PG_SU_PASSWORD POSTGRES_PASSWORD POSTGRESQL_PASSWORD PGPASSWORD
      PGPASSWORD=$value
    fi
    # The container's PGHOST may name another server. The kernel knows the socket of this one.
    PGHOST=127.0.0.1 PGPORT=${POSTGRESQL_PORT_NUMBER:-${PGPORT:-5432}}
    for socket in $(sed -n 's|.* 00010000 .* \(/.*/\.s\.PGSQL\.[0-9]*\)$|\1|p' /proc/net/unix); do
      [ -S "$socket" ] && PGHOST=${socket%/*} PGPORT=${socket##*.}
    done
    unset PGHOSTADDR PGSERVICE PGTARGETSESSIONATTRS PGOPTIONS
    export PGUSER PGPASSWORD PGHOST PGPORT PGCONNECT_TIMEOUT=$LIMIT PGAPPNAME=quorate LC_ALL=C
    client() { limited psql -XAtqw -v ON_ERROR_STOP=1 -v limit="${LIMIT}s" -d postgres "$@"; }
    sql() {
      statements=$(cat)
      { error=$(echo "$statements" | client 2>&1 >&4); } 4>&1
      case $error in
        *"Peer authentication failed"* | *"no pg_hba.conf entry"*) echo "$statements" | client -h 127.0.0.1 ;;
        *) echo "$error" >&2 ;;
      esac
    }
  state:
    variables:
      s: ${sql.json[0]}
      senders: ${s.?senders.orValue([])}
      link: ${s.?receiver.status.orValue('')}
      synchronous: "${s.standby ? '' : s.?synchronous.orValue('')}"
      # `ANY 2 (a, b)`, `FIRST 2 (a, b)` or `2 (a, b)`; a bare list needs one.
      needed: "${synchronous == '' ? 0 : synchronous.contains('(') ? int(synchronous.find('[0-9]+')) : 1}"
      present: ${senders.filter(r, !s.privileged || r.?state.orValue('') == 'streaming' && r.sync in ['sync', 'quorum']).size()}
      waiting: ${s.?waiting.orValue(0)}
      blocked: ${present < needed || waiting > 0}
      read_only: ${!s.standby && s.?read_only.orValue(false)}
    role: "${!s.standby ? 'primary' : has(s.delay) ? 'delayed replica' : 'replica'}"
    leads: ${!s.standby}
    writable: "${s.standby || read_only || blocked ? dyn(false) : s.privileged || needed == 0 && has(s.read_only) ? dyn(true) : dyn('')}"
    joined: "${!s.standby ? dyn(true) : has(s.receiver) && link == '' ? dyn('') : dyn(link == 'streaming')}"
    promotable: ${!has(s.delay)}
    cluster: ${s.system}
    follows: ["${s.?receiver.host}"]
    term: ${s.?timeline.or(s.?receiver.timeline)}
    # A delayed replica has all that it should have once it has received it.
    position: "${has(s.delay) ? s.?received : s.?position}"
    version: ${s.version}
    replicas:
    - for-each: {r: "${senders}"}
      names: ["${r.?name.orValue('')}", "${r.?address}"]
      position: ${r.?position}
      synchronous: ${r.?sync.orValue('') in ['sync', 'quorum']}
    symptoms:
      replication-stopped: "${s.?paused.orValue(false) ? 'WAL replay is paused' : ''}"
      writes-refused: "${read_only ? 'default_transaction_read_only is on' : ''}"
      waiting-for-lock: "${blocked ? '' : s.?blocker.orValue('')}"
      waiting-for-standby: >-
        ${!blocked ? '' : present < needed
          ? 'synchronous_standby_names is "%s", and %d of %d are streaming'.format([synchronous, present, needed])
          : '%d commits have waited for over a second'.format([waiting])}
    unknown: >-
      ${has(s.user) && !s.privileged && (has(s.receiver) || needed > 0 || senders != [])
        ? 'user %s cannot see the state of replication: grant it pg_monitor'.format([s.user]) : ''}
  metrics:
    # Of postgres_exporter 0.13 or later. A standby's own lag in seconds is 0 while it receives nothing.
    variables:
      standby: ${value.?pg_replication_is_replica.optMap(is, is == 1)}
      end: ${value.?pg_stat_replication_pg_current_wal_lsn_bytes}
    role: "${standby ? 'replica' : 'primary'}"
    leads: ${!standby}
    joined: "${standby ? dyn('') : dyn(true)}"
    writable: "${standby ? dyn(false) : dyn('')}"
    position: ${end}
    version: ${series.?pg_static[0].short_version}
    replicas:
    - for-each: {r: "${series.?pg_stat_replication_pg_wal_lsn_diff}"}
      names: ["${r.?application_name}", "${r.?client_addr}"]
      position: ${end - r.value}
    unknown: its metrics do not show whether standbys stream, or commits wait for one
  errors:
    denied: 'authentication failed|no password supplied|no pg_hba\.conf entry|pg_hba\.conf rejects|FATAL: +(?:role .*|permission denied.*)'
    down: Connection refused|failed. No such file or directory|the database system is (?:starting up|shutting down|in recovery mode|not (?:yet )?accepting)
    timeout: timeout expired|due to statement timeout
  unit: bytes
  tried: [PostgreSQL 18.6]
