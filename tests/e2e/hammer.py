"""Clients that write as fast as possible to a server that is killed repeatedly, and record acknowledged writes."""

import asyncio
import contextlib
import os
import signal
import socket
import subprocess
import sys
from dataclasses import dataclass, field
from pathlib import Path
from random import Random
from typing import Any

import orjson

BASE = "/api/v1/namespaces/default/configmaps"
TOKEN = "hammer"
LOST = (OSError, asyncio.IncompleteReadError, EOFError)
READY_WITHIN = 300.0


class Server:
    """`quorate sim up` on one port and one folder, started again and again."""

    def __init__(self, folder: Path) -> None:
        with socket.socket() as free:
            free.bind(("127.0.0.1", 0))
            self.port = free.getsockname()[1]
        self.command = [
            sys.executable,
            "-m",
            "quorate.cli.main",
            "up",
            "--http",
            "--port",
            str(self.port),
            "--token",
            TOKEN,
            "--nodes",
            "1",
            "--data-dir",
            str(folder / "world"),
            "--kubeconfig",
            str(folder / "kubeconfig"),
        ]
        self.process: asyncio.subprocess.Process | None = None

    async def start(self, wait: bool = True) -> None:
        self.process = await asyncio.create_subprocess_exec(
            *self.command, stdout=subprocess.PIPE, stderr=subprocess.PIPE
        )
        if wait:
            assert self.process.stdout is not None and self.process.stderr is not None
            line = await asyncio.wait_for(self.process.stdout.readline(), READY_WITHIN)
            assert line.startswith(b"Serving"), line + await self.process.stderr.read()

    @staticmethod
    async def refused(command: list[str]) -> str:
        """Return the error message of a server that refuses to start."""
        made = await asyncio.create_subprocess_exec(*command, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        out, err = await asyncio.wait_for(made.communicate(), READY_WITHIN)
        assert made.returncode == 2 and not out and err.count(b"\n") == 1, err
        return err.decode()

    async def end(self, how: int = signal.SIGKILL) -> int:
        assert self.process is not None
        with contextlib.suppress(ProcessLookupError):
            os.kill(self.process.pid, how)
        await self.process.communicate()
        assert self.process.returncode is not None
        return self.process.returncode


class KeptConnection:
    """A connection that reconnects after an error."""

    def __init__(self, port: int) -> None:
        self.port = port
        self.reader: asyncio.StreamReader | None = None

    async def connect(self) -> None:
        """Connect, and retry until the server has started."""
        while self.reader is None:
            try:
                self.reader, self.writer = await asyncio.open_connection("127.0.0.1", self.port, limit=1 << 26)
            except OSError:
                await asyncio.sleep(0.01)

    async def send(self, method: str, path: str, body: Any = None, kind: str = "application/json") -> None:
        await self.connect()
        raw = b"" if body is None else orjson.dumps(body)
        head = f"{method} {path} HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer {TOKEN}\r\nContent-Type: {kind}\r\n"
        self.writer.write(f"{head}Content-Length: {len(raw)}\r\n\r\n".encode() + raw)

    async def call(self, method: str, path: str, body: Any = None, kind: str = "application/json") -> tuple[int, Any]:
        """Return (status, object). Raises one of LOST; then the result of the request is unknown."""
        try:
            await self.send(method, path, body, kind)
            assert self.reader is not None
            head = await self.reader.readuntil(b"\r\n\r\n")
            lengths = [one for one in head.lower().split(b"\r\n") if one.startswith(b"content-length:")]
            return int(head[9:12]), orjson.loads(await self.reader.readexactly(int(lengths[0][15:])))
        except LOST:
            self.drop()
            raise

    def drop(self) -> None:
        if self.reader is not None:
            self.reader = None
            self.writer.close()


@dataclass
class Acknowledged:
    """The writes that the server has acknowledged."""

    state: dict[str, tuple[int, str, str] | None] = field(default_factory=dict)
    """name: (revision, uid, value) as last acknowledged; None: its deletion was."""
    doubtful: set[str] = field(default_factory=set)
    """Names whose last request was interrupted, so its result is unknown."""
    revisions: list[int] = field(default_factory=list)
    created: set[str] = field(default_factory=set)


async def write(line: KeptConnection, acknowledged: Acknowledged, me: int, rng: Random, stop: asyncio.Event) -> None:
    """Create, patch and delete this worker's objects until it is stopped."""
    made = 0
    names: list[str] = []
    await line.connect()
    while not stop.is_set():
        value = str(rng.getrandbits(32))
        do = rng.choice(("create", "create", "patch", "delete")) if names else "create"
        match do:
            case "create":
                name, made = f"w{me}-{made}", made + 1
                body = {"metadata": {"name": name}, "data": {"k": value, "pad": "x" * 300}}
                request: tuple[Any, ...] = ("POST", BASE, body)
            case "patch":
                name = rng.choice(names)
                request = ("PATCH", f"{BASE}/{name}", {"data": {"k": value}}, "application/merge-patch+json")
            case _:
                name = rng.choice(names)
                request = ("DELETE", f"{BASE}/{name}")
        acknowledged.doubtful.add(name)
        try:
            code, answer = await line.call(*request)
        except LOST:
            # The result is unknown, so do not use this object again.
            if name in names:
                names.remove(name)
            await line.connect()
            continue
        assert code == (201 if do == "create" else 200), (code, answer)
        acknowledged.doubtful.discard(name)
        if do == "delete":
            acknowledged.state[name] = None
            names.remove(name)
        else:
            meta = answer["metadata"]
            acknowledged.revisions.append(int(meta["resourceVersion"]))
            acknowledged.state[name] = (int(meta["resourceVersion"]), meta["uid"], answer["data"]["k"])
            acknowledged.created.add(name)
            if name not in names:
                names.append(name)


async def follow(line: KeptConnection, start: int, events: list[tuple[str, int, str]], until: asyncio.Event) -> None:
    """Watch, and resume from the last revision after each interruption."""
    at = start
    while not until.is_set():
        try:
            await line.send("GET", f"{BASE}?watch=1&allowWatchBookmarks=true&resourceVersion={at}")
            assert line.reader is not None
            head = await line.reader.readuntil(b"\r\n\r\n")
            assert head.startswith(b"HTTP/1.1 200"), head
            rest = b""
            while size := int(await line.reader.readline() or b"0", 16):
                chunk = await line.reader.readexactly(size + 2)
                *lines, rest = (rest + chunk[:-2]).split(b"\n")
                for event in map(orjson.loads, lines):
                    assert event["type"] != "ERROR", event
                    meta = event["object"]["metadata"]
                    at = int(meta["resourceVersion"])
                    if event["type"] != "BOOKMARK":
                        events.append((event["type"], at, meta["name"]))
                    else:
                        assert at >= (events[-1][1] if events else start)
        except LOST:
            pass
        line.drop()
