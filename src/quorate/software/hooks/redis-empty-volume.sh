# Arguments: the data directory, and the host names of the members.
PASSWORD="${REDISCLI_AUTH:-${REDIS_PASSWORD:-$(cat "${REDIS_PASSWORD_FILE:-/dev/null}")}}"
[ -z "$PASSWORD" ] || export REDISCLI_AUTH="$PASSWORD"
[ -z "$(find "$1" -name '*.rdb' -o -name '*.aof' 2>/dev/null)" ] || exit 0
shift
# A replica that still follows this pod would copy its empty database.
for member; do
  while timeout 3 redis-cli -h "$member" info 2>/dev/null | tr -d '\n' | grep -q "master_host:$HOSTNAME[^0-9].*:keys="; do
    echo "The volume is empty, and $member has data and follows this pod. Waiting for a failover."
    sleep 3
  done
done
