name: Galera
rank: 20
leadership: shared
recognise:
- images: [galera, percona-xtradb-cluster, pxc]
- images: [mysql, mariadb, percona]
  text: wsrep[-_]cluster[-_]address|wsrep[-_](?:on\s*=\s*["']?(?:on|1|true)\b|provider\s*=\s*["']?/)|--wsrep[-_](?:on(?![=\w])|new)|^MARIADB_GALERA_CLUSTER_(?:NAME|ADDRESS)=
- images: [mysql, mariadb]
  runs: \bgarbd\s
- images: [mysql, mariadb]
  ports: [4567]
- images: [mysql, mariadb]
  text: ^StatefulSet \S*(?:galera|pxc)\S* of
- text: (?:^\s*|--)wsrep[-_]cluster[-_]address\s*=|^MARIADB_GALERA_CLUSTER_(?:NAME|ADDRESS)=
- ports: [3306, 4567, 4568]
settings:
  suspect-timeout:
    read: evs\.suspect_timeout\s*=\s*(\w+)
    default: 5s
    unit: s
server:
  peer-ports: [4444, 4567, 4568]
failover:
  all-vote: true
  takes:
    stopped: [0.07, 0.34]
    killed: {of: suspect-timeout, plus: [0.5, 5.4]}
    hung: {of: suspect-timeout, plus: [0.5, 1.5]}
  recovery-takes: [2, 7]
members:
  groups-by: wsrep[-_]cluster[-_]name\s*=\s*["']?([\w-]+)|^MARIADB_GALERA_CLUSTER_NAME=([\w-]+)|\bgarbd\b.*\s(?:--group|-g)[= ]([\w-]+)
  arbiter-if: (?:^|[\s/])garbd\s+-|^[\w-]*garb[d\d-]*$
  arbiter-is-stateless: true
  any-name: true
  start-takes: 1.5
  join-pauses: 1.5 # the median of 0.5 to 2.5
  starts-in-order: true
  grows: true
  shrinks: true
  manual-steps:
  - after: full stop
    do: "start the member first whose grastate.dat says safe_to_bootstrap: 1, as a new cluster; if none does, the one with the highest position that mysqld --wsrep-recover prints"
    unless: safe_to_bootstrap|wsrep[-_]new[-_]cluster|wsrep[-_]cluster[-_]address=["']?gcomm://["']?(?:\s|$)|^MARIADB_GALERA_CLUSTER_\w+=
  # None of them was the last, so a script that looks for safe_to_bootstrap: 1 finds it nowhere.
  - after: stop at once
    do: &newest-first "start the member with the highest seqno in grastate.dat first (for -1, the position that mysqld --wsrep-recover prints), as a new cluster, with safe_to_bootstrap: 1"
    unless: wsrep[-_]recover|wsrep[-_]cluster[-_]address=["']?gcomm://["']?(?:\s|$)|FORCE_SAFETOBOOTSTRAP=(?:yes|true)
  # Members that only join find their last group again (pc.recovery). But a script that bootstraps when it finds no other
  # member, as those of Bitnami's and Percona's images do, is refused: a crash leaves safe_to_bootstrap: 0.
  - after: full crash
    do: *newest-first
    only-if: ^MARIADB_GALERA_CLUSTER_\w+=|^StatefulSet \S+ of (?:mariadb-galera|percona-xtradb-cluster)\b|wsrep[-_]new[-_]cluster
    unless: safe_to_bootstrap|wsrep[-_]recover|FORCE_SAFETOBOOTSTRAP=["']?(?:yes|true)
  # The first pod waits for its last group before it opens its port, and the other pods wait for the first.
  - after: full crash
    do: *newest-first
    if-ordered: true
    unless: safe_to_bootstrap(?::\s*0|:?\s*\.\*|=operator)|wsrep[-_]recover|FORCE_SAFETOBOOTSTRAP=["']?(?:yes|true)
  bootstrap:
    position: (?:Recovered position|Found saved state|seqno\)?)[^\w-]+(?:[0-9a-f-]{36}:)?(-?\d+)\b(?! - )
    unreached: failed to open gcomm backend connection
    newest: the highest seqno in grastate.dat on each PVC, or by --wsrep-recover if that is -1
    start: >-
      On that one set safe_to_bootstrap: 1 in grastate.dat, and start it as a new cluster: with Bitnami's chart by
      galera.bootstrap.forceBootstrap, forceSafeToBootstrap and bootstrapFromNode; with Percona's operator by the signal that its log
      names. Then revert these settings
storage:
  initial:
  - names: [MARIADB_GALERA_CLUSTER_NAME, wsrep_cluster_name]
    effect: splits
    why: a member joins only a cluster of the same name
  like: mysql
clients:
  probe: {script: mysql.py, packages: [PyMySQL]}
health:
  # InnoDB recovers before the server listens.
  fails-in-recovery: '^port |\b(?:mysql|mariadb)|healthcheck\.sh'
  probes:
  # Without a quorum `select 1` and `show databases` succeed. Only a read of a table fails.
  - read: wsrep_(?:ready|cluster_status|local_state)|\b(?:mysql|mariadb)\b.*\bselect\b.*\bfrom\s+(?!dual\b|\w+_schema\.)|readiness-check|--galera_online
    checks: group
upgrades:
- name: MariaDB
  image: (?:^|/)mariadb(?:-galera)?$
  only-if: mariadb-galera|wsrep[_-](?:cluster[_-]address|on\W+on)|MARIADB_GALERA
  oldest: "10"
  needs: {"10.3": "10.2", "10.4": "10.3", "10.5": "10.4", "10.6": "10.5", "10.7": "10.6", "11.0": "10.11", "11.5": "11.4"}
  changes:
  - {effect: irreversible, why: 'run mariadb-upgrade --skip-write-binlog on each member, and avoid a full state transfer between versions'}
  source: https://mariadb.com/docs/galera-cluster/galera-management/upgrading-galera-cluster
source: measured with MariaDB 10.11.19 and 11.8.9, Galera 26.4.23
basis: measured
measured:
  stopped: [0.07, 0.34]
  killed: [5.9, 10.4]
  hung: [5.5, 6.5]
status:
  like: mysql
  queries:
    sql:
    - script: |
        ask() {
          sql "SET wsrep_sync_wait = 0;
          SHOW GLOBAL VARIABLES WHERE variable_name IN ('version', 'read_only', 'wsrep_reject_queries');
          SHOW GLOBAL STATUS WHERE variable_name
            RLIKE '^wsrep_(ready|cluster_|local_state|local_index|last_committed|gcomm_uuid|incoming_addresses|flow_control_active)';
          SELECT node_uuid, node_name FROM mysql.wsrep_cluster_members"
        }
        # Under load, flow control is often active for a moment. It only counts if nothing is committed meanwhile.
        answer=$(ask)
        case $answer in *"wsrep_flow_control_active: true"*) sleep 1; [ "$(ask)" = "$answer" ] && echo "paused: true" ;; esac
        [ -z "$answer" ] || printf '%s\n' "$answer"
  state:
    variables:
      hidden: false
      # Without the table, which fails while it rejects queries, the addresses tell the members apart, unless they are "AUTO".
      addresses: ${s.?wsrep_incoming_addresses.orValue('').split(',')}
      table: ${sql.records.filter(r, has(r.node_uuid)).map(r, [r.?node_name.orValue(''), r.node_uuid])}
      primary: ${s.wsrep_cluster_status == 'Primary'}
      synced: ${s.wsrep_local_state == '4'}
      rejects: ${s.?wsrep_reject_queries.orValue('NONE') != 'NONE'}
    role: ${s.wsrep_local_state_comment.find('^[^:]*').lowerAscii()}
    leads: false
    shares-writes: true
    writable: ${primary && s.wsrep_ready == 'ON' && !read_only && !rejects && !has(s.paused)}
    joined: ${primary && synced}
    id: ${s.?wsrep_gcomm_uuid}
    names: ["${addresses[?int(primary ? s.wsrep_local_index : -1)]}"]
    cluster: "${primary ? s.wsrep_cluster_state_uuid : ''}"
    position: "${primary ? s.wsrep_last_committed : ''}"
    # The list has only the members that are in the primary component now.
    members:
    - for-each: {names: "${!primary ? [] : table != [] ? table : addresses.map(a, [a])}"}
      names: ${names}
      healthy: true
    symptoms:
      no-quorum: "${primary ? '' : 'wsrep_cluster_status is ' + s.wsrep_cluster_status}"
      syncing: "${primary && !synced ? 'it is ' + s.wsrep_local_state_comment : ''}"
      writes-refused: >-
        ${rejects ? 'wsrep_reject_queries is ' + s.wsrep_reject_queries : read_only ? 'read_only is on'
          : has(s.paused) ? 'flow control has paused all commits for over a second' : ''}
  metrics:
    variables:
      primary: ${value.mysql_global_status_wsrep_cluster_status == 1}
      synced: ${primary && value.mysql_global_status_wsrep_local_state == 4}
    role: "${synced ? 'synced' : 'not synced'}"
    leads: false
    joined: ${synced}
    writable: ${primary && open && value.mysql_global_status_wsrep_ready == 1}
    position: "${primary ? value.mysql_global_status_wsrep_last_committed : ''}"
    symptoms:
      no-quorum: "${primary ? '' : 'it is not in the primary component'}"
      syncing: "${primary && !synced ? 'it is not synced' : ''}"
  unit: transactions
  tried: [MariaDB 11.8.9 with Galera 26.4.23]
