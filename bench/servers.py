"""The servers of the HTTP benchmarks, each in processes of its own: `quorate sim up`, and kube-apiserver with etcd."""

import base64
import os
import socket
import ssl
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

import yaml

from bench.load import TOKEN, Address, ResponseError, connected, request

PROGRAMS = Path(os.environ.get("QUORATE_KUBERNETES") or Path(__file__).parents[1] / ".tools" / "kubernetes") / "bin"


@dataclass(frozen=True)
class Server:
    address: Address
    pids: tuple[int, ...]

    def cpu(self) -> float:
        """Seconds of CPU that all its threads have used so far."""
        # The number of a process's CPU clock, as clock_getcpuclockid(3) returns it. /proc counts only hundredths.
        return sum(time.clock_gettime(~pid << 3 | 2) for pid in self.pids)

    def memory(self) -> float:
        """Resident megabytes."""
        pages = sum(int(Path(f"/proc/{pid}/statm").read_text().split()[1]) for pid in self.pids)
        return pages * os.sysconf("SC_PAGE_SIZE") / 1e6


@contextmanager
def quorate(*, tls: bool, data: bool) -> Iterator[Server]:
    """`quorate sim up` as a user starts it. `data`: with --data-dir."""
    with tempfile.TemporaryDirectory() as name:
        folder, port = Path(name), _free_port()
        options = [f"--port={port}", f"--token={TOKEN}", f"--kubeconfig={folder}/kubeconfig"]
        options += ([] if tls else ["--http"]) + ([f"--data-dir={folder}/world"] if data else [])
        with _process([sys.executable, "-m", "quorate", "up", *options], folder / "log") as process:
            yield Server(_when_ready(process, port, folder / "kubeconfig" if tls else None, folder), (process.pid,))


@contextmanager
def kubernetes(*, fsync: bool) -> Iterator[Server]:
    """kube-apiserver and its etcd, without controllers. Nothing throttles requests, and they are not logged."""
    with tempfile.TemporaryDirectory() as name, ExitStack() as stack:
        folder, port, url = Path(name), _free_port(), f"http://127.0.0.1:{_free_port()}"
        key = folder / "service-accounts.key"
        subprocess.run(["openssl", "genrsa", "-out", key, "2048"], check=True, capture_output=True)
        (folder / "tokens.csv").write_text(f"{TOKEN},admin,admin,system:masters\n")
        etcd = [
            f"{PROGRAMS}/etcd",
            f"--data-dir={folder}/etcd",
            f"--listen-client-urls={url}",
            f"--advertise-client-urls={url}",
            f"--listen-peer-urls=http://127.0.0.1:{_free_port()}",
            "--log-level=error",
            f"--unsafe-no-fsync={not fsync}",
        ]
        apiserver = [
            f"{PROGRAMS}/kube-apiserver",
            f"--etcd-servers={url}",
            f"--cert-dir={folder}",
            "--bind-address=127.0.0.1",
            f"--secure-port={port}",
            f"--token-auth-file={folder}/tokens.csv",
            "--authorization-mode=RBAC",
            "--service-account-issuer=https://kubernetes.test",
            f"--service-account-key-file={key}",
            f"--service-account-signing-key-file={key}",
            "--service-cluster-ip-range=10.96.0.0/16",
            "--enable-priority-and-fairness=false",
            "--max-requests-inflight=0",
            "--max-mutating-requests-inflight=0",
        ]
        store = stack.enter_context(_process(etcd, folder / "etcd.log"))
        process = stack.enter_context(_process(apiserver, folder / "log"))
        yield Server(_when_ready(process, port, folder / "apiserver.crt", folder), (process.pid, store.pid))


@contextmanager
def _process(command: Sequence[str], log: Path) -> Iterator[subprocess.Popen[bytes]]:
    with log.open("wb") as output, subprocess.Popen(command, stdout=output, stderr=output) as process:
        try:
            yield process
        finally:
            process.kill()


def _free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as found:
        return int(found.getsockname()[1])


def _when_ready(process: subprocess.Popen[bytes], port: int, authority: Path | None, folder: Path) -> Address:
    """Wait until the server is ready. `authority` is the certificate or the kubeconfig that it writes; None without TLS."""
    while process.poll() is None:
        time.sleep(0.2)
        try:
            address = Address(port, None if authority is None else _trusting(authority))
            with connected(address, 1) as (client,):
                client.ask(request("GET", "/readyz"))
        except (OSError, ResponseError):
            continue
        return address
    raise ResponseError((folder / "log").read_text()[-2000:])


def _trusting(authority: Path) -> ssl.SSLContext:
    if authority.suffix == ".crt":
        return ssl.create_default_context(cafile=authority)
    cluster = yaml.safe_load(authority.read_text())["clusters"][0]["cluster"]
    return ssl.create_default_context(cadata=base64.b64decode(cluster["certificate-authority-data"]).decode())
