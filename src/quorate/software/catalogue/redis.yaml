name: Redis
rank: 60
leadership: separate
recognise:
- images: [redis, valkey, keydb, dragonfly, redict]
- text: \b(?:redis|valkey|keydb)-server\b
server:
  names: [redis, valkey]
  port: 6379
  schemes: {rediss: 6379, valkeys: 6379}
  peer-ports: [16379]
  peer-ports-if: cluster
  metrics: {redis: redis-exporter}
  programs: [redis-server, valkey-server, keydb-server, redis-sentinel, valkey-sentinel]
replication:
  needed: one
  enable-with: Redis with Sentinel, or Redis Cluster
members:
  start-takes: 0.5
storage:
  in-memory-if: (?:^\s*|--)save["']?\s+(?:["']{2}|--|$)
  cache-if: maxmemory-policy["']?[= ]+["']?allkeys-
  unsaved: 300
  saved-if: appendonly["']?[= ]+["']?yes|_AOF_ENABLED=yes
  second-server: writes
  save:
  # Without its password Redis saves nothing, and redis-cli ends with 0 all the same.
  - if-set: REDIS_PASSWORD
    run: [sh, -c, 'REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli "$@"', "-", BGSAVE]
    check: [sh, -c, 'REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli "$@"', "-", INFO, persistence]
  - run: [redis-cli, BGSAVE]
    check: [redis-cli, INFO, persistence]
  flat: true
  directories: {data: [--dir, dir, REDIS_DATA_DIR, VALKEY_DATA_DIR]}
  images:
  - {image: 'library/redis|valkey(?:-io)?/valkey|eqalpha/keydb|dragonflydb/dragonfly', paths: {data: .}, volumes: [/data], working-dir: /data}
  - {image: 'redis/redis-stack(?:-server)?', paths: {data: /data}}
  - {image: 'bitnami\w*/(redis|valkey|keydb)(?:-cluster)?', paths: {data: '/bitnami/{1}/data'}, group: 1001}
  source: github.com/redis/docker-library-redis, valkey-io/valkey-container, Snapchat/KeyDB, dragonflydb/dragonfly, bitnami/containers
clients:
  probe: {script: redis-replication.py, packages: [redis, async-timeout]}
  programs: [redis-cli, valkey-cli]
  show-grants: REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli ACL LIST
  grant: ACL SETUSER {user}
  errors:
    refused: 'Could not connect to Redis at {host}:{port}: Connection refused'
    unresolved: 'Could not connect to Redis at {host}:{port}: Name or service not known'
    timeout: 'Could not connect to Redis at {host}:{port}: Connection timed out'
    dns-timeout: 'Could not connect to Redis at {host}:{port}: Temporary failure in name resolution'
health:
  # While it loads its data it answers LOADING; redis-cli then still exits with 0.
  fails-in-recovery: '^(?![\s\S]*LOADING)[\s\S]*\bPONG\b'
  probes:
  - read: ping
    checks: process
  ready-as-replica: true
  listener:
    port: 6379
    port-settings:
    - (?:^[ \t]*|--)port["']?[ \t]+["']?(?!26379\b)(\S+)
    - ^(?:REDIS|VALKEY)_PORT(?:_NUMBER)?=(.*)
    other-ports: [16379]
    tls-if: ^(?:REDIS|VALKEY)_TLS_ENABLED=(?:yes|true)|\btls-port["']?\s+["']?6379\b
    other-address-if: (?:^[ \t]*|--)bind["']?[ \t]+(?!.*(?:0\.0\.0\.0|127\.0\.0\.1|localhost|\*))\S
  readiness:
  # redis-cli ends with 0 also while Redis still loads its data. With a password it says NOAUTH.
  - image: redis
    probe: {exec: {command: [sh, -c, "redis-cli ping | grep -qE 'PONG|NOAUTH'"]}}
    tried: redis-sentinel-fixed
upgrades:
- name: Redis
  image: (?:^|/)redis(?:-cluster)?$
  oldest: "3"
  newest: "8.8"
  changes:
  # RDB versions 8 to 14.
  - effect: irreversible
    at: ["4.0", "5.0", "7.0", "7.2", "7.4", "8.6", "8.8"]
    why: &rdb older versions cannot load the RDB files that it saves, nor replicate from it
    back: &refuses The server refuses the newer RDB format when it starts
  reads: {Valkey: "8"}
  reads-from: "7.2"
  source: RDB_VERSION in src/rdb.h of github.com/redis/redis; tried with 7.2, 7.4, 8.6 and 8.8
- name: Valkey
  image: (?:^|/)valkey(?:-cluster)?$
  oldest: "7"
  newest: "9"
  changes:
  - {effect: irreversible, at: ["9.0"], why: *rdb, back: *refuses}
  - {effect: reversible, before: "9", why: both have RDB version 11}
  reads: {Redis: "7.2"}
  source: https://valkey.io/topics/migration/
source: start measured with Redis 7.0.15; the snapshot after 300 s is documented
basis: measured
status:
  variables:
    # The container's arguments, as lines of a configuration file.
    settings: >-
      ${(['#'] + paths.filter(path, path.endsWith('.conf')).map(path, 'include ' + path) +
      flags.filter(name, name.matches('^(port|tls-(port|.*-file)|.*-announce-ip)$') || name == 'requirepass' && flags[name].startsWith('$'))
      .map(name, (name == 'requirepass' ? 'password-in ' + flags[name].find(r'\w+') : name + ' ' + flags[name]))).join('\n')}
    # Nothing suggests a login or TLS, so that trying without them will not fill its log.
    is_open: >-
      ${!(env.map(name, name) + flags.map(name, name)).exists(name, name.matches('(?i)pass(word)?(_file)?$|auth|tls|acl') &&
      name != 'ALLOW_EMPTY_PASSWORD') && !settings.contains('include ')}
  prelude: |
    for CLI in valkey-cli keydb-cli redict-cli redis-cli; do command -v $CLI >/dev/null && break; done
    variable() { for name; do eval "value=\${$name:-}"; [ -z "$value" ] || return 0; done; return 1; }
    prefixed() { for prefix in $PREFIXES; do for suffix; do variable "${prefix}_$suffix" && return; done; done; return 1; }
    password() { prefixed PASSWORD || { prefixed PASSWORD_FILE && [ -r "$value" ] && value=$(cat "$value"); }; }
    # A stock file has 2,000 lines, which a shell would read byte by byte.
    include() {
      [ ! -r "$1" ] || read_settings "$(sed -nE 's/[[:space:]]+$//; s/^[[:space:]]*(include|port|tls-[a-z-]*|requirepass|[a-z]*-announce-ip)[[:space:]]+/\1 /p' "$1")"
    }
    read_settings() {
      set -f; IFS='
    '; set -- $1; unset IFS; set +f
      for line; do
        key=${line%% *} value=${line#* }
        value=${value#[\"\']}; value=${value%[\"\']}
        case $key in
          include) include "$value" ;;
          port) PORT=$value ;;
          tls-port) TLS_PORT=$value ;;
          tls-ca-cert-file) CA=$value ;;
          tls-cert-file) CERT=$value ;;
          tls-key-file) KEY=$value ;;
          tls-client-cert-file) CLIENT_CERT=$value ;;
          tls-client-key-file) CLIENT_KEY=$value ;;
          replica-announce-ip | slave-announce-ip) ANNOUNCED=$value ;;
          requirepass) WRITTEN=$value ;;
          password-in) variable "$value" && NAMED=$value ;;
        esac
      done
    }
    # Finds the port, certificates and login of the `redis` or `sentinel` ($1) in its settings ($2), and where charts and operators put them.
    configure() {
      HOST=localhost PORT=6379 TLS_PORT= WRITTEN= NAMED= PREFIXES='REDIS VALKEY KEYDB' MODE=
      [ $1 = redis ] || PORT=26379 PREFIXES='REDIS_SENTINEL VALKEY_SENTINEL SENTINEL' MODE='[sentinel]'
      for file in /etc/redis/$1.conf /usr/local/etc/*/$1.conf /opt/bitnami/*/etc/$1.conf /redis/$1.conf /data/conf/$1.conf; do
        include "$file"
      done
      read_settings "$2"
      # The title of its process has the address on which it really listens.
      for file in /proc/[0-9]*/cmdline; do
        read -r program address mode <"$file"
        case $program in *-server | *-sentinel) ;; *) continue ;; esac
        case "$address ${mode#'[cluster]'}" in *:[0-9]*" $MODE") PORT=${address##*:} HOST=${address%:*} ;; esac
      done 2>/dev/null
      case $HOST in *'*' | 0.0.0.0 | ::) HOST=localhost ;; esac
      prefixed TLS_ENABLED && case $value in yes | true) prefixed TLS_PORT_NUMBER TLS_PORT; TLS_PORT=${value:-$PORT} ;; esac
      prefixed TLS_CA_FILE && CA=$value
      prefixed TLS_CERT_FILE && CERT=$value
      prefixed TLS_KEY_FILE && KEY=$value
      case $PORT in 0 | "$TLS_PORT") PORT=$TLS_PORT TLS=--tls ;; esac
      if [ $1 = redis ]; then
        variable NAMED GIVEN VALKEYCLI_AUTH REDISCLI_AUTH || password || variable AUTH WRITTEN
      else
        variable NAMED SENTINELAUTH || password || variable WRITTEN GIVEN VALKEYCLI_AUTH REDISCLI_AUTH || PREFIXES='REDIS VALKEY' password
      fi && export REDISCLI_AUTH="$value" VALKEYCLI_AUTH="$value"
      prefixed USERNAME USER
      LOGIN=${value#default}; LOGIN=${LOGIN:+$value}
    }
    ask() {
      [ -z "$TLS" ] || set -- --tls ${CERT:+--cert "${CLIENT_CERT:-$CERT}" --key "${CLIENT_KEY:-$KEY}"} ${CA:+--cacert} "${CA:---insecure}" "$@"
      limited $CLI -h "$HOST" -p "$PORT" ${LOGIN:+--user "$LOGIN"} "$@"
    }
    ask_server() {
      configure redis "$1"
      # Errors, and what `state` reads.
      info=$(printf '%s\n' ping info | ask |
        grep -E '^([A-Z]{3}|(redis|valkey)_version:|role:|master_|slave[0-9_]|min_slaves|loading:|maxmemory|used_memory:|mem_not|paused_a|cluster_en|db[0-9])')
      printf '%s\n' "$info" ${ANNOUNCED:+"announced:$ANNOUNCED"}
      case $info in *min_slaves_good_slaves:*) ask config get min-slaves-to-write | sed -n '2s/^[0-9]/needs_replicas:&/p' ;; esac
      case $info in *cluster_enabled:1*) printf 'cluster %s\n' info nodes | ask | grep -v ^cluster_stats ;; esac
    }
    ask_sentinel() {
      configure sentinel "$1"
      info=$(ask info | grep -E '^([A-Z]{3}|(redis|valkey)_version:|sentinel_masters:|master[0-9])')
      echo "$info"
      groups=$(echo "$info" | sed -n 's/^master[0-9]*:name=\([^,]*\),.*/\1/p')
      [ -z "$groups" ] || for group in $groups; do printf 'sentinel %s %s\n' ckquorum $group master $group slaves $group; done | ask |
        sed -nE '/^(flags|quorum|num-other-sentinels)$/{N;s/\n/:/p;}; /^[A-Z]{2}/p'
    }
    TLS= CA= CERT= KEY= CLIENT_CERT= CLIENT_KEY= ANNOUNCED=
    read -r GIVEN
  queries:
    server:
    # A port-forward starts no process in the pod, and needs no client. It serves unless the answer calls for further commands.
    - when: ${is_open}
      port: ${flags.?port.orValue('6379')}
      send: "PING\r\nINFO\r\nQUIT\r\n"
      until: \+OK\r\n$
      unless: ^(?:-|min_slaves_good_slaves:|cluster_enabled:1|redis_mode:sentinel)
    - {container: '^(?!sentinel |.* 26379\b)', script: ask_server "$1", args: ["${settings}"], stdin-flag: requirepass}
    - {script: ask_server "$1", args: ["${settings}"], stdin-flag: requirepass}
    sentinel:
    - {container: '^sentinel |^\S* \S*-sentinel\b| 26379\b', script: ask_sentinel "$1", args: ["${settings}"], stdin-flag: requirepass}
  state:
    variables:
      f: ${server.fields}
      s: ${sentinel.fields}
      is_sentinel: ${server.outcome == 'not-asked' && has(s.sentinel_masters)}
      is_primary: ${f.?role.orValue('') == 'master'}
      linked: ${f.?master_link_status.orValue('') == 'up'}
      loading: ${f.?loading.orValue('0') == '1' || f.?master_sync_in_progress.orValue('0') == '1'}
      # It can evict nothing under noeviction, or if the policy is for keys with an expiry and there are none.
      full: >-
        ${f.?maxmemory.orValue('0') != '0' && int(f.used_memory) - int(f.?mem_not_counted_for_evict.orValue('0')) > int(f.maxmemory) &&
        (f.maxmemory_policy == 'noeviction' || f.maxmemory_policy.startsWith('volatile') && !server.text.matches('expires=[1-9]'))}
      # Cluster: ID, address, flags, primary, four other fields, and slots.
      nodes: ${server.text.findAll(r'(?m)^[0-9a-f]{40} .*').map(line, line.split(' ')).filter(node, !node[2].contains('handshake'))}
      me: ${nodes.filter(node, node[2].contains('myself'))[?0]}
      slots: ${nodes.filter(node, node[0] in [me[0], me[3]] && size(node) > 8 && !node[8].startsWith('['))[?0][?8]}
      is_empty: ${me != null && slots == null}
      leads: ${is_primary && !is_empty}
      # Replicas beyond those that it needs for a write. Without CONFIG it is only known that it needs one.
      # Only a primary's count matters: a replica prints it too, as 0.
      spare: "${leads ? f.?min_slaves_good_slaves.optMap(good, int(good) - int(f.?needs_replicas.orValue('1'))) : optional.none()}"
      is_alone: ${size(nodes) == 1 && is_empty}
      unserved: "${me == null || is_alone ? 0 : 16384 - int(f.cluster_slots_assigned) + int(f.cluster_slots_fail)}"
      is_cut_off: ${me != null && f.cluster_state == 'fail' && f.cluster_slots_pfail != '0'}
      refusal: >-
        ${unserved > 0 ? 'CLUSTERDOWN: %d of 16384 slots have no primary'.format([unserved]) : !leads ? '' :
        f.?cluster_state.orValue('ok') != 'ok' && !is_cut_off ? 'CLUSTERDOWN: its cluster_state is fail' :
        server.text.matches('(?m)^MISCONF') ? 'MISCONF: it cannot write its data to disk' :
        spare != null && spare < 0 ? 'NOREPLICAS: it has fewer replicas than min-replicas-to-write' :
        f.?paused_actions.orValue('none') != 'none' ? 'its clients are paused' : ''}
      # Sentinel
      watches: ${sentinel.text.findAll(r'(?m)^master\d+:name=\S+')}
      down: ${watches.filter(line, !line.contains('status=ok')).map(line, line.find('address=[^,]*').substring(8))}
      usable: ${sentinel.text.find(r'(?m)^OK \d+ usable').find(r'\d+')}
      candidates: ${size(sentinel.text.findAll('(?m)^flags:slave$'))}
      # A failover needs the quorum, a majority of all Sentinels that were ever seen, and a replica that Sentinel takes for healthy.
      margins: >-
        ${(spare == null ? [] : [spare]) + (size(watches) != 1 || usable == '' ? [] :
        [candidates, int(usable) - int(s.quorum), int(usable) - (int(s['num-other-sentinels']) + 1) / 2 - 1])}
      about: "${is_sentinel ? s : f}"
    role: "${is_sentinel ? 'sentinel' : !has(f.role) ? '' : leads ? 'primary' : is_primary ? 'empty' : 'replica'}"
    leads: ${leads}
    holds-data: ${!is_sentinel && !is_empty}
    joined: "${is_sentinel ? size(watches) > 0 : !loading && !is_alone && (is_primary || linked)}"
    writable: ${leads && !loading && !full && !is_cut_off && refusal == ''}
    id: "${me == null ? '' : me[0]}"
    names: ["${f.?announced}"]
    # The first range of its slots. Unlike the ID of its primary, that outlasts a failover.
    shard: ${slots}
    version: ${about.?valkey_version.or(about.?redis_version)}
    # Without a link its offset may be one of another history.
    position: "${leads ? f.?master_repl_offset : linked ? f.?slave_repl_offset : optional.none()}"
    follows: ["${f.?master_host}", "${watches.map(line, line.find('address=[^,]*').substring(8))}"]
    replicas:
    - for-each: {line: '${server.text.findAll(r"(?m)^slave\d+:ip=[^,]*")}'}
      names: ["${line.split('ip=')[1]}"]
    members:
    - for-each: {node: "${nodes}"}
      names: ["${node[0]}", "${node[1].find('^[^@]+')}"]
      healthy: ${!node[2].matches('fail|noaddr')}
    # Sentinel never promotes a replica with the priority 0. Cluster ignores it.
    promotable: ${me != null || f.?slave_priority.orValue('') != '0'}
    votes: ${size(watches) > 0 || me != null}
    can-lose: "${size(margins) == 0 ? optional.none() : optional.of(margins.min())}"
    known-voters: "${size(watches) != 1 ? optional.none() : s[?'num-other-sentinels'].optMap(number, int(number) + 1)}"
    usable-voters: ${sentinel.text.find(r'(?m)^(?:OK|NOQUORUM) \d+ usable').find(r'\d+')}
    symptoms:
      syncing: "${!loading ? '' : f.loading == '1' ? 'it is loading its data' : 'it is receiving a full copy'}"
      quota-full: "${leads && full ? 'OOM: it has reached maxmemory, ' + f.maxmemory_human + ', and can evict nothing' : ''}"
      writes-refused: ${refusal}
      not-a-member: "${is_alone ? 'it knows no other member, and has no slots' : ''}"
      no-quorum: "${is_cut_off ? 'it reaches too few primaries' : ''}"
      member-down: "${sentinel.outcome in ['not-running', 'down', 'timeout'] ? 'its Sentinel does not answer' : ''}"
      wrong-leader: "${size(down) > 0 ? 'its Sentinel names ' + down[0] + ', which is down' : ''}"
      no-failover: >-
        ${sentinel.text.contains('NOQUORUM') ? 'NOQUORUM: its Sentinel reaches too few others' :
        usable != '' && candidates == 0 ? 'its Sentinel knows no healthy replica' :
        s.?sentinel_masters.orValue('') == '0' ? 'its Sentinel monitors no primary' : ''}
  metrics:
    # Of redis_exporter. Its redis_up is 1 also while the server loads its data or refuses writes.
    variables:
      info: ${series.redis_instance_info[0]}
      leads: ${info.role == 'master'}
      linked: ${value.?redis_master_link_up.orValue(0) == 1}
      loading: ${value.redis_loading_dump_file == 1}
      unsaved: ${leads && value.redis_rdb_last_bgsave_status * value.redis_aof_last_write_status == 0}
    role: "${leads ? 'primary' : 'replica'}"
    leads: ${leads}
    joined: ${!loading && (leads || linked)}
    writable: ${leads && !loading && !unsaved}
    follows: ["${series.?redis_master_link_up[0].master_host}"]
    position: "${leads ? value.?redis_master_repl_offset : linked ? value.?redis_slave_repl_offset : optional.none()}"
    version: ${info.redis_version}
    symptoms:
      syncing: "${loading ? 'it is loading its data' : ''}"
      writes-refused: "${unsaved ? 'it cannot write its data to disk' : ''}"
  errors:
    denied: ^(?:AUTH failed. )?(?:NOAUTH|WRONGPASS|NOPERM|ERR invalid password).*
    down: Connection refused
    timeout: ^BUSY
  unit: bytes
  tried: [Redis 7.0.15]
