"""`quorate sim up` beside a real kube-apiserver with etcd: creates, gets, lists, latency, fan-out to 1,000 watchers.

    tools/kubernetes.sh; python -m bench beside_kubernetes      RUNS=7 by default; SHORT=1: one run of a quarter, for trying

Equal: TLS, a token, HTTP/1.1, the requests and the client (bench.load). The servers take turns; figures are medians of the runs.
There are two pairs: Quorate in memory beside an etcd that does not fsync, and Quorate with --data-dir beside one that does.
kube-apiserver runs without priority and fairness and without limits on requests in flight, and serves lists from its watch cache.

Unequal: kube-apiserver and etcd use all cores, Quorate one, and all share them with the client. Quorate runs its controllers and nodes,
too. etcd writes its files even without fsync. kube-apiserver gets single objects from etcd unless asked for resourceVersion=0, so both
are measured. Go clients would speak HTTP/2 and protobuf to it, which Quorate does not answer in. The objects are ConfigMaps.
"""

import json
import os
import random
import re
import resource
import statistics
import time
import zlib
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field

from bench.load import Client, ResponseError, Watch, connected, follow, open_watches, request, run
from bench.servers import PROGRAMS, Server, kubernetes, quorate

SHORT = bool(os.environ.get("SHORT"))
RUNS = int(os.environ.get("RUNS") or (1 if SHORT else 7))
OBJECTS, GETS, WATCHERS = (1_000, 2_000, 250) if SHORT else (4_000, 8_000, 1_000)
CONNECTIONS, LISTS, SINGLE_EVENTS, BURST = 16, 5, 10, 100
TABLE = (
    "application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json"
)
"""What `kubectl get` accepts."""


@dataclass
class Sample:
    """`count` operations took `seconds`, and so many seconds of the server's and the client's CPU."""

    count: int
    seconds: float = 0.0
    server: float = 0.0
    client: float = 0.0
    latencies: list[float] = field(default_factory=list)
    lost: int = 0
    resumed: int = 0

    @contextmanager
    def timing(self, server: Server) -> Iterator[None]:
        used, own, began = server.cpu(), time.process_time(), time.perf_counter()
        yield
        self.seconds += time.perf_counter() - began
        self.client += time.process_time() - own
        self.server += server.cpu() - used


Samples = Iterator[tuple[str, Sample]]
Scenario = Callable[[Server, str], Samples]


def create(path: str, name: str) -> bytes:
    """Return the request for a ConfigMap of about 500 bytes. Its data differs from the others', or gzip would have it too easy."""
    data = {"settings": random.Random(name).randbytes(190).hex()}
    body = {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": name, "labels": {"app": "bench"}},
        "data": data,
    }
    return request("POST", path, json.dumps(body).encode())


def new_namespace(server: Server, name: str) -> str:
    """Create a namespace, and return the path of its ConfigMaps."""
    with connected(server.address, 1) as (client,):
        client.ask(request("POST", "/api/v1/namespaces", json.dumps({"metadata": {"name": name}}).encode()))
    time.sleep(0.1)  # until admission knows it
    return f"/api/v1/namespaces/{name}/configmaps"


def load(server: Server, requests: Sequence[bytes]) -> Sample:
    sample = Sample(len(requests))
    with connected(server.address, CONNECTIONS) as clients, sample.timing(server):
        sample.latencies = run(clients, requests)
    return sample


def creates(server: Server, namespace: str) -> Samples:
    path = new_namespace(server, namespace)
    yield "create", load(server, [create(path, f"c-{i}") for i in range(OBJECTS)])


def gets(server: Server, namespace: str) -> Samples:
    paths = [f"/api/v1/namespaces/{namespace}/configmaps/c-{i % OBJECTS}" for i in range(GETS)]
    yield "get", load(server, [request("GET", path) for path in paths])
    yield "get, resourceVersion=0", load(server, [request("GET", f"{path}?resourceVersion=0") for path in paths])


