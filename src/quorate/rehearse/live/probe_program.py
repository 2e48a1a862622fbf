"""The program of the probe pod. It needs only the standard library; probe.py sends it the client and that one's libraries.

It takes one line of JSON on each connection to its loopback port, and answers with one. It writes through a usual client, through
a client without a timeout, and to each member directly. It removes its data when it is asked to, on SIGTERM, and when nobody has
called for ABANDONED seconds.
"""

import base64
import hashlib
import importlib
import io
import itertools
import json
import os
import signal
import socket
import sys
import threading
import time
import zipfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

PORT = 17471
PERIOD, TIMEOUT, ABANDONED = 0.1, 1.0, 300
"""Seconds between two writes of a client, that it waits for an answer, and until the probe ends by itself."""
CLIENT, UNTIMED = "client", "untimed client"
MODULE = "quorate_client"


@dataclass(frozen=True)
class Target:
    """What a client script connects to. docs/guides/game-day.md describes the fields."""

    hosts: list[str]
    services: list[tuple[str, list[int]]]
    ports: dict[str, int]
    config: str
    name: str = "quorate_probe"
    direct: bool = False
    timeout: float | None = TIMEOUT

    @property
    def env(self) -> dict[str, str]:
        return dict(os.environ)

    def secret(self, *names: str) -> str:
        """Return the first of these variables that is set, or the content of the file that NAME_FILE names; else ""."""
        for name in names:
            if value := os.environ.get(name):
                return value
            with suppress(KeyError, OSError):
                return Path(os.environ[f"{name}_FILE"]).read_text().strip()
        return ""


class Probe:
    """Its public methods are the requests. `digest`: the SHA-256 of the only code that it accepts."""

    def __init__(self, digest: str, folder: str) -> None:
        self._digest, self._folder = digest, folder
        self._connect: Callable[[Target], Any]
        self._target: Target | None = None
        self._addresses: dict[str, str] = {}
        self._acknowledged: list[tuple[float, str, str, int]] = []
        self._errors: dict[str, str] = {}
        self._numbers, self._stop = itertools.count(), threading.Event()

    def start(self, code: str, target: dict[str, Any], patience: float) -> dict[str, Any]:
        """Load the client from a zip archive, create its table or key, and begin to write."""
        archive = base64.b64decode(code)
        if hashlib.sha256(archive).hexdigest() != self._digest:
            raise ValueError("this is not the code that the pod was created for")
        zipfile.ZipFile(io.BytesIO(archive)).extractall(self._folder)
        sys.path.insert(0, self._folder)
        self._connect, self._target = importlib.import_module(MODULE).Client, Target(**target)
        self._retry(lambda client: client.prepare(), patience)
        self._begin(CLIENT, self._target)
        self._begin(UNTIMED, replace(self._target, timeout=None))
        return {}

    def poll(self, addresses: dict[str, str], since: int) -> dict[str, Any]:
        """Set the members' addresses. Return (time, writer, shard) of the acknowledged writes from the index `since` on."""
        assert self._target is not None
        new, self._addresses = addresses.keys() - self._addresses.keys(), self._addresses | addresses
        for member in new:
            self._begin(member, replace(self._target, direct=True))
        writes = [write[:3] for write in self._acknowledged[since:]]
        return {"writes": writes, "errors": dict(self._errors), "now": time.monotonic()}

    def read(self, patience: float) -> dict[str, Any]:
        """Stop writing. Return the times of the acknowledged writes that are missing."""
        self._stop.set()
        acknowledged = list(self._acknowledged)
        stored = self._retry(lambda client: set(client.read()), patience)
        return {"lost": [at for at, _, _, number in acknowledged if number not in stored]}

    def remove(self, patience: float) -> dict[str, Any]:
        """Stop writing, and remove the data."""
        if not self._stop.is_set():
            self._stop.set()
            time.sleep(2 * TIMEOUT)  # a write that is on its way would create the key again
        if self._target is not None:
            self._retry(lambda client: client.remove(), patience)
            self._target = None
        return {}

    def _retry(self, action: Callable[[Any], Any], patience: float) -> Any:
        assert self._target is not None
        deadline = time.monotonic() + patience
        while True:
            try:
                with self._connected(replace(self._target, timeout=10)) as client:
                    return action(client)
            except Exception:
                if time.monotonic() > deadline:
                    raise
                time.sleep(1)

    @contextmanager
    def _connected(self, target: Target) -> Iterator[Any]:
        client = self._connect(target)
        try:
            yield client
        finally:
            with suppress(Exception):
                client.close()

    def _begin(self, writer: str, target: Target) -> None:
        threading.Thread(target=self._keep_writing, args=(writer, target), daemon=True).start()

    def _keep_writing(self, writer: str, target: Target) -> None:
        while not self._stop.wait(PERIOD):
            address = self._addresses.get(writer)
            if address == "":
                continue
            try:
                with self._connected(replace(target, hosts=[address]) if address else target) as client:
                    while self._addresses.get(writer) == address and not self._stop.is_set():
                        number, begun = next(self._numbers), time.monotonic()
                        if (shard := client.write(number)) is not None:
                            self._acknowledged.append((time.monotonic(), writer, shard, number))
                        self._stop.wait(begun + PERIOD - time.monotonic())
            except Exception as error:  # each library has its own
                self._errors[writer] = _described(error)


def _described(error: Exception) -> str:
    return f"{type(error).__name__}: {error}"[:300]


def answer(probe: Probe, line: bytes) -> bytes:
    """Return the response to a request; it has `error` if that has failed."""
    try:
        request = json.loads(line)
        methods = {"start": probe.start, "poll": probe.poll, "read": probe.read, "remove": probe.remove}
        result = methods[request.pop("do")](**request)  # type: ignore[operator]
    except Exception as error:
        result = {"error": _described(error)}
    return json.dumps(result).encode() + b"\n"


def main(digest: str, folder: str) -> None:
    probe = Probe(digest, folder)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    try:
        with socket.create_server(("127.0.0.1", PORT)) as server, suppress(TimeoutError):
            server.settimeout(ABANDONED)
            while True:
                connection, _ = server.accept()
                connection.settimeout(30)
                with suppress(OSError), connection, connection.makefile("rb") as lines:
                    connection.sendall(answer(probe, lines.readline()))
    finally:
        probe.remove(patience=45)


if __name__ == "__main__":
    main(*sys.argv[1:])
