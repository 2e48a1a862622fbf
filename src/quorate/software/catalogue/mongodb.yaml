name: MongoDB replica set
rank: 40
leadership: elected
recognise:
- images: [mongo, mongodb]
  # A replica set that has the name of its pod has one member.
  text: --replSet\b(?![= ]+\S*\$.?(?:HOSTNAME|(?:MY_)?POD_(?:NAME|INDEX)))|replSetName|^MONGODB_REPLICA_SET_(?:NAME|MODE|KEY)=
- text: \bmongod\b.*--replSet\b|^MONGODB_REPLICA_SET_NAME=
settings:
  election-timeout:
    read: electionTimeoutMillis["']?\s*[:=]\s*(\d+)
    default: 10s
    unit: ms
server:
  names: [mongodb, mongo]
  port: 27017
  programs: [mongod]
  database-variable: (^|_)(MONGODB|MONGO_INITDB)_DATABASE$
  keeps: [passwords]
  metrics: {mongodb: mongodb-exporter}
failover:
  takes:
    stopped: [0, 1]
    killed: {of: election-timeout, plus: [0, 1]}
    hung: {of: election-timeout, times: [1.7, 2], plus: [0, 3.1]}
members:
  # mongodb.com/docs/manual/tutorial/remove-replica-set-member (which stops the member before that)
  remove-first: run `rs.remove()` on the primary
  removes-itself-if: 'rs\.remove'
  groups-by: (?:--replSet|replSetName|^MONGODB_REPLICA_SET_NAME)[=:"' ]+([\w-]+)
  arbiter-if: ^MONGODB_REPLICA_SET_MODE=arbiter|^[\w-]*arbiter[\w-]*$
  arbiter-is-stateless: true
  grows: true
  start-takes: 2
  stop-takes: 15 # the quiesce period
  connects: both ways
  elects-by-dns: true
storage:
  initial:
  - names: [--replSet, replSetName, MONGODB_REPLICA_SET_NAME]
    effect: refuses
    why: the data has the name of the replica set, and a member with another name does not take part in it
  - names: [MONGO_INITDB_ROOT_PASSWORD, MONGODB_ROOT_PASSWORD]
    effect: ignored
    why: the image sets passwords only on an empty volume, so the server keeps the old one, and refuses clients with the new one
    random: true
  - names: [MONGO_INITDB_ROOT_USERNAME, MONGODB_ROOT_USER]
    effect: ignored
    why: the image creates users and databases only on an empty volume, so the new one does not exist
  second-server: refuses
  flat: true
  directories: {data: [--dbpath, dbPath, dbpath, MONGODB_DATA_DIR]}
  images:
  - {image: 'library/mongo|mongodb/mongodb-(?:community|enterprise)-server', paths: {data: /data/db}, volumes: [/data/db, /data/configdb]}
  - {image: percona/percona-server-mongodb, paths: {data: /data/db}, volumes: [/data/db], group: 1001}
  - {image: 'bitnami\w*/mongodb(?:-sharded)?', paths: {data: /bitnami/mongodb/data}, group: 1001}
  source: github.com/docker-library/mongo, percona/percona-docker, bitnami/containers
clients:
  probe: {script: mongodb.py, packages: [pymongo, dnspython]}
  programs: [mongosh, mongo]
  dump-programs: [mongodump]
  grant: db.grantRolesToUser
  errors:
    refused: 'MongoServerSelectionError: connect ECONNREFUSED {address}:{port}'
    unresolved: 'MongoServerSelectionError: getaddrinfo ENOTFOUND {host}'
    timeout: 'MongoServerSelectionError: connect ETIMEDOUT {address}:{port}'
    dns-timeout: 'MongoServerSelectionError: getaddrinfo EAI_AGAIN {host}'
health:
  # WiredTiger recovers before the server listens.
  fails-in-recovery: '^port |mongo'
  probes:
  - read: hello|isMaster|ismaster|rs\.status|readiness-?probe
    checks: member
  - read: mongo
    checks: process
  ready-as-replica: true
  listener:
    port: 27017
    port-settings:
    - (?:^[ \t]*|--|[{,] *)port["']?[=:\s]+(\S+)
    - ^MONGODB_PORT_NUMBER=(.*)
    other-port-if: --(?:shard|config)svr\b|\b(?:clusterRole\W+(?:shard|config)svr|(?:shard|config)svr *= *true)
    tls-if: \brequire(?:TLS|SSL)\b|--(?:tls|ssl)OnNormalPorts
    other-address-if: \bbind_?ip["']?[=:\s]+(?!\S*(?:0\.0\.0\.0|127\.0\.0\.1|localhost|\*))[^=:\s]
  readiness:
  # mongosh came with version 5. Both shells start too slowly for the default timeout of 1 s.
  # On a node without idle CPU mongosh took more than 10 s, too.
  - image: mongo[^/:]*:[1-4]\.
    probe:
      exec: {command: [mongo, --quiet, --eval, "h = db.isMaster(); quit(h.ismaster || h.secondary ? 0 : 1)"]}
      periodSeconds: 10
      timeoutSeconds: 10
    tried: mongodb
  - image: mongo
    probe:
      exec: {command: [mongosh, --quiet, --eval, "h = db.hello(); quit(h.isWritablePrimary || h.secondary ? 0 : 1)"]}
      periodSeconds: 10
      timeoutSeconds: 10
    tried: mongodb-single
upgrades:
- name: MongoDB
  image: (?:^|/)(?:mongo|mongodb(?:-sharded|-(?:community|enterprise)-server)?|percona-server-mongodb)$
  oldest: "3"
  newest: "8.3"
  needs: {"3.4": "3.2", "3.6": "3.4", "4.0": "3.6", "4.2": "4.0", "4.4": "4.2", "5.0": "4.4", "6.0": "5.0", "7.0": "6.0", "8.0": "7.0", "8.1": "8.0"}
  changes:
  - effect: irreversible
    before: "8.0"
    why: featureCompatibilityVersion must be that of the running version before each step
    back: It works only while featureCompatibilityVersion is still that of the older version
  - {effect: conditional, why: it can be undone only while featureCompatibilityVersion is that of the older version}
  source: https://www.mongodb.com/docs/manual/release-notes/8.3-upgrade/
source: measured with MongoDB 8.3.7
basis: measured
measured:
  stopped: [0, 0.6]
  killed: [10, 10.5]
  hung: [17.4, 23.1]
status:
  prelude: |
    # The options of the running server, from its arguments and its file: start scripts and operators put them in either.
    unset options config port key tls certificate
    for p in /proc/[0-9]*; do
      { read -r name <$p/comm && [ "$name" = mongod ] && options=$(tr '\0' ' ' <$p/cmdline) && break; } 2>/dev/null
    done
    read_options() {
      set -f
      for word in $(printf '%s\n' "$options" | sed 's/#.*//; s/[=:,"{}]/ /g'); do
        case ${name#--} in
          config|-f) config=$word ;;
          port) port=$word ;;
          keyFile) key=$word ;;
          tlsMode|sslMode|mode) case $word in require*) tls='--tls --tlsAllowInvalidCertificates' ;; esac ;;
          tlsCertificateKeyFile|sslPEMKeyFile|certificateKeyFile|PEMKeyFile) certificate=--tlsCertificateKeyFile=$word ;;
        esac
        name=$word
      done
    }
    read_options
    [ ! -r "$config" ] || { options="$(cat "$config")
      $options"; read_options; }
    value() {
      eval "found=\$$1 file=\${$1_FILE:-/etc/users-secret/$1}"
      [ -n "$found" ] || [ ! -r "$file" ] || found=$(cat "$file")
    }
    account() { [ -n "$Q_PASSWORD" ] || { value "$1"; Q_USER=$found; value "$2"; Q_PASSWORD=$found; }; }
    account MONGO_INITDB_ROOT_USERNAME MONGO_INITDB_ROOT_PASSWORD # the official image
    account MONGODB_INITDB_ROOT_USERNAME MONGODB_INITDB_ROOT_PASSWORD # mongodb-community-server
    account MONGODB_ROOT_USER MONGODB_ROOT_PASSWORD # Bitnami
    account MONGODB_INITIAL_PRIMARY_ROOT_USER MONGODB_INITIAL_PRIMARY_ROOT_PASSWORD
    account MONGODB_CLUSTER_ADMIN_USER MONGODB_CLUSTER_ADMIN_PASSWORD # Percona
    # The Community Operator gives the container only the key of the members.
    [ -n "$Q_PASSWORD" ] || [ ! -r "$key" ] || { Q_USER=__system; Q_PASSWORD=$(tr -d ' \t\r\n' <"$key"); }
    # Without a home mongosh writes no log file for each call. The official image has its home on the data volume.
    export Q_USER="${Q_USER:-root}" Q_PASSWORD HOME=/dev/null MONGOSH_FORCE_DISABLE_TELEMETRY_FOR_TESTING=1
    # The old shell, where there is one, starts much faster. It cannot read its environment.
    evaluate() {
      printf '%s\n%s' "$Q_USER" "$Q_PASSWORD" | limited "$(command -v mongo || echo mongosh)" --quiet --norc ${tls:+$tls $certificate} \
        "mongodb://127.0.0.1:${port:-27017}/admin?directConnection=true&serverSelectionTimeoutMS=${LIMIT}000" --eval '
        var [user, password] = typeof process == "object" ? [process.env.Q_USER, process.env.Q_PASSWORD] : cat("/dev/stdin").split("\n");
        function send(command) {
          // In mongosh the error of a call that follows `return` is not caught.
          try { var reply = db.runCommand(command) } catch (e) { reply = {code: e.code, errmsg: e.message} }
          return reply;
        }
        var login, told;
        function run(command) {
          var reply = send(command);
          if (reply.code == 13 && login === undefined && password) {
            try { login = db.getSiblingDB(user == "__system" ? "local" : "admin").auth(user, password) } catch (e) { login = 0; print(e.message) }
            reply = send(command);
          }
          if (reply.code == 13 && login !== 0 && !told) print(told = reply.errmsg);
          return reply;
        }'"$1"
    }
  queries:
    # isMaster needs no login, so a refused one costs only the cluster ID, the votes, the version and the lock.
    own:
    - script: |
        evaluate '
          var hello = send({isMaster: 1}), last = hello.lastWrite || {}, inSet = hello.setName || hello.isreplicaset;
          // An arbiter has no users.
          if (hello.arbiterOnly) run = send;
          var status = inSet ? run({replSetGetStatus: 1}) : {};
          var config = hello.setName && run({replSetGetConfig: 1}).config || {};
          var lock = hello.ismaster || hello.secondary ? run({currentOp: 1, desc: "none"}).fsyncLock : undefined;
          function seconds(date) { return date && Math.floor(date.getTime() / 1000) }
          print(JSON.stringify({
            primary: hello.ismaster, secondary: hello.secondary, arbiter: hello.arbiterOnly, set: hello.setName,
            unconfigured: hello.isreplicaset, code: status.code, me: hello.me, follows: hello.primary,
            arbiters: hello.arbiters, passive: hello.passive || hello.hidden,
            delay: Number(hello.secondaryDelaySecs || hello.slaveDelay || 0),
            now: seconds(hello.localTime), written: seconds(last.lastWriteDate), committed: seconds(last.majorityWriteDate),
            term: status.term && Number(status.term), id: (String((config.settings || {}).replicaSetId).match(/[0-9a-f]{24}/) || [])[0],
            state: (status.members || []).filter(m => m.self).map(m => m.stateStr)[0],
            members: config.members && config.members.map(m => ({host: m.host, votes: Number(m.votes)})),
            version: send({buildInfo: 1}).version, lock: lock}))'
  state:
    variables:
      s: ${own.json[0]}
      in_set: ${has(s.set)}
      unconfigured: ${has(s.unconfigured)}
      # Their answers to isMaster are the same. 93 is InvalidReplicaSetConfig, 94 NotYetInitialized.
      removed: ${s.?code.orValue(0) == 93}
      is_new: ${s.?code.orValue(0) == 94}
      arbiter: ${has(s.arbiter)}
      secondary: ${s.?secondary.orValue(false)}
      locked: ${s.?lock.orValue(false)}
      # An idle primary writes a no-op every 10 to 20 seconds.
      uncommitted: ${s.primary && has(s.committed) && s.committed < s.written && s.now - s.committed > 30}
    role: >-
      ${removed ? 'removed' : unconfigured ? 'unconfigured' : !in_set ? 'standalone' : s.primary ? 'primary'
      : secondary ? 'secondary' : arbiter ? 'arbiter' : s.?state.orValue('recovering').lowerAscii()}
    leads: ${s.primary}
    # By default a write waits for a majority, except in a replica set with an arbiter.
    writable: ${s.primary && !locked && (!uncommitted || has(s.arbiters))}
    joined: ${s.primary || (secondary || arbiter) && has(s.follows)}
    names: ["${s.?me}"]
    cluster: ${s.?id}
    follows: ["${s.?follows}"]
    term: ${s.?term}
    # A delayed member is measured against its delay.
    position: "${arbiter ? optional.none() : s.?written.optMap(at, s.delay > 0 ? at + s.delay + 20 : at)}"
    version: ${s.?version}
    holds-data: ${!arbiter}
    votes: ${in_set && s.?members.orValue([]).all(m, m.host != s.me || m.votes > 0)}
    promotable: ${!s.?passive.orValue(false)}
    members:
    - for-each: {m: "${s.?members}"}
      names: ["${m.host}"]
      votes: ${m.votes > 0}
    symptoms:
      not-initialized: "${is_new ? 'it has no replica set configuration' : ''}"
      not-a-member: "${unconfigured && !is_new ? 'it is in no replica set configuration' : ''}"
      syncing: "${in_set && !s.primary && !secondary && !arbiter ? 'its state is ' + s.?state.orValue('not SECONDARY') : ''}"
      writes-refused: "${locked && s.primary ? 'it is locked by db.fsyncLock()' : ''}"
      waiting-for-standby: "${uncommitted ? 'no majority has acknowledged a write for over 30 seconds' : ''}"
  errors:
    denied: Authentication failed|requires authentication|not authorized on
    down: ECONNREFUSED|Connection refused
    timeout: Server selection timed out
  unit: seconds
  limit: 15
  switchover:
    # The primary holds writes back until a secondary has them all. replSetStepUp could choose the target, but while clients write
    # it often loses its election.
    picks-target: true
    act:
      calls:
      - script: |
          evaluate 'var reply = run({replSetStepDown: 30, secondaryCatchUpPeriodSecs: 5}); print(reply.ok ? "stepped down" : reply.errmsg)'
      accepted: stepped down
  scaling:
    # The primary refuses a new configuration until a majority has the one before.
    remove:
      accepted: reconfigured
      calls:
      - args: [remove, "${target.listed[0]}"]
        script: &reconfigure |
          case $2 in *[!]A-Za-z0-9.:_[-]*) echo "not an address: $2"; exit ;; esac
          evaluate 'var step = "'$1'", host = "'$2'", reply = run({replSetGetConfig: 1}), config = reply.config;
            if (config) {
              var own = config.members.filter(m => m.host == host)[0], id = Math.max(...config.members.map(m => Number(m._id))) + 1;
              if (step == "remove") config.members = config.members.filter(m => m !== own);
              if (step == "add" && !own) config.members.push({_id: id, host: host, votes: 0, priority: 0});
              if (step == "promote" && own) own.votes = own.priority = 1;
              config.version++;
              delete config.term;
              reply = run({replSetReconfig: config, maxTimeMS: 15000});
            }
            print(reply.ok ? "reconfigured" : reply.errmsg)'
    add:
      accepted: reconfigured
      calls:
      - {script: *reconfigure, args: [add, "${leader.listed[0].replace(leader.pod + '.', target.pod + '.')}"]}
    promote:
      accepted: reconfigured
      calls:
      - {script: *reconfigure, args: [promote, "${target.listed[0]}"]}
    note: clients whose write concern is a number need at least that many members
  tried: [MongoDB 8.3.7 with mongosh 2.12.0, MongoDB 4.2.15]