def lists(server: Server, namespace: str) -> Samples:
    """Lists of all objects. One is created before each list, so that no server can repeat its last response."""
    path = f"/api/v1/namespaces/{namespace}/configmaps"
    forms: dict[str, tuple[int, Callable[[Client], object]]] = {
        "list, the first": (1, lambda client: client.ask(request("GET", path))),
        "list": (LISTS, lambda client: client.ask(request("GET", path))),
        "list, resourceVersion=0": (LISTS, lambda client: client.ask(request("GET", f"{path}?resourceVersion=0"))),
        "list, gzip": (LISTS, lambda client: client.ask(request("GET", path, gzip=True))),
        "list as kubectl: Table, pages, gzip": (LISTS, lambda client: read_pages(client, path)),
    }
    with connected(server.address, 1) as (client,):
        for number, (name, (count, read)) in enumerate(forms.items()):
            sample = Sample(count)
            for turn in range(count):
                client.ask(create(path, f"c-{turn}-{number}"))
                before = sample.seconds
                with sample.timing(server):
                    read(client)
                sample.latencies.append(sample.seconds - before)
            yield name, sample
        client.ask(request("GET", path))
        if len(json.loads(client.body())["items"]) < OBJECTS:
            raise ResponseError("the list is incomplete")


def read_pages(client: Client, path: str) -> None:
    """Read a list as `kubectl get` does. Only the beginning of a page is unpacked, which names the next one."""
    following = ""
    while True:
        client.ask(request("GET", f"{path}?limit=500{following}", accept=TABLE, gzip=True))
        body = client.body()
        start = zlib.decompressobj(31).decompress(body, 1000) if body.startswith(b"\x1f\x8b") else body[:1000]
        token = re.search(rb'"continue":"([^"]+)"', start)
        if token is None:
            return
        following = f"&continue={token[1].decode()}"


