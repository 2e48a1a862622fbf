"""quorate sim up as a process: output, files, errors."""

import base64
import json
import os
import re
import signal
import socket
import ssl
import stat
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from tests.forks import forked_quorate

UP = (sys.executable, "-m", "quorate.cli.main", "up")


class Up:
    """A running server, after its first two lines of output."""

    def __init__(self, folder: Path, *options: str) -> None:
        self.kubeconfig = folder / "kubeconfig"
        self.process = subprocess.Popen(
            [*UP, "--kubeconfig", str(self.kubeconfig), *options],
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
            cwd=folder,
        )
        assert self.process.stdout is not None
        self.serving, self.export = self.process.stdout.readline(), self.process.stdout.readline()
        found = re.search(r"https?://\S+", self.serving)
        assert found is not None, self.serving
        self.url = found[0]

    def stop(self, how: signal.Signals = signal.SIGINT) -> tuple[int, str]:
        self.process.send_signal(how)
        _, output = self.process.communicate(timeout=300)
        return self.process.returncode, output


@pytest.fixture
def up(tmp_path: Path) -> Iterator[Up]:
    made = Up(tmp_path, "--nodes", "1", "--zones", "1", "--token", "s3cret")
    yield made
    if made.process.poll() is None:
        made.stop()


def refused(*options: str, folder: Path) -> str:
    """Return the error message of a start that fails."""
    done = subprocess.run([*forked_quorate(), "up", *options], capture_output=True, text=True, cwd=folder, timeout=300)
    assert done.returncode == 2, done.stdout
    assert not done.stdout and "Traceback" not in done.stderr
    return done.stderr


def test_it_prints_url_and_kubeconfig(up: Up) -> None:
    assert re.fullmatch(
        r"Serving Kubernetes 1\.36 at https://127\.0\.0\.1:\d+ \(1 nodes? in 1 zones?\)\. Press Ctrl-C to stop\.\n",
        up.serving,
    )
    assert up.export == f"export KUBECONFIG={up.kubeconfig}\n"
    assert stat.S_IMODE(up.kubeconfig.stat().st_mode) == 0o600
    config = yaml.safe_load(up.kubeconfig.read_text())
    assert config["clusters"][0]["cluster"]["server"] == up.url


def test_without_nodes_it_is_only_a_control_plane(tmp_path: Path) -> None:
    made = Up(tmp_path, "--nodes", "0", "--token", "s3cret", "--http")
    try:
        time.sleep(0.3)  # VolumeSnapshots are served a moment after the start
        for path in ("storage.k8s.io/v1/storageclasses", "apiextensions.k8s.io/v1/customresourcedefinitions"):
            request = urllib.request.Request(f"{made.url}/apis/{path}", headers={"Authorization": "Bearer s3cret"})
            with urllib.request.urlopen(request) as response:
                assert json.load(response)["items"] == []
        headers = {"Authorization": "Bearer s3cret", "Content-Type": "application/json"}
        body = {"metadata": {"name": "p"}, "spec": {"containers": [{"name": "c", "image": "i"}]}}
        pods = f"{made.url}/api/v1/namespaces/default/pods"
        urllib.request.urlopen(urllib.request.Request(pods, json.dumps(body).encode(), headers)).close()
        time.sleep(0.3)
        with urllib.request.urlopen(urllib.request.Request(f"{pods}/p", headers=headers)) as response:
            assert "conditions" not in json.load(response)["status"]  # nobody has tried to schedule it
    finally:
        made.stop()


def test_ready_needs_no_token_and_the_rest_does(up: Up) -> None:
    config = yaml.safe_load(up.kubeconfig.read_text())
    authority = base64.b64decode(config["clusters"][0]["cluster"]["certificate-authority-data"]).decode()
    context = ssl.create_default_context(cadata=authority)
    with urllib.request.urlopen(f"{up.url}/readyz", context=context) as response:
        assert response.status == 200
    with pytest.raises(urllib.error.HTTPError) as error:
        urllib.request.urlopen(f"{up.url}/api/v1/nodes", context=context)
    assert error.value.code == 401
    error.value.close()
    request = urllib.request.Request(f"{up.url}/api/v1/nodes", headers={"Authorization": "Bearer s3cret"})
    with urllib.request.urlopen(request, context=context) as response:
        assert response.status == 200


