"""The API over HTTP: creates and gets per second from 16 connections, a list of 2,000, fan-out to 100 watchers, memory.

Without TLS, and with a light client (bench.load). Each figure also shows the CPU time of the server.
bench.beside_kubernetes compares with a real kube-apiserver.
"""

import json
import statistics
import time

from bench.load import connected, follow, open_watches, request, run
from bench.servers import Server, quorate

CONNECTIONS, CREATES, GETS, LISTED, OBJECTS = 16, 10_000, 20_000, 2_000, 10_000
WATCHERS, EVENTS = 100, 1_000
SPACE = "/api/v1/namespaces/default"
BASE = f"{SPACE}/configmaps"


def named(kind: str, name: str) -> bytes:
    """Return a ConfigMap (about 500 bytes) or an empty Secret as JSON."""
    body = {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "labels": {"app": "bench"}}}
    if kind == "ConfigMap":
        body["data"] = {"k": "x" * 380}
    return json.dumps(body).encode()


def rate(server: Server, what: str, requests: list[bytes]) -> None:
    """Print requests per second over all connections."""
    with connected(server.address, CONNECTIONS) as clients:
        before, began = server.cpu(), time.perf_counter()
        run(clients, requests)
        took, busy = time.perf_counter() - began, (server.cpu() - before) / len(requests)
    print(f"{what}: {len(requests) / took:,.0f}/s ({busy * 1e6:.0f} us of the server's CPU each)", flush=True)


def list_time(server: Server) -> float:
    """Return the median seconds for a list of LISTED objects, until the last byte has arrived."""
    with connected(server.address, 1) as clients:
        return statistics.median(run(clients, [request("GET", f"{BASE}?limit={LISTED}")] * 15))


def fan_out(server: Server) -> None:
    """Print how long it takes until every watcher has received every event."""
    writes = [request("POST", f"{SPACE}/secrets", named("Secret", f"s-{i}")) for i in range(EVENTS)]
    with connected(server.address, WATCHERS) as clients, connected(server.address, CONNECTIONS) as writers:
        watches = open_watches(clients, f"{SPACE}/secrets")
        before, began = server.cpu(), time.perf_counter()
        for at in range(0, EVENTS, CONNECTIONS):
            follow(watches, writers, writes[at : at + CONNECTIONS])
        took, busy = time.perf_counter() - began, server.cpu() - before
    print(
        f"{EVENTS:,} events to {WATCHERS} watchers: {took:.2f} s, {WATCHERS * EVENTS / took:,.0f} events/s "
        f"({busy / WATCHERS / EVENTS * 1e6:.1f} us of the server's CPU each)"
    )


def main() -> None:
    creates = [request("POST", BASE, named("ConfigMap", f"c-{i}")) for i in range(CREATES)]
    with quorate(tls=False, data=False) as server:
        idle = server.memory()
        rate(server, "creates in memory", creates)
        grown = (server.memory() - idle) * OBJECTS / CREATES
        print(f"memory: {idle:.0f} MB idle, {grown:.0f} MB per {OBJECTS:,} objects", flush=True)
        rate(server, "gets", [request("GET", f"{BASE}/c-{i % CREATES}") for i in range(GETS)])
        print(f"list of {LISTED:,}: {list_time(server) * 1000:.1f} ms", flush=True)
        fan_out(server)
    with quorate(tls=False, data=True) as server:
        rate(server, "creates with --data-dir", creates)


if __name__ == "__main__":
    main()
