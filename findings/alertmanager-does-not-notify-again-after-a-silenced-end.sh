#!/usr/bin/env bash
# Alertmanager 0.28.1 (Debian 13, fetched with apt and only unpacked).
#
# An alert is notified, then silenced, and ends during the silence. Alertmanager does not note that end. When the alert fires anew
# after the silence, it counts as already notified, and nobody hears of it until repeat_interval has passed.
#
# Seen: an alert that was never silenced is notified for both of its outages; the silenced one only for the first
set -euo pipefail
mirror=$(apt-get indextargets --format '$(REPO_URI)' | awk '/\/debian\/$/ && !seen++') || true
[ -n "$mirror" ] || { echo "needs apt with a mirror of Debian, to fetch Alertmanager"; exit 2; }
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
mkdir -p lists/partial cache/archives/partial
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" >sources.list
apt() {
  apt-get -qq -o Dir::Etc::SourceList="$folder/sources.list" -o Dir::Etc::SourceParts=/dev/null -o Dir::State::Lists="$folder/lists" \
    -o Dir::Cache="$folder/cache" -o Acquire::Languages=none -o APT::Sandbox::User= "$@"
}
apt update
apt download 'prometheus-alertmanager=0.28.1+ds-1'
dpkg -x prometheus-alertmanager_*.deb .
# Debian's build looks for its templates at a fixed path: put a relative one of the same length in its place.
LC_ALL=C sed -i 's|/usr/share/prometheus/alertmanager|usr//share/prometheus/alertmanager|g' usr/bin/prometheus-alertmanager
python3 - <<'PY'
import json, socket, subprocess, threading, time, urllib.request
from datetime import datetime, timezone
from http.server import BaseHTTPRequestHandler, HTTPServer

notified, NAMES, LATER = [], ("Plain", "Silenced"), "2100-01-01T00:00:00Z"

class Hook(BaseHTTPRequestHandler):
    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["content-length"])))
        notified.append((body["groupLabels"]["alertname"], body["status"]))
        self.send_response(200)
        self.end_headers()

    def log_message(self, *args):
        pass

def call(path, body=None, method=None):
    request = urllib.request.Request(f"http://{address}/api/v2/{path}", body and json.dumps(body).encode(), {"Content-Type": "application/json"}, method=method)
    return json.loads(urllib.request.urlopen(request).read() or "null")

def now():
    return datetime.now(timezone.utc).isoformat()

def send(start, end):
    call("alerts", [{"labels": {"alertname": name}, "startsAt": start, "endsAt": end} for name in NAMES])
    time.sleep(4)

hook = HTTPServer(("127.0.0.1", 0), Hook)
threading.Thread(target=hook.serve_forever, daemon=True).start()
with socket.create_server(("127.0.0.1", 0)) as free:
    address = f"127.0.0.1:{free.getsockname()[1]}"
route = {"receiver": "hook", "group_by": ["alertname"], "group_wait": "0s", "group_interval": "1s", "repeat_interval": "4h"}
with open("am.json", "w") as file:
    json.dump({"route": route, "receivers": [{"name": "hook", "webhook_configs": [{"url": f"http://127.0.0.1:{hook.server_port}/"}]}]}, file)
server = subprocess.Popen(["usr/bin/prometheus-alertmanager", "--config.file=am.json", "--storage.path=data", f"--web.listen-address={address}", "--cluster.listen-address=", "--log.level=error"])
try:
    time.sleep(5)
    send(first := now(), LATER)
    matchers = [{"name": "alertname", "value": "Silenced", "isRegex": False}]
    silence = call("silences", {"matchers": matchers, "startsAt": now(), "endsAt": LATER, "createdBy": "me", "comment": "repair"})
    send(first, now())
    call(f"silence/{silence['silenceID']}", method="DELETE")
    send(now(), LATER)
finally:
    server.terminate()
    server.wait()
seen = {name: [status for alert, status in notified if alert == name] for name in NAMES}
print(seen)
assert seen == {"Plain": ["firing", "resolved", "firing"], "Silenced": ["firing"]}
PY
