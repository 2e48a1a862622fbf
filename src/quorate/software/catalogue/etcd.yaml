name: etcd
leadership: elected
recognise:
- images: [etcd]
- text: --initial-cluster[= ]|ETCD_INITIAL_CLUSTER=
- ports: [2379, 2380]
settings:
  election-timeout:
    read: (?:--election-timeout|ETCD_ELECTION_TIMEOUT)[= "]+(\d+)
    default: 1s
    unit: ms
server:
  names: [etcd]
  peer-ports: [2380]
  programs: [etcd]
replication:
  enable-with: a cluster of three members (--initial-cluster)
failover:
  takes:
    stopped: [0.05, 0.3]
    killed: {of: election-timeout, times: [1, 1.9]}
    # Writes that were passed on to it must time out first.
    hung: {of: election-timeout, times: [1, 1.9], plus: 0.4}
  recovery-takes: [0.3, 3]
members:
  # etcd.io/docs/v3.6/op-guide/runtime-configuration
  remove-first: run `etcdctl member remove`
  removes-itself-if: 'member remove|bitnami\w*/etcd'
  groups-by: (?:--initial-cluster-token|ETCD_INITIAL_CLUSTER_TOKEN)[= "]+([\w.-]+)
  start-takes: 1
  grows-if: initial[-_]cluster["']?[=:\s]|--discovery|^ETCD_(?:DISCOVERY|ON_K8S)
  manual-steps:
  - after: lost disk
    do: "remove the member from the cluster and add it again: etcdctl member remove, etcdctl member add"
    unless: ^ETCD_ON_K8S=yes
storage:
  second-server: refuses
  directories: {data: [--data-dir, data-dir, ETCD_DATA_DIR], write-ahead log: [--wal-dir, ETCD_WAL_DIR]}
  images:
  - {image: 'bitnami\w*/etcd', paths: {data: /bitnami/etcd/data}, group: 1001}
  - {image: '(?:coreos|etcd-development|k8s\.io|k8s\.gcr\.io)/etcd', paths: {data: '${ETCD_NAME:-default}.etcd'}, working-dir: /}
  source: etcd's configuration options; github.com/bitnami/containers
health:
  probes:
  # Without a quorum 3.4.23 and 3.5.1 answer 503 although the request is serializable: the parameter came with 3.5.3.
  - {read: serializable, image: ':v?3\.(?:[0-4]\.|5\.[0-2]\b)', checks: group}
  - {read: livez|serializable|consistency\W+s\b|endpoint status, checks: process}
  # Without a quorum it exits with 0 in 3.4.23, and with 1 in 3.5.1.
  - {read: member list, image: ':v?3\.[0-4]\b', checks: process}
  - read: health|readyz|etcdctl|healthcheck
    checks: group
  ready-as-replica: true
  group-probes:
  - read: endpoint (?:health|status).*--cluster
    instead: etcdctl endpoint health without --cluster
  listener:
    port: 2379
    port-settings:
    - listen.client.urls["']?[=:\s]+(\S+)
    other-ports: [2380, 2381]
  readiness:
  # /readyz came with version 3.5.11. The port for metrics needs no TLS.
  - image: &old etcd.*:v?(?:[0-2]\.\d+\.\d|3\.[0-4]\.\d|3\.5\.(?:\d|10)(?!\d))
    probe: {httpGet: {path: /health, port: metrics}}
    tried: etcd-old
    needs-group: true
    unless: &metrics-tls listen.metrics.urls[=:\s"']+https
  - image: *old
    probe: {httpGet: {path: /health, port: 2379}}
    tried: etcd-old
    needs-group: true
    unless: &tls --cert-file|^ETCD_CERT_FILE=|client-urls[=:\s"']+https:|CLIENT_URLS=https(?=:)
  - image: etcd
    probe: {httpGet: {path: /readyz, port: metrics}}
    tried: example-etcd
    needs-group: true
    unless: *metrics-tls
  - image: etcd
    probe: {httpGet: {path: /readyz, port: 2379}}
    tried: example-etcd
    needs-group: true
    unless: *tls
  - image: etcd
    probe: {tcpSocket: {port: 2379}}
    tried: second-etcd
clients:
  probe: {script: etcd.py}
upgrades:
- name: etcd
  image: (?:^|/)etcd$
  oldest: "3"
  newest: "3"
  stride: 1
  changes:
  - effect: no-downgrade
    back: Restore a snapshot, or prepare it by etcd's downgrade guide (from 3.6 on, etcdctl downgrade enable)
  source: https://etcd.io/docs/v3.6/upgrades/upgrading-etcd/
source: measured with etcd 3.6.8
basis: measured
measured:
  stopped: [0.05, 0.27]
  killed: [1.0, 1.9]
  hung: [1.0, 2.3]
status:
  variables:
    # Each setting is a flag or a variable.
    given: >-
      ${['listen-client-urls', 'listen-peer-urls', 'advertise-client-urls', 'cert-file', 'key-file', 'trusted-ca-file', 'peer-cert-file',
      'peer-key-file', 'peer-trusted-ca-file'].transformMapEntry(i, name,
      {name: flags[?name].or(env[?'ETCD_' + name.upperAscii().replace('-', '_')]).orValue('')})}
    urls: "${given['listen-client-urls'] != '' ? given['listen-client-urls'] : given['advertise-client-urls']}"
    loopback: ${urls.find(r'https?://(?:0\.0\.0\.0|127\.0\.0\.1|localhost|\[::1?\]):\d+')}
    url: "${loopback != '' ? loopback.replace('0.0.0.0', '127.0.0.1').replace('[::]', 'localhost') : urls.find(r'https?://[^,]*')}"
    port: ${url.find(r':\d+$')}
    endpoint: >-
      ${loopback != '' ? url : url == '' ? 'http://127.0.0.1:2379' :
      url.find('https?://') + (pod.ip.contains(':') ? '[' + pod.ip + ']' : pod.ip) + (port != '' ? port : ':2379')}
    # A peer's certificate is always valid for a client. The server's own may not be.
    holder: "${given['peer-cert-file'] != '' && given['peer-trusted-ca-file'] == given['trusted-ca-file'] ? 'peer-' : ''}"
    # The connection stays in the pod, and certificates seldom name its loopback address.
    tls: >-
      ${!endpoint.startsWith('https') ? [] : ['--insecure-transport=false', '--insecure-skip-tls-verify=true'] +
      (given['trusted-ca-file'] == '' ? [] : ['--cert=' + given[holder + 'cert-file'], '--key=' + given[holder + 'key-file']])}
    # etcdctl refuses a flag whose variable is set.
    options: >-
      ${(['--endpoints=' + endpoint, '--dial-timeout=%ds'.format([limit]), '--command-timeout=%ds'.format([limit])] + tls)
      .filter(option, !('ETCDCTL_' + option.find(r'\w[\w-]*').upperAscii().replace('-', '_') in env))}
    shell_options: "${options + (has(env.ETCDCTL_ENDPOINTS) ? ['--endpoints=' + endpoint] : [])}"
    needs_shell: ${env.exists(name, name.matches('^ETCDCTL_ENDPOINTS$|ROOT_PASSWORD'))}
  prelude: |
    unset ETCDCTL_ENDPOINTS
    PASSWORD=${ETCD_ROOT_PASSWORD:-$(cat "${ETCD_ROOT_PASSWORD_FILE:-/dev/null}")}
  queries:
    own:
    - when: ${needs_shell}
      # A login needs a quorum, so it is tried only if the server asks for one.
      script: &ask |
        said=$(limited etcdctl "$@" 2>&1)
        case $PASSWORD:$said in
          ?*:*'user name is empty'*) export ETCDCTL_USER="root:$PASSWORD"; limited etcdctl "$@" ;;
          *:[\[{]* | *:Leadership* | *:Member* | *:Added*) echo "$said" ;;
          *) echo "$said" >&2 ;;
        esac
      args: [endpoint, status, -w, json, "${shell_options}"]
    - run: [etcdctl, endpoint, status, -w, json, "${options}"]
    health:
    # Newer versions tell their status only after a login, which hangs without a quorum.
    - when: ${env.exists(name, name.matches('ROOT_PASSWORD|^ETCDCTL_USER$')) && loopback.startsWith('http:')}
      port: ${port.substring(1)}
      path: /health
    list:
    # Unlike `member list`, this answers without a quorum, without a login, and on a learner.
    - when: ${given['listen-peer-urls'].matches(r'^http://(0\.0\.0\.0|\[::\]):\d+$')}
      port: ${given['listen-peer-urls'].find(r'\d+$')}
      path: /members
    - when: ${needs_shell}
      script: *ask
      args: [member, list, -w, json, "${shell_options}"]
    - run: [etcdctl, member, list, -w, json, "${options}"]
  state:
    variables:
      # Without a shell, ETCDCTL_ENDPOINTS stays in force, and may name other members.
      s: >-
        ${size(own.json) == 0 && health.text.contains('NO LEADER') ? dyn({}) : own.json[0].filter(one, one.Endpoint.matches(
        r'^(\w+://)?(127\.0\.0\.1|localhost|\[::1\]|0\.0\.0\.0|\[?%s\]?|%s)[.:]'.format([pod.ip, pod.name])))[0].Status}
      leads: ${has(s.leader) && s.leader == s.header.member_id}
      learns: ${s.?isLearner.orValue(false)}
      alarms: ${s.?errors.orValue([]).join(' ')}
      listed: "${size(list.json) == 0 ? [] : type(list.json[0]) == type([]) ? list.json[0] : list.json[0].?members.orValue([])}"
    role: "${leads ? 'leader' : learns ? 'learner' : 'follower'}"
    leads: ${leads}
    joined: ${has(s.leader)}
    writable: ${has(s.leader) && !learns && alarms == ''}
    votes: ${!learns}
    id: ${s.?header.optMap(header, '%x'.format([header.member_id]))}
    cluster: ${s.?header.optMap(header, '%x'.format([header.cluster_id]))}
    follows: ["${s.?leader.optMap(id, '%x'.format([id]))}"]
    term: ${s.?raftTerm}
    position: ${s.?raftAppliedIndex}
    version: ${s.?version}
    members:
    - for-each: {m: "${listed}"}
      names: ["${m.?name}", "${'%x'.format([has(m.ID) ? m.ID : m.id])}", "${m.peerURLs}"]
      votes: ${!m.?isLearner.orValue(false)}
    symptoms:
      no-quorum: "${has(s.leader) ? '' : 'it has no leader'}"
      quota-full: ${alarms.find('alarm:NOSPACE')}
      writes-refused: ${alarms.find('alarm:CORRUPT')}
  metrics:
    # Its own. They show neither alarms nor the cluster ID.
    variables:
      led: ${value.etcd_server_has_leader == 1}
      learns: ${value.?etcd_server_is_learner.orValue(0) == 1}
      # The alarm is raised by the write that would exceed the quota.
      full: ${double(value.etcd_mvcc_db_total_size_in_bytes) > 0.98 * double(value.etcd_server_quota_backend_bytes)}
    role: "${value.etcd_server_is_leader == 1 ? 'leader' : learns ? 'learner' : 'follower'}"
    leads: ${value.etcd_server_is_leader == 1}
    joined: ${led}
    writable: ${led && !learns && !full}
    votes: ${!learns}
    position: ${value.etcd_server_proposals_applied_total}
    version: ${series.etcd_server_version[0].server_version}
    symptoms:
      no-quorum: "${led ? '' : 'it has no leader'}"
      quota-full: "${full ? 'its database has reached --quota-backend-bytes' : ''}"
  errors:
    denied: 'etcdserver: (?:authentication failed|user name is empty|permission denied)|tls: (?:bad|unknown) certificate|certificate required'
    down: connection refused
    timeout: context deadline exceeded
  unit: entries
  switchover:
    act:
      calls:
      - when: ${needs_shell}
        script: *ask
        args: [move-leader, "${target.id}", "${shell_options}"]
      - run: [etcdctl, move-leader, "${target.id}", "${options}"]
      accepted: Leadership transferred
    limit: 15
  scaling:
    # It refuses for some seconds after any member's start. The removed process exits, and does so again at each start.
    remove:
      calls:
      - when: ${needs_shell}
        script: *ask
        args: [member, remove, &id "${target.listed.filter(name, name.matches('^[0-9a-f]{10,16}$'))[0]}", "${shell_options}"]
      - run: [etcdctl, member, remove, *id, "${options}"]
      accepted: removed from cluster
    add:
      calls:
      - when: ${needs_shell}
        script: *ask
        args:
        - member
        - add
        - ${target.pod}
        - --learner
        - &urls --peer-urls=${leader.listed.filter(url, url.contains('://')).join(',').replace('://' + leader.pod + '.', '://' + target.pod + '.')}
        - ${shell_options}
      - run: [etcdctl, member, add, "${target.pod}", --learner, *urls, "${options}"]
      accepted: added (?:as learner )?to cluster
    promote:
      calls:
      - when: ${needs_shell}
        script: *ask
        args: [member, promote, *id, "${shell_options}"]
      - run: [etcdctl, member, promote, *id, "${options}"]
      accepted: promoted in cluster
    joins-if: (?i)cluster[-_]state\b.*existing|state\W+existing
    # A new member compares --initial-cluster with the group, and exits if they differ.
    cannot-join: >-
      ${cel.bind(state, flags[?'initial-cluster-state'].or(env.?ETCD_INITIAL_CLUSTER_STATE).orValue(''),
      cel.bind(names, flags[?'initial-cluster'].or(env.?ETCD_INITIAL_CLUSTER).orValue('').findAll('[^,=]+=').map(name, name.replace('=', '')),
      state == 'new' ? 'it starts with --initial-cluster-state=new' :
      names == [] || names.exists(name, name.contains('$')) ||
      (names + others + [target.pod]).all(name, name in names && name in others + [target.pod]) ? '' :
      'its --initial-cluster lists ' + names.join(', ')))}
    to-join: >-
      A new member needs --initial-cluster-state=existing, and an --initial-cluster that lists exactly the present members and itself.
      Members with data ignore both. Change them with quorate rollout first; with a fixed list, for one new member at a time.
    note: >-
      take the removed members out of --initial-cluster and of your clients' endpoints. If they are started again with
      --initial-cluster-state=new, they could form a second, empty cluster. To scale up later, set it to existing
  tried: [etcd 3.4.23, etcd 3.5.16, etcd 3.5.30]