def test_plain_http_needs_the_token_too(tmp_path: Path) -> None:
    """client-go sends no Authorization header over plain HTTP, so the kubeconfig's URL contains the token."""
    up = Up(tmp_path, "--http", "--nodes", "0", "--token", "a/b c%")
    server = yaml.safe_load(up.kubeconfig.read_text())["clusters"][0]["cluster"]["server"]
    try:
        with urllib.request.urlopen(f"{server}/api/v1/nodes") as response:
            assert response.status == 200
        for url in (f"{up.url}/api/v1/nodes", f"{up.url}/token/guess/api/v1/nodes", f"{up.url}/token//api/v1/nodes"):
            with pytest.raises(urllib.error.HTTPError, match="401"):
                urllib.request.urlopen(url)
    finally:
        up.stop()


def test_it_listens_on_loopback_only(up: Up) -> None:
    port = int(up.url.rpartition(":")[2])
    wanted = f"{port:04X}"
    listening = [
        line.split()[1]
        for name in ("tcp", "tcp6")
        for line in Path(f"/proc/{up.process.pid}/net/{name}").read_text().splitlines()[1:]
        if line.split()[1].endswith(f":{wanted}") and line.split()[3] == "0A"
    ]
    assert listening == [f"0100007F:{wanted}"]


@pytest.mark.parametrize("how", [signal.SIGINT, signal.SIGTERM])
def test_signals_stop_it_cleanly(up: Up, how: signal.Signals) -> None:
    code, output = up.stop(how)
    assert (code, output) == (0, "Stopped.\n")


def test_a_port_in_use_is_a_one_line_error(tmp_path: Path) -> None:
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()
        port = taken.getsockname()[1]
        output = refused("--port", str(port), folder=tmp_path)
    assert output.count("\n") == 1 and str(port) in output and "in use" in output
    assert not list(tmp_path.iterdir()), "a kubeconfig that leads to somebody else's server"


def test_a_kubeconfig_that_cannot_be_written(tmp_path: Path) -> None:
    output = refused("--kubeconfig", str(tmp_path / "no" / "such" / "folder" / "config"), folder=tmp_path)
    assert output.count("\n") == 1 and "folder/config" in output


def test_a_failed_start_does_not_overwrite_a_kubeconfig(tmp_path: Path) -> None:
    config = tmp_path / "config"
    config.write_text("precious")
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()
        refused("--port", str(taken.getsockname()[1]), "--kubeconfig", str(config), folder=tmp_path)
    assert config.read_text() == "precious"


@pytest.mark.parametrize(
    ("options", "word"),
    [
        (["--node-monitor-grace-period", "soon"], "--node-monitor-grace-period"),
        (["--node-monitor-grace-period", "soon"], "--node-monitor-grace-period"),
        (["--authorization-mode", "abac"], "AlwaysAllow, RBAC"),
        (["--nodes", "-1"], "--nodes"),
        (["--port", "70000"], "--port"),
        (["--from", "nothing.snap"], "nothing.snap"),
        (["--speed", "fast"], "--speed"),
        (["--service-cluster-ip-range", "10.0.0.0/30"], "--service-cluster-ip-range"),
        (["--service-cluster-ip-range", "fd00::/108"], "IPv6 is not supported"),
    ],
)
def test_errors_name_the_invalid_option(options: list[str], word: str, tmp_path: Path) -> None:
    assert word in refused(*options, folder=tmp_path)
    assert not list(tmp_path.iterdir())


def test_a_data_folder_of_another_program_is_not_changed(tmp_path: Path) -> None:
    folder = tmp_path / "data"
    folder.mkdir()
    for name in os.listdir(_data_of_a_world(tmp_path)):
        (folder / name).write_bytes(b"not a database, and precious")
    before = {p.name: p.read_bytes() for p in folder.iterdir()}
    output = refused("--data-dir", str(folder), folder=tmp_path)
    assert output.count("\n") == 1 and str(folder) in output
    assert {p.name: p.read_bytes() for p in folder.iterdir()} == before


def _data_of_a_world(folder: Path) -> Path:
    """Return the data folder of a world that has run."""
    data = folder / "world"
    made = Up(folder, "--data-dir", str(data), "--nodes", "0")
    made.stop()
    return data


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux has 127.0.0.2 without configuration")
def test_another_address(tmp_path: Path) -> None:
    """A container listens on all addresses. Clients outside get the loopback address of the published port."""
    command = [*UP, "--listen", "0.0.0.0", "--nodes", "0", "--kubeconfig", str(tmp_path / "kubeconfig"), "--"]
    connect = (
        "import os, re, socket; text = open(os.environ['KUBECONFIG']).read()\n"
        "port = int(re.search(r'server: https://127.0.0.1:(.*)', text)[1])\n"
        "socket.create_connection(('127.0.0.2', port)).close()"
    )
    done = subprocess.run([*command, sys.executable, "-c", connect], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
