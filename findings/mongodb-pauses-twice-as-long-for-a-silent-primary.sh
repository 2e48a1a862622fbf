#!/usr/bin/env bash
# MongoDB 8.3.7 (conda-forge), a replica set of three with the default election timeout of 10 s, and a client that writes with w: majority.
#
# If the primary is killed, writes resume after about the election timeout (10.0 s in one run). If it only falls silent, as on a node
# that has lost its power, they pause for about twice as long (17.9 s).
#
# Seen: killed: within 15 s
#       silent: more than 15 s
set -euo pipefail
command -v micromamba >/dev/null || { echo "needs micromamba, to install MongoDB from conda-forge"; exit 2; }
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
micromamba create -qy -p "$PWD/env" --override-channels -c conda-forge mongodb=8.3.7 >/dev/null
python3 -m pip install --quiet --disable-pip-version-check --target lib pymongo==4.15.3

seen=$(PYTHONPATH=lib python3 - <<'END'
import os, signal, subprocess, sys, time
from contextlib import suppress
from pymongo import MongoClient
from pymongo.errors import PyMongoError


def pause(name, number, ports):
    servers = {}
    try:
        for port in ports:
            os.mkdir(str(port))
            options = f"--replSet rs --port {port} --dbpath {port} --nounixsocket --wiredTigerCacheSizeGB 0.25 --oplogSize 50"
            servers[port] = subprocess.Popen(["env/bin/mongod", *options.split()], stdout=subprocess.DEVNULL)
        for port in ports:
            MongoClient("127.0.0.1", port, directConnection=True).admin.command("ping")
        members = [{"_id": i, "host": f"127.0.0.1:{port}"} for i, port in enumerate(ports)]
        MongoClient("127.0.0.1", ports[0], directConnection=True).admin.command("replSetInitiate", {"_id": "rs", "members": members})
        group = MongoClient("127.0.0.1", ports[0], replicaSet="rs", w=3, serverSelectionTimeoutMS=90_000)
        group.test.rows.insert_one({})
        time.sleep(15)
        primary = group.primary[1]
        others = [MongoClient("127.0.0.1", p, directConnection=True, w="majority", timeoutMS=1000) for p in ports if p != primary]
        servers[primary].send_signal(number)
        start = time.monotonic()
        while time.monotonic() < start + 90:
            time.sleep(0.1)
            for client in others:
                with suppress(PyMongoError):
                    client.test.rows.insert_one({})
                    took = time.monotonic() - start
                    print(f"{name}: {took:.1f} s", file=sys.stderr)
                    return print(f"{name}: {'within' if took < 15 else 'more than'} 15 s")
    finally:
        for server in servers.values():
            server.kill()


pause("killed", signal.SIGKILL, [27401, 27402, 27403])
pause("silent", signal.SIGSTOP, [27411, 27412, 27413])
END
)
echo "$seen"
[ "$seen" = "killed: within 15 s
silent: more than 15 s" ]
