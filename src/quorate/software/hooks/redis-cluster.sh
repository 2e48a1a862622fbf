PASSWORD="${REDISCLI_AUTH:-${REDIS_PASSWORD:-$(cat "${REDIS_PASSWORD_FILE:-/dev/null}")}}"
[ -z "$PASSWORD" ] || export REDISCLI_AUTH="$PASSWORD"
role() { redis-cli role | head -n 1; }
# Writes stop first. Whatever fails from here on, the server ends without acknowledging another.
[ "$(role)" = master ] && [ "$(redis-cli client pause 3600000 write)" = OK ] || exit 0
id=$(redis-cli cluster myid)
for replica in $(redis-cli cluster nodes | sed -n "s/^[^ ]* \([^ ]*\):[0-9]*@[^ ]* slave $id .* connected.*/\1/p"); do
  [ "$(timeout 2 redis-cli -h "$replica" cluster failover)" = OK ] || continue
  end=$(($(date +%s) + 6))
  while [ "$(date +%s)" -lt $end ]; do
    # The replica is promoted once it has all writes. As a replica, this server sends the waiting clients there.
    [ "$(role)" != slave ] || exec redis-cli client unpause
    sleep 0.1
  done
done
