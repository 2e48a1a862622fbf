#!/usr/bin/env bash
# redis-py 5.2.1 (PyPI) with Redis 8.8.0 (conda-forge, installed with micromamba): a server refuses a write for three reasons.
#
# Redis begins each error with a code, and that is what its manual and other clients show. redis-py cuts the code off where it has a class for
# the error, and keeps it where it has none. So a search of an application's log for READONLY or OOM finds nothing, and one for NOREPLICAS does.
#
# Seen: "READONLY: ReadOnlyError, cut off", "OOM: OutOfMemoryError, cut off", "NOREPLICAS: ResponseError, kept"
set -euo pipefail
command -v micromamba >/dev/null || { echo "needs micromamba, to install Redis from conda-forge"; exit 2; }
folder=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --yes --quiet --prefix "$folder/env" --channel conda-forge redis-server=8.8.0 >/dev/null 2>&1
python3 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check redis==5.2.1

env/bin/redis-server --port 0 --unixsocket "$folder/socket" --save "" >log 2>&1 &
ask() { env/bin/redis-cli -s "$folder/socket" "$@"; }
for _ in $(seq 100); do [ "$(ask ping 2>/dev/null)" = PONG ] && break; sleep 0.1; done

write() {
  venv/bin/python - "$folder/socket" "$(ask set key value | head -1 | cut -d' ' -f1)" <<'PYTHON'
import sys
import redis

socket, code = sys.argv[1:]
try:
    redis.Redis(unix_socket_path=socket).set("key", "value")
except redis.RedisError as error:
    print(f"{code}: {type(error).__name__}, {'kept' if code in str(error) else 'cut off'}")
PYTHON
}
ask replicaof 127.0.0.1 1 >/dev/null; first=$(write); ask replicaof no one >/dev/null
ask config set maxmemory 1 >/dev/null; second=$(write); ask config set maxmemory 0 >/dev/null
ask config set min-replicas-to-write 1 >/dev/null; third=$(write)
printf '%s\n' "$first" "$second" "$third"
[ "$first" = "READONLY: ReadOnlyError, cut off" ]
[ "$second" = "OOM: OutOfMemoryError, cut off" ]
[ "$third" = "NOREPLICAS: ResponseError, kept" ]
