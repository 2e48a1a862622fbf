name: Redis with Sentinel
rank: 30
leadership: elected
recognise:
- images: [redis, valkey, keydb, redict]
  text: --sentinel\b|\b(?:redis|valkey|keydb)-sentinel\s+\S*(?:/|\.conf)|\bsentinel monitor\b
- images: [redis, valkey, keydb, redict]
  ports: [6379, 26379]
settings:
  down-after:
    read: (?<![#a-z])down[-_]after[-_]milliseconds(?:=|\s+\S+\s+)(\d+)
    default: 30s
    unit: ms
  repl-timeout:
    read: repl-timeout["']?[= ]+["']?(\d+)
    default: 60s
    unit: s
replication:
  needed: one
  synchronous: false
  wipes-replicas: true
failover:
  watched: true
  takes:
    stopped: {of: down-after, plus: [1.2, 2]}
    killed: {of: down-after, plus: [0.4, 1]}
    hung: {of: down-after, plus: [0.8, 1.8]}
  switchover-if: sentinel["']?\s+["']?failover
  pauses-if: client["']?\s+["']?pause
  # A client that is connected to the old master waits up to 4.6 s.
  switchover-takes: [0.2, 1.2]
  switchover-hook:
    script: redis-sentinel.sh
    tried: redis-sentinel-fixed
    unless: &needs-options ^(?:\S*_)?TLS_ENABLED=(?:yes|true)|\btls-port["']?\s+["']?[1-9]|(?:^|--)port["']?\s+["']?(?!6379|26379|0)\d|^\s*requirepass\s+["']?[\w-]+["']?\s*$|redis-cli\s.*-p\s+(?!6379|26379)\d
  guard-if: master_host:\$\{?HOSTNAME
  guard:
    script: redis-empty-volume.sh
    tried: redis-sentinel-fixed
    unless: *needs-options
  recovery-takes: {of: down-after, times: [0, 1.2], plus: [0.4, 2]}
  resumes: true
  by-address: true
  by-name-if: (?:resolve|announce)[-_]hostnames["']?[= ]+["']?yes
  first-leads: true
  stale-leader: [10, 28]
members:
  any-name: true
  start-takes: 0.5
  stop-takes: 3
  connects: both ways
  reconnect-takes: {of: repl-timeout}
  starts-in-order: true
  grows: true
storage:
  rebuilds: true
  in-memory-if: (?:^\s*|--)save["']?\s+(?:["']{2}|--|$)
  cache-if: maxmemory-policy["']?[= ]+["']?allkeys-
  unsaved: 300
  saved-if: appendonly["']?[= ]+["']?yes|_AOF_ENABLED=yes
  like: redis
clients:
  probe: {script: redis-replication.py, packages: [redis, async-timeout]}
source: measured with Redis 7.0.15; the snapshot after 300 s is documented
basis: measured
measured:
  stopped: [31.4, 31.7]
  killed: [30.4, 30.9]
  hung: [30.8, 31.7]
  switchover: [0.2, 1.2]
status:
  like: redis
  variables:
    is_open: ${false} # the others know a member by the name that it announces, which INFO lacks
  tried: [Redis 7.0.15]
  metrics:
    unknown: its metrics do not show whether the Sentinels can fail over
  switchover:
    picks-target: true
    # One script pauses, acts and resumes. Each exec would lengthen the pause, and only the script knows when it is safe to resume.
    act:
      accepted: ^switched to
      calls:
      - container: ^(?!sentinel |.* 26379\b)
        script: &switch |
          LIMIT=2
          configure redis "$1"
          fail() { echo "$*"; exit; }
          sentinel() (configure sentinel; HOST=${at:-$HOST}; ask "$@" 2>/dev/null)
          position() { sed -nE 's/^master_repl(id|_offset):([0-9a-f]*).*/\2/p'; }
          # Prints the name under which the Sentinel takes this server for a healthy primary.
          watched_as() { sentinel sentinel masters | sed -n "/^name$/{n;h;}; /^runid$/{n;/^${id:-none}$/{n;n;/^master$/{x;p;};};}"; }
          # Prints the host and port of the primary; nothing if Sentinel gives an error or no answer.
          primary() { sentinel sentinel get-master-addr-by-name "$group" | sed -n '1h; 2{/^[0-9][0-9]*$/{H;x;p;};}'; }
          info_period() { sentinel sentinel debug | sed -n '/^INFO-PERIOD$/{n;p;}'; }
          # Sentinel may choose any replica that it takes for healthy, so each must have the writes.
          all_have() {
            for replica in $replicas; do
              set -- "$1" "$2" $(ask -h "${replica%,*}" -p "${replica#*,}" info replication | position)
              [ "$3" = "$1" ] && [ "$4" -ge "$2" ] || return 1
            done
          }
          id=$(ask info server | sed -n 's/^run_id:\([0-9a-f]*\).*/\1/p')
          # The Sentinel in this pod, else one that is logged in here as the same user: it gets no password that it does not know.
          for at in '' $(ask client list | sed -n "s/.* addr=\[*\([^] ]*\)\]*:[0-9]* .* name=sentinel-.*-cmd .* user=${LOGIN:-default}\( .*\)*$/\1/p"); do
            group=$(watched_as)
            [ -z "$group" ] || break
          done
          [ -n "$group" ] || fail "no Sentinel that can be reached takes this server for a healthy primary"
          old=$(primary)
          [ -n "$old" ] || fail "Sentinel does not name its primary"
          replicas=$(sentinel sentinel slaves "$group" | sed -n '/^ip$/{n;h;}; /^port$/{n;H;}; /^flags$/{n;/^slave$/{x;s/\n/,/p;};}')
          [ -n "$replicas" ] || fail "Sentinel knows no healthy replica"
          set -- $(ask info replication | position)
          all_have "$1" 0 || fail "$replica cannot be reached, or does not replicate from this server"
          # Sentinel notices a promotion one second after its previous INFO. If that was half a second ago, the pause is half as long.
          # Sentinel keeps the setting until it restarts, so a period of 50 is from a run that was killed. The default is 10000.
          period=$(info_period | sed 's/^50$/10000/')
          if [ -n "$period" ]; then
            restore="sentinel debug info-period $period"
            { echo sentinel debug info-period 50; sleep 0.3; echo $restore; } | sentinel >/dev/null
            [ "$(info_period)" = "$period" ] || [ "$(sentinel $restore)" = OK ] ||
              fail "the Sentinel at ${at:-localhost} may be left with a short INFO period; send it: $restore"
            sleep 0.5
          fi
          end=$(($(date +%s) + 10))
          said=$(printf '%s\n' 'client pause 30000 write' 'info replication' | ask)
          set -- $(echo "$said" | position)
          case $said in
            OK*role:master*)
              if ! { all_have "$@" || { sleep 0.2; all_have "$@"; }; }; then refusal="$replica has not caught up"
              elif [ "$(date +%s)" -ge $end ]; then refusal="the replicas answer too slowly"
              else refusal=$(sentinel sentinel failover "$group"); fi ;;
            *) refusal="writes cannot be paused: ${said%%#*}" ;;
          esac
          # Sentinel takes a long pause for a failure. If it has begun a failover by itself, that is awaited.
          if [ "${refusal:-OK}" != OK ] && [ -n "$(watched_as)" ]; then
            ask client unpause >/dev/null
            fail "$refusal"
          fi
          # From here on it stays paused until it is a replica. Sentinel would let it acknowledge writes for ten more seconds.
          end=$((end + 10))
          until new=$(primary); [ "${new:-$old}" != "$old" ]; do
            [ "$(date +%s)" -lt $end ] || fail "Sentinel has named no new primary; the pause of writes ends after 30 s"
            sleep 0.02
          done
          set -- $new
          case $(ask slaveof "$1" "$2") in OK*) ;; *) fail "it could not be made a replica of $1; the pause of writes ends after 30 s" ;; esac
          # As Sentinel does when it demotes a server. The clients then ask for the new primary.
          printf '%s\n' 'client kill type normal' 'client unpause' 'config rewrite' | ask >/dev/null
          echo "switched to $1"
        args: ["${settings}"]
        stdin-flag: requirepass
      - {script: *switch, args: ["${settings}"], stdin-flag: requirepass}
  scaling:
    check:
      accepted: ^enough
      calls:
      - container: ^(?!sentinel |.* 26379\b)
        script: &enough |
          said=$(ask_server "$1")
          case $said in *role:master*) ;; *) echo "$said"; exit ;; esac
          needed=$(echo "$said" | sed -n 's/^needs_replicas:\([0-9]*\).*/\1/p')
          case $said in *min_slaves_good_slaves:*) needed=${needed:-1} ;; *) needed=0 ;; esac
          if [ "$2" -gt "$needed" ]; then echo enough; else echo "it would refuse writes: lower min-replicas-to-write, which is $needed"; fi
        args: ["${settings}", "${remaining}"]
        stdin-flag: requirepass
      - {script: *enough, args: ["${settings}", "${remaining}"], stdin-flag: requirepass}
    # A Sentinel never forgets by itself, and a failover needs a majority of all Sentinels that it has ever seen.
    # After a reset it cannot take part in one until it has found the others again, so that is awaited.
    forget:
      accepted: ^forgotten
      calls:
      - container: '^sentinel |^\S* \S*-sentinel\b| 26379\b'
        script: &forget |
          LIMIT=2
          configure sentinel "$1"
          # If it monitors several groups, that of our primary.
          known() {
            all=$(ask info sentinel | tr -d '\r' | grep '^master[0-9]')
            case $all in *master1:*) echo "$all" | grep -F -e "address=$2." -e "address=$3:" ;; *) echo "$all" ;; esac
          }
          line=$(known "$@")
          case $line in *status=ok*",$4") echo forgotten; exit ;; *status=ok*) ;; *) echo "its Sentinel knows no healthy primary"; exit ;; esac
          group=${line#*name=}
          ask sentinel reset "${group%%,*}" >/dev/null
          end=$(($(date +%s) + 22))
          until line=$(known "$@"); [ "${line%",$4"}" != "$line" ]; do
            [ "$(date +%s)" -lt $end ] || { echo "expected $4, but its Sentinel has $line"; exit; }
            sleep 0.5
          done
          echo forgotten
        args: &expected
        - ${settings}
        - ${leader.pod}
        - ${leader.ip}
        - slaves=${size(leader.?replicas.orValue([]))},sentinels=${size(others)}
        stdin-flag: requirepass
      - {script: *forget, args: *expected, stdin-flag: requirepass}
    note: the quorum of the Sentinels is not changed. A failover needs at least that many of them
