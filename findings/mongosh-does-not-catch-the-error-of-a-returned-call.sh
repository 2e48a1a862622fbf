#!/usr/bin/env bash
# mongosh 2.12.0 (npm) against MongoDB 8.3.7 (conda-forge, installed with micromamba): a command that the server refuses, in try/catch.
#
# mongosh lets calls to the server look synchronous. `try { var r = db.runCommand(c) } catch` catches the error, but
# `try { return db.runCommand(c) } catch` does not: the error leaves the function as if there were no catch.
#
# Seen: "assigned: caught", "returned: escaped"
set -euo pipefail
command -v micromamba >/dev/null || { echo "needs micromamba, to install MongoDB from conda-forge"; exit 2; }
folder=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --yes --quiet --prefix "$folder/env" --channel conda-forge mongodb=8.3.7 nodejs=24 >/dev/null 2>&1
export PATH=$folder/env/bin:$PATH
npm install --silent --prefix "$folder" --ignore-scripts --omit=optional mongosh@2.12.0

mkdir data
mongod --dbpath data --port 17117 --bind_ip 127.0.0.1 --nounixsocket >mongod.log 2>&1 &
for _ in $(seq 120); do ! grep -q "Waiting for connections" mongod.log || break; sleep 1; done
seen=$(HOME=$folder MONGOSH_FORCE_DISABLE_TELEMETRY_FOR_TESTING=1 node_modules/.bin/mongosh --quiet \
  "mongodb://127.0.0.1:17117/?serverSelectionTimeoutMS=60000" --eval '
  function assigned() { try { var reply = db.runCommand({replSetGetStatus: 1}) } catch (e) { return "caught" } }
  function returned() { try { return db.runCommand({replSetGetStatus: 1}) } catch (e) { return "caught" } }
  print("assigned: " + assigned());
  try { print("returned: " + returned()) } catch (e) { print("returned: escaped") }')
echo "$seen"
[ "$seen" = $'assigned: caught\nreturned: escaped' ]
