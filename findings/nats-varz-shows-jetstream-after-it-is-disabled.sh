#!/usr/bin/env bash
# nats-server 2.9.10 (Debian 12) and /varz, after JetStream was disabled while the server runs.
#
# /varz keeps the JetStream section of its last answer, with its configuration and statistics. /jsz says that it is disabled.
# So monitoring that polls /varz does not notice. Here a reload disables it; the removal of a server from its cluster does so, too.
#
# Seen: "before: varz=True jsz=True", "after: varz=True jsz=False"
set -euo pipefail
folder=$(mktemp -d)
trap 'kill "${server:-}" 2> /dev/null || true; rm -rf "$folder"' EXIT
cd "$folder"
apt-get -qq download nats-server=2.9.10-1+b3 2> /dev/null
dpkg-deb -x ./*.deb .

port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
configure() { printf 'host: 127.0.0.1\nport: -1\nhttp: 127.0.0.1:%s\n%s\n' "$port" "$1" > nats.conf; }
wait_for() { for _ in $(seq 300); do grep -q "$1" log && return; sleep 0.2; done; cat log; exit 1; }
has_jetstream() {
  python3 - "$port" <<'P'
import http.client, json, sys

def get(path):
    connection = http.client.HTTPConnection("127.0.0.1", int(sys.argv[1]))
    connection.request("GET", path)
    return json.load(connection.getresponse())

print(f"varz={'config' in get('/varz')['jetstream']} jsz={not get('/jsz').get('disabled')}")
P
}

configure "jetstream: {store_dir: \"$folder\"}"
: > log
usr/sbin/nats-server -c nats.conf 2>> log &
server=$!
wait_for "Server is ready"
seen="before: $(has_jetstream)"
configure ""
kill -HUP "$server"
wait_for "Reloaded server configuration"
seen+=$'\n'"after: $(has_jetstream)"
echo "$seen"
[ "$seen" = "before: varz=True jsz=True
after: varz=True jsz=False" ]
