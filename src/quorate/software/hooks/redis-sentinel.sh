PASSWORD="${REDISCLI_AUTH:-${REDIS_PASSWORD:-$(cat "${REDIS_PASSWORD_FILE:-/dev/null}")}}"
[ -z "$PASSWORD" ] || export REDISCLI_AUTH="$PASSWORD"
role() { redis-cli role | head -n 1; }
ask() { timeout 2 redis-cli -h "$sentinel" -p 26379 "$@"; }
position() { timeout 1 redis-cli "$@" info replication | sed -nE 's/^master_repl(id|_offset):([0-9a-f]*).*/\2/p'; }
caught_up() {
  for replica in $replicas; do
    set -- $(position -h "$replica")
    [ "$1" = "$history" ] && [ "$2" -ge "$offset" ] || return 1
  done
}
# A replica stays a moment: if the master stops too, its last writes must arrive here.
end=$(($(date +%s) + 4))
while [ "$(role)" = slave ] && [ "$(date +%s)" -lt $end ]; do sleep 0.1; done
# Writes stop for good. Whatever fails from here on, the server ends without acknowledging another.
[ "$(redis-cli client pause 3600000 write)" = OK ] && [ "$(role)" = master ] || exit 0
set -- $(position)
history=$1 offset=$2
id=$(redis-cli info server | sed -n 's/^run_id:\([0-9a-f]*\).*/\1/p')
end=$(($(date +%s) + 10)) again=yes
while [ "$again" ] && [ "$(date +%s)" -lt $end ]; do
  again=
  # Ask the Sentinels that watch this master, except the one in this pod: it stops, too.
  for sentinel in $(redis-cli client list | sed -n '/ addr=\([^ ]*\):[0-9]* laddr=\1:/d
      s/.* addr=\([^ ]*\):[0-9]* .* name=sentinel-.*-cmd .*/\1/p'); do
    name=$(ask sentinel masters | sed -n "/^name$/{n;h;}; /^runid$/{n;/$id/{n;n;/^master$/{x;p;};};}")
    [ -n "$name" ] || continue
    old=$(ask sentinel get-master-addr-by-name "$name")
    # Sentinel may choose any replica that it takes for healthy, so each must have all writes.
    replicas=$(ask sentinel replicas "$name" | sed -n '/^ip$/{n;h;}; /^flags$/{n;/^slave$/{x;p;};}')
    [ -n "$replicas" ] || continue
    again=yes
    caught_up || continue
    case $(ask sentinel failover "$name") in NOGOODSLAVE*) continue ;; esac
    while [ "$(ask sentinel get-master-addr-by-name "$name")" = "$old" ]; do sleep 0.1; done
    exit 0
  done
  sleep 0.1
done
