name: Patroni
rank: 20
leadership: elected
recognise:
- images: [patroni, spilo, crunchy-postgres, crunchy-postgres-ha]
- images: [postgres, postgresql, postgis, timescaledb]
  text: ^PATRONI_\w+=|\bpatroni\b.*\.ya?ml
- text: ^(?:PATRONI|SPILO)_\w+=|^scope:.*\n(?:.*\n)*?bootstrap:|\bpatroni\b.*\.ya?ml
depends-on: [etcd, zookeeper, consul, consul-leaving]
settings:
  ttl:
    read: \bttl["']?:\s*"?(\d+)
    default: 30s
    unit: s
    minimum: 20
replication:
  needed: one
  synchronous: false
  synchronous-if: synchronous_mode["']?:\s*(?:"?true|on)
failover:
  votes: elsewhere
  stops-without-votes: 16
  takes:
    stopped: [2.6, 2.9]
    killed: {of: ttl, plus: [-9, 2]}
    hung: {of: ttl, plus: [-6, 2]}
  recovery-takes: [2, 11]
  resumes: true
  stale-leader: [0.8, 3.5]
  # Its objects SCOPE-sync and SCOPE-failover name a leader too, but only the lock is renewed.
  lock: {holder: leader, renewed: renewTime, seconds: ttl}
members:
  groups-by: (?:PATRONI_SCOPE|SCOPE)=([\w.-]+)|^scope:\s*([\w.-]+)
  shards-by: ^PATRONI_CITUS_GROUP=(\d+)|\bcitus:\s*(?:\{[^}]*?|(?:\w+:.*\s+){0,2})group:\s*["']?(\d+)
  any-name: true
  start-takes: 5
  # The stop signal of PostgreSQL's image is SIGINT, which Patroni ignores as the first process.
  ignores-signal: SIGINT
  ignores-stop-if: ^StatefulSet \S+ of postgres\b
  grows: true
storage:
  rebuilds: true
  initial:
  - names: [PATRONI_SCOPE, SCOPE]
    effect: splits
    why: the scope names the cluster and its leader lock, so restarted members form a second cluster with a primary of its own
  directories: {data: [PATRONI_POSTGRESQL_DATA_DIR, data_dir, PGROOT]}
  images:
  - {image: 'spilo(?:-[\w-]+)?', paths: {data: /home/postgres/pgdata/pgroot}}
  source: github.com/zalando/spilo, Patroni's ENVIRONMENT.rst
clients:
  probe: {script: postgresql.py, packages: [pg8000, scramp, asn1crypto, python-dateutil]}
health:
  probes:
  - read: /(?:primary|master|leader|read-write)\b
    checks: leader
  - read: /(?:readiness|health|replica|liveness)
    checks: member
  ready-as-replica: true
  listener:
    port: 8008
    port-settings:
    - ^(?:PATRONI_RESTAPI_LISTEN|APIPORT)=(.*)
    - \brestapi:(?:.*\n){0,8}?.*?\blisten:[ ]*(\S+)
    other-ports: [5432]
    tls-if: ^(?:PATRONI_RESTAPI_CERTFILE|SSL_RESTAPI_CERTIFICATE(?:_FILE)?)=|^( *)restapi:(?:.*\n\1 )*.*\bcertfile\b
    other-address-if: (?:127\.0\.0\.1|localhost):8008["']?$
  readiness:
  - image: patroni|spilo
    probe: {httpGet: {path: /readiness, port: 8008}}
    tried: second-patroni
source: measured with Patroni 4.1.5, PostgreSQL 15.18 and etcd
basis: measured
measured:
  stopped: [2.6, 2.9]
  killed: [21, 31]
  hung: [24, 32]
status:
  like: postgresql
  queries:
    # Not /cluster or patronictl list: they ask the DCS, and show what the members wrote there up to a loop_wait ago.
    api:
    # Plain text to a port with TLS puts a traceback into Patroni's log.
    - when: ${!https && !env.exists(name, name.matches('RESTAPI_CERT'))}
      port: &port "${env.?APIPORT.orValue(env.?PATRONI_RESTAPI_LISTEN.orValue('').findAll('[0-9]+$')[?0].orValue('8008'))}"
      path: /patroni
    - {port: *port, path: /patroni, tls: true}
    # Without the right to port-forward, or if it listens on the pod's address only.
    - args: ["${pod.ip}", *port]
      script: |
        limited python3 -IS - "$@" <<'PYTHON'
        import http.client as http, ssl, sys
        def get(connection):
            connection.request("GET", "/patroni")
            print(connection.getresponse().read().decode())
        try:
            get(http.HTTPConnection(sys.argv[1], int(sys.argv[2])))
        except (ConnectionResetError, http.BadStatusLine):
            get(http.HTTPSConnection(sys.argv[1], int(sys.argv[2]), context=ssl._create_unverified_context()))
        PYTHON
  state:
    variables:
      # If psql cannot log in, the REST API tells a part of the same. It also answers while PostgreSQL is down, then without `xlog`.
      s: >-
        ${sql.json != [] ? sql.json[0] : cel.bind(a, api.json[0], {
          'standby': dyn(!has(a.xlog.location)),
          'privileged': dyn(false),
          'system': a.database_system_identifier,
          'version': dyn('%d.%d'.format([a.server_version / 10000, a.server_version % 10000])),
          ?'timeline': a.?timeline,
          ?'position': a.xlog.?location.or(a.xlog.?replayed_location),
          ?'paused': a.xlog.?paused,
          'receiver': dyn({?'status': a.?replication_state})
        })}
      a: ${api.json[?0].orValue({})}
      # The leader of a standby cluster replicates from another cluster.
      relays: ${a.?role.orValue('') == 'standby_leader'}
      excluded: ${string(a.?tags.nofailover.orValue(false)).lowerAscii() in ['true', 'on', 'yes', '1'] || string(a.?tags.failover_priority.orValue(1)) == '0'}
      trouble: >-
        ${api.outcome in ['timeout', 'down'] ? 'PostgreSQL runs, but Patroni does not answer'
          : a.?pause.orValue(false) ? 'Patroni is paused'
          : a.?failsafe_mode_is_active.orValue(false) ? 'Patroni cannot reach its DCS, and is in failsafe mode'
          : a.?cluster_unlocked.orValue(false) ? 'Patroni sees no leader lock, or cannot reach its DCS' : ''}
    role: "${relays ? 'standby leader' : !s.standby ? 'primary' : has(s.delay) ? 'delayed replica' : 'replica'}"
    leads: ${!s.standby || relays}
    names: ["${a.?patroni.name}"]
    promotable: ${!has(s.delay) && !excluded && trouble == ''}
    symptoms:
      no-failover: ${trouble}
  metrics:
    # Its own. Before 3.0.4 they do not say whether a replica streams; its position then shows that under load.
    variables:
      primary: ${value.?patroni_primary.or(value.?patroni_master).value() == 1}
      leads: ${primary || value.patroni_standby_leader == 1}
      running: ${value.patroni_postgres_running == 1}
    role: "${primary ? 'primary' : leads ? 'standby leader' : 'replica'}"
    leads: ${leads}
    joined: ${running && (leads || value.?patroni_postgres_streaming.orValue(1) == 1)}
    writable: ${primary && running}
    term: ${value.patroni_postgres_timeline}
    position: "${!running ? dyn('') : primary ? value.patroni_xlog_location : value.patroni_xlog_replayed_location}"
    version: "${'%d.%d'.format([value.patroni_postgres_server_version / 10000, value.patroni_postgres_server_version % 10000])}"
    unknown: ""
    symptoms:
      replication-stopped: "${value.patroni_xlog_paused == 1 ? 'WAL replay is paused' : ''}"
      no-failover: >-
        ${value.?patroni_is_paused.orValue(0) == 1 ? 'Patroni is paused'
          : value.patroni_cluster_unlocked == 1 ? 'Patroni sees no leader lock, or cannot reach its DCS' : ''}
  switchover:
    # Patroni shuts the primary down cleanly before it releases the lock, so no write is acknowledged that the target lacks.
    act:
      calls:
      - args: ["${target.listed[?0].orValue(target.pod)}"]
        script: |
          # patronictl finds the DCS and the credentials of the REST API in the configuration with which Patroni runs.
          for file in /proc/[0-9]*/cmdline; do
            [ -n "$PATRONICTL_CONFIG_FILE" ] && break
            PATRONICTL_CONFIG_FILE=$(tr '\0' '\n' <"$file" | sed -n '1,3{/^\([^ ]*\/\)\{0,1\}patroni$/{n;p;};}')
          done 2>/dev/null
          limited patronictl ${PATRONICTL_CONFIG_FILE:+-c "$PATRONICTL_CONFIG_FILE"} switchover --candidate "$1" --force </dev/null
      accepted: Successfully switched over|[Ss]witched over to
  # A member is one as long as it runs: nothing has to be removed or added.
  scaling:
    check:
      accepted: ^enough
      calls:
      - args: ["${pod.ip}", *port, "${remaining}"]
        script: |
          limited python3 -IS - "$@" <<'PYTHON'
          import http.client as http, json, ssl, sys
          def get(connection):
              connection.request("GET", "/config")
              return json.load(connection.getresponse())
          try:
              config = get(http.HTTPConnection(sys.argv[1], int(sys.argv[2])))
          except (ConnectionResetError, http.BadStatusLine):
              config = get(http.HTTPSConnection(sys.argv[1], int(sys.argv[2]), context=ssl._create_unverified_context()))
          def is_on(name):
              return str(config.get(name)).lower() in ("true", "on", "yes", "1", "quorum")
          needed = int(config.get("synchronous_node_count", 1)) if is_on("synchronous_mode") and is_on("synchronous_mode_strict") else 0
          print("enough" if int(sys.argv[3]) > needed else "synchronous_mode_strict demands %d standby(s) for each commit: change that first (patronictl edit-config)" % needed)
          PYTHON
    note: >-
      Patroni drops the replication slot of a removed member, since version 4 after member_slots_ttl (30 minutes). Until then, and
      for ever if the slot is listed under `slots`, the primary keeps its WAL
  tried: [Patroni 3.0.2 with PostgreSQL 15, Patroni 4.0.7 with PostgreSQL 17]