def gets_among_lists(server: Server, namespace: str) -> Samples:
    """Every 200th request is a list of all objects: its p99 shows how long others wait for those."""
    path = f"/api/v1/namespaces/{namespace}/configmaps"
    paths = [f"{path}/c-{i}" if i % 200 else path for i in range(OBJECTS // 2)]
    yield "get, every 200th a list", load(server, [request("GET", one) for one in paths])


class FanOut:
    """An operation is an event at one watcher. Its latency begins when the create is sent.

    The watches stay open for all runs, because their handshakes take longer than the runs.
    """

    def __init__(self, pair: Sequence[Server], stack: ExitStack) -> None:
        self._watches: dict[Server, list[Watch]] = {}
        self._writers: dict[Server, list[Client]] = {}
        for server in pair:
            clients = stack.enter_context(connected(server.address, WATCHERS))
            self._watches[server] = open_watches(clients, new_namespace(server, "watched"))
        for server in pair:
            self._writers[server] = stack.enter_context(connected(server.address, BURST))

    def __call__(self, server: Server, run_name: str) -> Samples:
        yield "event, one at a time", self._measure(server, f"{run_name}-single", SINGLE_EVENTS, 1)
        yield f"event, {BURST} at once", self._measure(server, f"{run_name}-burst", 1, BURST)

    def _measure(self, server: Server, prefix: str, rounds: int, size: int) -> Sample:
        watches, writers = self._watches[server], self._writers[server]
        sample, sent = Sample(rounds * size * WATCHERS), {}
        for _ in range(rounds):
            names = [f"{prefix}-{len(sent) + i}" for i in range(size)]
            writes = [create(watches[0].path, name) for name in names]
            with sample.timing(server):
                follow(watches, writers, writes)
            sent |= {name.encode(): writer.sent for name, writer in zip(names, writers, strict=False)}
        for watch in watches:
            times = arrival_times(watch)
            sample.latencies += [times[name] - at for name, at in sent.items() if name in times]
            sample.resumed += len(watch.ended)
            watch.forget()
        sample.lost = sample.count - len(sample.latencies)
        return sample


def arrival_times(watch: Watch) -> dict[bytes, float]:
    """Return when the event of each object has arrived, by its name."""
    names, times, done = re.findall(rb'"name":"([^"]+)"', b"".join((*watch.ended, watch.client.body()))), {}, 0
    for at, events in watch.arrivals:
        times |= dict.fromkeys(names[done:events], at)
        done = max(done, events)
    return times


@contextmanager
def servers(*, durable: bool) -> Iterator[tuple[Server, Server]]:
    """Start Quorate and Kubernetes, and warm them up."""
    with quorate(tls=True, data=durable) as ours, kubernetes(fsync=durable) as theirs:
        for server in (ours, theirs):
            path = new_namespace(server, "warm")
            load(server, [create(path, f"c-{i}") for i in range(200)] + [request("GET", path, accept=TABLE)])
        yield ours, theirs


def compare(title: str, ours: Server, theirs: Server, scenarios: Sequence[Scenario]) -> None:
    found: dict[str, dict[Server, list[Sample]]] = defaultdict(lambda: {ours: [], theirs: []})
    for number in range(RUNS):
        for scenario in scenarios:
            for server in (theirs, ours) if number % 2 else (ours, theirs):
                for name, sample in scenario(server, f"run-{number}"):
                    found[name][server].append(sample)
    print(f"\n{title}; medians of {RUNS}; each cell is Quorate / Kubernetes\n")
    print(
        "| | a second | times as fast | p50 ms | p99 ms | server's CPU each, us | times less | cores busy: server | client |"
    )
    print("| --- " * 9 + "|")
    for name, samples in found.items():
        print(row(name, samples[ours], samples[theirs]))
    print(f"\nmemory at the end: {ours.memory():.0f} / {theirs.memory():.0f} MB", flush=True)


def row(name: str, ours: list[Sample], theirs: list[Sample]) -> str:
    def medians(figure: Callable[[Sample], float]) -> tuple[float, float]:
        return statistics.median(map(figure, ours)), statistics.median(map(figure, theirs))

    def cell(figure: Callable[[Sample], float], digits: int) -> str:
        return " / ".join(f"{value:,.{digits}f}" for value in medians(figure))

    rates, costs = medians(lambda s: s.count / s.seconds), medians(lambda s: s.server / s.count)
    if name.startswith("event"):
        lost = " / ".join(str(sum(sample.lost for sample in samples)) for samples in (ours, theirs))
        resumed = " / ".join(str(sum(sample.resumed for sample in samples)) for samples in (ours, theirs))
        name += (
            f" (all arrived in {cell(lambda s: s.seconds, 2)} s; in all runs {lost} lost, {resumed} watches resumed)"
        )
    cells = (
        name,
        cell(lambda s: s.count / s.seconds, 0),
        f"{rates[0] / rates[1]:.1f}",
        cell(lambda s: percentile(s.latencies, 50) * 1e3, 1),
        cell(lambda s: percentile(s.latencies, 99) * 1e3, 1),
        cell(lambda s: s.server / s.count * 1e6, 0),
        f"{costs[1] / costs[0]:.1f}",
        cell(lambda s: s.server / s.seconds, 2),
        cell(lambda s: s.client / s.seconds, 2),
    )
    return f"| {' | '.join(cells)} |"


def percentile(values: list[float], percent: int) -> float:
    return sorted(values)[len(values) * percent // 100]


def main() -> None:
    if not (PROGRAMS / "kube-apiserver").exists():
        print("skipped: tools/kubernetes.sh fetches kube-apiserver and etcd")
        return
    most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    print(f"{CONNECTIONS} connections, lists of {OBJECTS:,} objects, {WATCHERS:,} watchers")
    with servers(durable=False) as pair:
        compare("In memory, etcd without fsync", *pair, (creates, gets, lists, gets_among_lists))
    with servers(durable=False) as pair, ExitStack() as stack:
        compare("Fan-out, in memory, etcd without fsync", *pair, (FanOut(pair, stack),))
    with servers(durable=True) as pair:
        compare("With --data-dir, etcd with fsync", *pair, (creates,))


if __name__ == "__main__":
    main()
