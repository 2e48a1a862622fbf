"""Evaluates rules over days of samples, in a real Prometheus and within seconds.

promtool's tests make a query for each rule and scrape, which takes many minutes. Here the samples arrive by remote write, and each
rule is one range query, in the order of the file; what a recording rule returns is written back. Only `for`, and the one rule that reads
itself, are applied outside.
"""

import json
import re
import struct
import urllib.request
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from itertools import groupby, pairwise
from pathlib import Path
from urllib.parse import urlencode

from tests.e2e.prometheus import PROMETHEUS, Prometheus, free_port, running

from quorate.drills.sampling import INTERVAL, Samples
from quorate.kube import Obj
from quorate.kube.clock import MILLISECOND, SECOND, Duration
from quorate.monitoring.alerting import LOST_NODE, WITHOUT_QUORUM, in_outage
from quorate.monitoring.promql import duration

Labels = Mapping[str, str]
Points = Sequence[tuple[Duration, float]]
STALE = struct.pack("<Q", 0x7FF0000000000002)
"""The value by which Prometheus marks the end of a series."""


@dataclass(frozen=True)
class Firing:
    """An alert from its first evaluation as firing to the first as not."""

    labels: Labels
    start: Duration
    end: Duration

    @property
    def workload(self) -> str:
        return self.labels.get("statefulset", "")


def evaluate(folder: Path, groups: Sequence[Obj], samples: Samples, query: str) -> tuple[list[Firing], list[Obj]]:
    """Return the alerts, and the result of the query at the last scrape. Time begins at 0."""
    assert PROMETHEUS is not None, "no Prometheus here: tools/prometheus.sh fetches it"
    (folder / "prometheus.yml").write_text("{}")
    address, end = f"127.0.0.1:{free_port()}", (samples.scrapes - 1) * INTERVAL
    # It refuses samples that are older than its newest by half a block.
    options = [
        "--config.file=prometheus.yml",
        "--storage.tsdb.path=tsdb",
        f"--web.listen-address={address}",
        "--web.enable-remote-write-receiver",
        "--storage.tsdb.min-block-duration=30d",
    ]
    with running([PROMETHEUS, *options], folder / "prometheus.log", f"http://{address}/-/ready"):
        server, alerts = Prometheus(f"http://{address}"), []
        for series, changes in samples.series.items():
            name, _, text = series.partition("{")
            labels = {key: json.loads(value) for key, value in re.findall(r'(\w+)=("(?:[^"\\]|\\.)*")', text)}
            _write(server, {"__name__": name, **labels}, _scraped(changes, samples.scrapes))
        for group in groups:
            step = duration(group["interval"]) if "interval" in group else INTERVAL
            for rule in group["rules"]:
                assert "keep_firing_for" not in rule, rule
                for found, points in _range(server, rule["expr"], end, step):
                    labels = {**found, **rule.get("labels", {})}
                    if rule.get("record") == LOST_NODE:
                        points = _while_down(server, labels, points, end, step)
                    if "record" in rule:
                        _write(server, {**labels, "__name__": rule["record"]}, _recorded(points, step))
                    else:
                        alerts += _firings({**labels, "alertname": rule["alert"]}, points, step, rule.get("for", "0s"))
        return alerts, server.get(f"query?{urlencode({'query': query, 'time': end / SECOND})}")["result"]


def _range(server: Prometheus, expr: str, end: Duration, step: Duration) -> Iterator[tuple[Labels, Points]]:
    requested = urlencode({"query": expr, "start": 0, "end": end / SECOND, "step": step / SECOND})
    # A rule drops the name of the metric, so the two sides of an `or` can be one alert.
    merged: dict[frozenset[tuple[str, str]], list[tuple[Duration, float]]] = {}
    for series in server.get(f"query_range?{requested}")["result"]:
        labels = frozenset(pair for pair in series["metric"].items() if pair[0] != "__name__")
        merged.setdefault(labels, []).extend((round(at) * SECOND, float(value)) for at, value in series["values"])
    return ((dict(labels), sorted(points)) for labels, points in merged.items())


def _while_down(server: Prometheus, labels: Labels, starts: Points, end: Duration, step: Duration) -> Points:
    """LOST_NODE reads its own last result, which a range query cannot: extend its first samples to the end of their outage."""
    down = in_outage(f'{WITHOUT_QUORUM}{{statefulset="{labels["statefulset"]}"}}', step)
    runs = (run for _, points in _range(server, down, end, step) for run in _runs(points, step))
    return [point for run in runs if not set(starts).isdisjoint(run) for point in run]


def _runs(points: Points, step: Duration) -> Iterator[Points]:
    """Yield the parts without a gap."""
    for _, run in groupby(enumerate(points), lambda numbered: numbered[1][0] - numbered[0] * step):
        yield [point for _, point in run]


def _firings(labels: Labels, points: Points, step: Duration, hold: str) -> Iterator[Firing]:
    for run in _runs(points, step):
        firing = [at for at, _ in run if at - run[0][0] >= duration(hold)]
        if firing:
            yield Firing(labels, firing[0], firing[-1] + step)


# -- remote write: prompb/types.proto, in Snappy's block format


def _scraped(changes: Sequence[tuple[int, float | None]], scrapes: int) -> Iterator[bytes]:
    for (start, value), (end, _) in pairwise((*changes, (scrapes, None))):
        if value is None:
            yield _time(start * INTERVAL) + STALE
        else:
            packed = struct.pack("<d", value)
            yield packed.join(map(_time, range(start * INTERVAL, end * INTERVAL, INTERVAL))) + packed


def _recorded(points: Points, step: Duration) -> Iterator[bytes]:
    for run in _runs(points, step):
        yield from (_time(at) + struct.pack("<d", value) for at, value in run)
        yield _time(run[-1][0] + step) + STALE


@cache
def _time(at: Duration) -> bytes:
    """Return a sample without the eight bytes of its value."""
    return _field(2, b"\x10" + _varint(at // MILLISECOND) + b"\x09" + bytes(8))[:-8]


def _write(server: Prometheus, labels: Labels, samples: Iterable[bytes]) -> None:
    pairs = (_field(1, _field(1, k.encode()) + _field(2, v.encode())) for k, v in sorted(labels.items()) if v)
    request = _field(1, b"".join((*pairs, *samples)))
    one_literal = _varint(len(request)) + b"\xfc" + struct.pack("<I", len(request) - 1) + request
    headers = {"Content-Type": "application/x-protobuf", "Content-Encoding": "snappy"}
    urllib.request.urlopen(
        urllib.request.Request(f"{server.url}/api/v1/write", one_literal, headers), timeout=300
    ).close()


def _field(number: int, content: bytes) -> bytes:
    return bytes([number << 3 | 2]) + _varint(len(content)) + content


def _varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + _varint(number >> 7)
