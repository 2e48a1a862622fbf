"""Alerts and metrics of a real Prometheus as evidence, and what is said if there is none."""

import socket
import subprocess
import time
import urllib.request
from collections.abc import Iterator
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread

import pytest
from tests.programs import program

from quorate.diagnose.alerts import read_signs
from quorate.kube.clock import SECOND
from quorate.sources.alerts import InputError
from quorate.sources.prometheus import Prometheus, stats_queries

PROMETHEUS, PROMTOOL = program("prometheus"), program("promtool")
SERIES = {
    # labels: (usual, for the last 20 minutes), as values of a gauge or increases per minute of a counter
    'container_cpu_cfs_periods_total{namespace="shop",pod="ledger-1",container="app"}': (600, 600),
    'container_cpu_cfs_throttled_periods_total{namespace="shop",pod="ledger-1",container="app"}': (12, 480),
    'container_cpu_cfs_periods_total{namespace="shop",pod="press-1",container="app"}': (600, 600),
    'container_cpu_cfs_throttled_periods_total{namespace="shop",pod="press-1",container="app"}': (480, 480),
    'http_request_duration_seconds_count{namespace="shop",pod="checkout-1"}': (60, 60),
    'http_request_duration_seconds_sum{namespace="shop",pod="checkout-1"}': (3, 90),
    'http_requests_total{namespace="shop",pod="checkout-1",code="200"}': (60, 60),
}
GAUGES = {
    'kubelet_volume_stats_used_bytes{namespace="shop",persistentvolumeclaim="data-ledger-0"}': 98,
    'kubelet_volume_stats_capacity_bytes{namespace="shop",persistentvolumeclaim="data-ledger-0"}': 100,
    'kubelet_volume_stats_used_bytes{namespace="other",persistentvolumeclaim="data-x-0"}': 99,
    'kubelet_volume_stats_capacity_bytes{namespace="other",persistentvolumeclaim="data-x-0"}': 100,
}


def recording(now: int) -> str:
    """Return four hours of the series in the OpenMetrics format."""
    lines = []
    for series, (usual, last) in SERIES.items():
        total = 0
        for at in range(now - 4 * 3600, now + 1, 60):
            total += last if at > now - 1200 else usual
            lines.append(f"{series} {total} {at}")
    for series, value in GAUGES.items():
        lines += [f"{series} {value} {at}" for at in range(now - 4 * 3600, now + 1, 60)]
    return "\n".join([*lines, "# EOF", ""])


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[str, int]]:
    """Yield the address of a Prometheus, and the time of its last values."""
    if PROMETHEUS is None or PROMTOOL is None:
        pytest.skip("no Prometheus here")
    folder, now = tmp_path_factory.mktemp("prometheus"), int(time.time()) // 60 * 60 - 60
    (folder / "data.txt").write_text(recording(now))
    (folder / "rules.yaml").write_text(
        "groups: [{name: a, interval: 1s, rules: [{alert: HighRequestLatency, expr: vector(1), "
        "labels: {namespace: shop, service: checkout}}]}]"
    )
    (folder / "prometheus.yml").write_text("rule_files: [rules.yaml]")
    blocks = [PROMTOOL, "tsdb", "create-blocks-from", "openmetrics", str(folder / "data.txt"), str(folder / "tsdb")]
    subprocess.run(blocks, check=True, capture_output=True, timeout=120)
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{free.getsockname()[1]}"
    words = [
        f"--config.file={folder}/prometheus.yml",
        f"--storage.tsdb.path={folder}/tsdb",
        f"--web.listen-address={address}",
    ]
    process = subprocess.Popen([PROMETHEUS, *words], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        for _ in range(300):
            with suppress(OSError), urllib.request.urlopen(f"http://{address}/api/v1/alerts", timeout=2) as response:
                if b"firing" in response.read():
                    break
            time.sleep(0.1)
        yield f"http://{address}", now * SECOND
    finally:
        process.terminate()
        process.wait(30)


def test_metrics_count_if_they_are_worse_than_usual(server: tuple[str, int]) -> None:
    url, now = server
    signs, failed = read_signs(Prometheus(url, {}), "shop", now)
    assert not failed
    found = {
        (s.kind, s.labels.get("pod") or s.labels.get("persistentvolumeclaim") or s.labels["service"]) for s in signs
    }
    assert found == {
        ("latency", "checkout"),
        ("latency", "checkout-1"),
        ("cpu-throttled", "ledger-1"),
        ("volume-nearly-full", "data-ledger-0"),
    }
    throttled = next(s for s in signs if s.kind == "cpu-throttled")
    assert throttled.text == "the CPU limit slows it down in 80% of the time, usually 2%"
    assert throttled.since is not None and 10 * 60 <= (now - throttled.since) / SECOND <= 20 * 60


class Refusing(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        login = self.headers.get("Authorization")
        self.send_response(401 if login != "Bearer right" else 200)
        self.end_headers()
        self.wfile.write(b"<html>a login page</html>")

    def log_message(self, *_: object) -> None:
        pass


@pytest.mark.parametrize(
    "data", [None, "x", {"result": "x"}, {"result": [{"values": [["x", 1]]}]}, {"result": [3], "alerts": [3]}]
)
def test_other_responses_do_not_end_the_diagnosis(monkeypatch: pytest.MonkeyPatch, data: object) -> None:
    monkeypatch.setattr(Prometheus, "_get", lambda *_: {"status": "success", "data": data})
    (signs, (remark,)) = read_signs(Prometheus("http://x", {}), None, 0)
    assert signs == ()
    assert "not in Prometheus' format" in remark


def test_errors_say_what_to_do(tmp_path: Path) -> None:
    server = HTTPServer(("127.0.0.1", 0), Refusing)
    Thread(target=server.serve_forever, daemon=True).start()
    url = f"http://127.0.0.1:{server.server_port}"
    try:
        with pytest.raises(InputError, match=r"authentication failed .401.: set PROMETHEUS_TOKEN"):
            read_signs(Prometheus(url, {"PROMETHEUS_USER": "anna", "PROMETHEUS_PASSWORD": "x"}), None, 0)
        (tmp_path / "token").write_text("right\n")
        with pytest.raises(InputError, match="this is not Prometheus' API"):
            read_signs(Prometheus(url, {"PROMETHEUS_TOKEN_FILE": str(tmp_path / "token")}), None, 0)
    finally:
        server.shutdown()
        server.server_close()
    (signs, (remark,)) = read_signs(Prometheus(url, {}), None, 0)
    assert signs == ()
    assert "refused; the diagnosis continues" in remark
    with pytest.raises(InputError, match="write the address with http://"):
        Prometheus("prometheus:9090", {})


def test_no_error_quotes_a_secret() -> None:
    Prometheus("http://prometheus", {"PROMETHEUS_TOKEN": "s3cret\n"})  # as a Secret made from a file has it
    for url, token in (("me:s3cret@prometheus", ""), ("http://prometheus", "s3cret\nmore")):
        with pytest.raises(InputError) as raised:
            Prometheus(url, {"PROMETHEUS_TOKEN": token})
        assert "s3cret" not in str(raised.value)


def test_the_queries_for_the_statistics_of_volumes_are_accepted(server: tuple[str, int]) -> None:
    found = {field: Prometheus(server[0], {}).vector(query) for field, query in stats_queries("shop").items()}
    assert [series["value"][1] for series in found["used"] + found["capacity"]] == ["98", "100"]
    assert not found["growth"], "there are no values of a day ago"
