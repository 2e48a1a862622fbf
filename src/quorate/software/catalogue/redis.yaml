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
replication:
  needed: one
  enable-with: Redis with Sentinel, or Redis Cluster
members:
  start-takes: 0.5
storage:
  cache-if: (?:^\s*|--)save["']?\s+(?:["']{2}|--|$)|maxmemory-policy["']?[= ]+["']?allkeys-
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
  directories:
  - image: '^docker\.io/(?:(?:library/)?redis|valkey/valkey):'
    path: /data
clients:
  programs: [redis-cli, valkey-cli]
  show-grants: REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli ACL LIST
  grant: ACL SETUSER {user}
  errors:
    refused: 'Could not connect to Redis at {host}:{port}: Connection refused'
    unresolved: 'Could not connect to Redis at {host}:{port}: Name or service not known'
    timeout: 'Could not connect to Redis at {host}:{port}: Connection timed out'
    dns-timeout: 'Could not connect to Redis at {host}:{port}: Temporary failure in name resolution'
health:
  probes:
  - read: ping
    checks: process
  ready-as-replica: true
  readiness:
  # redis-cli ends with 0 also while Redis still loads its data. With a password it says NOAUTH.
  - image: redis
    probe: {exec: {command: [sh, -c, "redis-cli ping | grep -qE 'PONG|NOAUTH'"]}}
source: start measured with Redis 7.0.15; the snapshot after 300 s is documented
status:
  variables:
    # The container's arguments, as lines of a configuration file.
    settings: >-
      ${(['#'] + paths.filter(path, path.endsWith('.conf')).map(path, 'include ' + path) +
      flags.filter(name, name.matches('^(port|tls-(port|.*-file))$') || name == 'requirepass' && flags[name].startsWith('$'))
      .map(name, (name == 'requirepass' ? 'password-in ' + flags[name].find(r'\w+') : name + ' ' + flags[name]))).join('\n')}
  prelude: |
    for CLI in valkey-cli keydb-cli redict-cli redis-cli; do command -v $CLI >/dev/null && break; done
    variable() { for name; do eval "value=\${$name:-}"; [ -z "$value" ] || return 0; done; return 1; }
    prefixed() { for prefix in $PREFIXES; do for suffix; do variable "${prefix}_$suffix" && return; done; done; return 1; }
    password() { prefixed PASSWORD || { prefixed PASSWORD_FILE && [ -r "$value" ] && value=$(cat "$value"); }; }
    read_settings() {
      while read -r key value || [ -n "$key" ]; do
        value=${value#[\"\']} value=${value%[\"\']}
        case $key in
          include) [ ! -r "$value" ] || read_settings <"$value" ;;
          port) PORT=$value ;;
          tls-port) TLS_PORT=$value ;;
          tls-ca-cert-file) CA=$value ;;
          tls-cert-file) CERT=$value ;;
          tls-key-file) KEY=$value ;;
          tls-client-cert-file) CLIENT_CERT=$value ;;
          tls-client-key-file) CLIENT_KEY=$value ;;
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
        [ ! -r "$file" ] || read_settings <"$file"
      done
      read_settings <<END
    $2
    END
      # The title of its process has the address on which it really listens.
      for file in /proc/[0-9]*/cmdline; do
        read -r program address mode <"$file"
        case "$program $address $mode" in *-se*" "*:[0-9]*" $MODE") PORT=${address##*:} HOST=${address%:*} ;; esac
      done 2>/dev/null
      case $HOST in *'*' | 0.0.0.0 | ::) HOST=localhost ;; esac
      prefixed TLS_ENABLED && case $value in yes | true) prefixed TLS_PORT_NUMBER TLS_PORT; TLS_PORT=${value:-$PORT} ;; esac
      prefixed TLS_CA_FILE && CA=$value
      prefixed TLS_CERT_FILE && CERT=$value
      prefixed TLS_KEY_FILE && KEY=$value
      case $PORT in 0 | "$TLS_PORT") PORT=$TLS_PORT TLS=--tls ;; esac
      if [ $1 = redis ]; then
        variable NAMED VALKEYCLI_AUTH REDISCLI_AUTH || password || variable AUTH WRITTEN
      else
        variable NAMED SENTINELAUTH || password || variable WRITTEN VALKEYCLI_AUTH REDISCLI_AUTH || PREFIXES='REDIS VALKEY' password
      fi && export REDISCLI_AUTH="$value" VALKEYCLI_AUTH="$value"
      prefixed USERNAME USER
      LOGIN=${value#default}; LOGIN=${LOGIN:+$value}
    }
    ask() {
      [ -z "$TLS" ] || set -- --tls ${CERT:+--cert "${CLIENT_CERT:-$CERT}" --key "${CLIENT_KEY:-$KEY}"} ${CA:+--cacert} "${CA:---insecure}" "$@"
      limited $CLI -h "$HOST" -p "$PORT" ${LOGIN:+--user "$LOGIN"} "$@"
    }
    ask_sentinel() {
      configure sentinel "$1"
      info=$(ask info)
      echo "$info"
      groups=$(echo "$info" | sed -n 's/^master[0-9]*:name=\([^,]*\),.*/\1/p')
      [ -z "$groups" ] || for group in $groups; do printf 'sentinel %s %s\n' ckquorum $group master $group slaves $group; done | ask
    }
    TLS= CA= CERT= KEY= CLIENT_CERT= CLIENT_KEY=
  queries:
    server:
    - container: ^(?!sentinel |.* 26379\b)
      script: &server |
        configure redis "$1"
        info=$(printf '%s\n' ping info | ask)
        echo "$info"
        case $info in *min_slaves_good_slaves:*) echo "needs_replicas:$(ask config get min-slaves-to-write | tail -n 1)" ;; esac
        case $info in *cluster_enabled:1*) printf 'cluster %s\n' info nodes | ask ;; esac
      args: ["${settings}"]
    - {script: *server, args: ["${settings}"]}
    sentinel:
    - container: ^sentinel |^\S* \S*-sentinel\b| 26379\b
      script: ask_sentinel "$1"
      args: ["${settings}"]
  state:
    variables:
      f: ${server.fields}
      is_server: ${has(f.role)}
      leads: ${f.?role.orValue('') == 'master'}
      linked: ${f.?master_link_status.orValue('') == 'up'}
      loading: ${f.?loading.orValue('0') == '1' || f.?master_sync_in_progress.orValue('0') == '1'}
      # It can evict nothing under noeviction, or if the policy is for keys with an expiry and there are none.
      full: >-
        ${int(f.?maxmemory.orValue('0')) > 0 && int(f.used_memory) - int(f.?mem_not_counted_for_evict.orValue('0')) > int(f.maxmemory) &&
        (f.maxmemory_policy == 'noeviction' || f.maxmemory_policy.startsWith('volatile') && !server.text.matches('expires=[1-9]'))}
      spare: >-
        ${!has(f.min_slaves_good_slaves) ? dyn(null) :
        int(f.min_slaves_good_slaves) - (f.needs_replicas.matches(r'^\d+$') ? int(f.needs_replicas) : 1)}
      refusal: >-
        ${!leads ? '' : server.text.matches('(?m)^MISCONF') ? 'MISCONF: it cannot write its data to disk' :
        spare != null && spare < 0 ? 'NOREPLICAS: it has fewer replicas than min-replicas-to-write' :
        f.?paused_actions.orValue('none') != 'none' ? 'its clients are paused' : ''}
      is_sentinel: ${server.outcome == 'not-asked' && has(sentinel.fields.sentinel_masters)}
      watches: ${sentinel.text.findAll(r'(?m)^master\d+:name=\S+')}
      down: ${watches.filter(line, !line.contains('status=ok')).map(line, line.find('address=[^,]*').substring(8))}
      # Of Sentinels that are usable, that it knows besides itself, and that must agree. It never forgets one.
      counts: >-
        ${[r'^OK \d+ usable', r'^num-other-sentinels\n\d+', r'^quorum\n\d+'].map(pattern, sentinel.text.find('(?m)' + pattern))
        .filter(found, found != '').map(found, int(found.find(r'\d+')))}
      candidates: ${size(sentinel.text.findAll(r'(?m)^flags\nslave$'))}
      about: "${is_server ? f : sentinel.fields}"
    role: "${is_sentinel ? 'sentinel' : !is_server ? '' : leads ? 'primary' : 'replica'}"
    holds-data: ${!is_sentinel}
    leads: ${leads}
    joined: "${is_sentinel ? size(watches) > 0 : !loading && (leads || linked)}"
    writable: ${leads && !loading && !full && refusal == ''}
    version: ${about.?valkey_version.or(about.?redis_version)}
    position: "${leads ? f.?master_repl_offset : linked ? f.?slave_repl_offset : optional.none()}"
    follows: ["${f.?master_host}", "${watches.map(line, line.find('address=[^,]*').substring(8))}"]
    replicas:
    - for-each: {line: '${server.text.findAll(r"(?m)^slave\d+:ip=[^,]*")}'}
      names: ["${line.split('ip=')[1]}"]
    votes: ${size(watches) > 0}
    can-lose: >-
      ${size(watches) != 1 || size(counts) != 3 ? optional.none() :
      optional.of([candidates, counts[0] - counts[2], counts[0] - (counts[1] + 1) / 2 - 1].min())}
    symptoms:
      syncing: "${!loading ? '' : f.loading == '1' ? 'it is loading its data' : 'it is receiving a full copy'}"
      quota-full: "${leads && full ? 'OOM: it has reached maxmemory, ' + f.maxmemory_human + ', and can evict nothing' : ''}"
      writes-refused: ${refusal}
      wrong-leader: "${size(down) > 0 ? 'its Sentinel names ' + down[0] + ', which is down' : ''}"
      no-failover: >-
        ${sentinel.text.contains('NOQUORUM') ? 'NOQUORUM: its Sentinel reaches too few others' :
        size(counts) == 3 && candidates == 0 ? 'its Sentinel knows no healthy replica' :
        has(sentinel.fields.sentinel_masters) && size(watches) == 0 ? 'its Sentinel monitors no primary' : ''}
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
