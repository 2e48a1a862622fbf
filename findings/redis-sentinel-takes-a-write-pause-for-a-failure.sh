#!/usr/bin/env bash
# Redis 8.8.0 (conda-forge, installed with micromamba): CLIENT PAUSE ... WRITE on a primary that a Sentinel watches, as one does before a
# planned failover so that no write is lost.
#
# The primary still answers PING and reads, but Sentinel takes it for down. Sentinel publishes its hello every two seconds on the connection
# that also carries its PINGs; PUBLISH counts as a write and waits, and the PINGs wait behind it. So a pause that is longer than
# down-after-milliseconds starts a failover of its own, beside the one that is asked for.
#
# Seen: "before: master", "paused: PONG, and for Sentinel s_down,master"
set -euo pipefail
command -v micromamba >/dev/null || { echo "needs micromamba, to install Redis from conda-forge"; exit 2; }
folder=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --yes --quiet --prefix "$folder/env" --channel conda-forge redis-server=8.8.0 >/dev/null 2>&1

printf '%s\n' "sentinel monitor main 127.0.0.1 17111 2" "sentinel down-after-milliseconds main 3000" >sentinel.conf
env/bin/redis-server --port 17111 --bind 127.0.0.1 --save "" >primary.log 2>&1 &
env/bin/redis-server sentinel.conf --sentinel --port 17112 --bind 127.0.0.1 >sentinel.log 2>&1 &
ask() { env/bin/redis-cli -p "$@"; }
flags() { ask 17112 sentinel master main 2>/dev/null | sed -n '/^flags$/{n;p;}'; }
until_flags() { for _ in $(seq 200); do [ "$(flags)" != "$1" ] || return 0; sleep 0.1; done; }

until_flags master
sleep 5
before="before: $(flags)"
ask 17111 client pause 60000 write >/dev/null
until_flags s_down,master
paused="paused: $(ask 17111 ping), and for Sentinel $(flags)"
printf '%s\n' "$before" "$paused"
[ "$before" = "before: master" ] && [ "$paused" = "paused: PONG, and for Sentinel s_down,master" ]
