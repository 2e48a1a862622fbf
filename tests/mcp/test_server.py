"""`quorate mcp` with the SDK's client over stdio."""

import asyncio
import os
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from anyio.from_thread import start_blocking_portal
from tests.forks import forked_quorate
from tests.rehearse.live_cluster import stateful_set

from mcp import Client, MCPError, StdioServerParameters
from quorate.cli.main import main
from quorate.errors import UsageError
from quorate.mcp.server import PAGE_SIZE, page_of
from quorate.mcp.worker import Message
from quorate.testing import Cluster

EXAMPLES = Path(__file__).parents[2] / "examples"
SPOILED = EXAMPLES / "spoiled/etcd-no-budget.yaml"


class Assistant:
    def __init__(self, portal: Any, client: Client) -> None:
        self.run, self.client = portal.call, client

    def call(self, tool: str, *, fails: bool = False, **arguments: Any) -> str:
        result = self.run(self.client.call_tool, tool, arguments)
        (content,) = result.content
        assert result.is_error == fails, content.text
        return content.text


@contextmanager
def connected(
    *words: object, cwd: Path = EXAMPLES, program: tuple[str, ...] = (), **options: Any
) -> Iterator[Assistant]:
    command, *arguments = (*(program or forked_quorate()), "mcp", *map(str, words))
    server = StdioServerParameters(command=command, args=arguments, cwd=cwd, env=dict(os.environ))
    unparsed = []

    async def on_message(message: object) -> None:
        unparsed.extend([message] * isinstance(message, Exception))

    client = Client(server, message_handler=on_message, read_timeout_seconds=300, **options)
    with start_blocking_portal() as portal, portal.wrap_async_context_manager(client):
        yield Assistant(portal, client)
    assert not unparsed, "stdout has more than the protocol"


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A repository, of which k8s/ is served."""
    root = tmp_path_factory.mktemp("repository")
    for name in (".git", "k8s/db", "k8s/overlay", "private"):
        (root / name).mkdir(parents=True)
    shutil.copy(SPOILED, root / "k8s/db")
    shutil.copy(EXAMPLES / "zookeeper.yaml", root / "private")
    (root / "private/kustomization.yaml").write_text("resources: [zookeeper.yaml]")
    (root / "k8s/overlay/kustomization.yaml").write_text("resources: [../../private]")
    (root / "msgspec.py").write_text("raise SystemExit('the working directory was imported')")
    return root


@pytest.fixture(scope="module")
def manifests(folder: Path) -> Iterator[Assistant]:
    with connected("k8s", cwd=folder, mode="legacy") as assistant:
        yield assistant


def test_every_tool_is_read_only_and_takes_no_other_arguments(manifests: Assistant) -> None:
    tools = manifests.run(manifests.client.list_tools).tools
    assert [tool.name for tool in tools] == ["status", "diagnose", "audit", "rehearse", "what_if", "evidence"]
    for tool in tools:
        assert tool.annotations.read_only_hint and tool.description
        assert tool.input_schema["additionalProperties"] is False
        for name in ("kubeconfig", "context", "allow_exec", "exec", "fix", "namspace"):
            assert f"unknown field `{name}`" in manifests.call(tool.name, fails=True, **{name: "x"})
    assert "Expected `int` >= 1 - at `$.page`" in manifests.call("audit", fails=True, page=0)
    with pytest.raises(MCPError, match="no such tool: resize"):
        manifests.call("resize")


def test_an_audit_of_manifests_writes_nothing(manifests: Assistant, folder: Path) -> None:
    before = {file: file.stat().st_mtime_ns for file in folder.rglob("*")}
    text = manifests.call("audit", path="k8s/db", checks=["budget-missing"])
    assert text.startswith("A problem was found.") and "k8s/db/etcd-no-budget.yaml" in text and "maxUnavailable" in text
    assert {file: file.stat().st_mtime_ns for file in folder.rglob("*")} == before


def test_a_rehearsal_reports_its_progress(manifests: Assistant) -> None:
    steps = []

    async def on_progress(progress: float, total: float | None, message: str | None) -> None:
        steps.append(message)

    arguments = {"path": "k8s/db", "drills": ["node-drain"], "fixes": False}
    result = manifests.run(lambda: manifests.client.call_tool("rehearse", arguments, progress_callback=on_progress))
    assert re.search(r"node-drain +fail", result.content[0].text) and steps


def test_an_error_keeps_its_reason(manifests: Assistant) -> None:
    assert "did you mean budget-blocks" in manifests.call("audit", fails=True, checks=["budget-block"])


@pytest.mark.skipif(not (shutil.which("kustomize") or shutil.which("kubectl")), reason="needs kustomize")
def test_a_reference_does_not_leave_the_folder(manifests: Assistant) -> None:
    text = manifests.call("audit", path="k8s/overlay", checks=["budget-missing"])
    assert (
        text.startswith("The result is unknown. Not judged: 1.")
        and "outside the repository" in text
        and "zookeeper" not in text
    )


def status_of(pid: str) -> list[str]:
    """Return the state of a process, "Z" if it has ended, and its parent."""
    try:
        return Path("/proc", pid, "stat").read_text().rpartition(")")[2].split()
    except OSError:
        return ["Z"]


@pytest.mark.skipif(not Path("/proc/self").exists(), reason="needs /proc")
@pytest.mark.parametrize("ending", ["cancelled", "server killed"])
def test_a_call_that_hangs_blocks_no_ping_and_ends_with_its_programs(
    ending: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "helm").write_text(f"#!/bin/sh\necho noise\necho $$ $PPID > {tmp_path}/pids\nexec sleep 300\n")
    (tmp_path / "helm").chmod(0o755)
    (tmp_path / "chart/templates").mkdir(parents=True)
    (tmp_path / "chart/Chart.yaml").write_text("{apiVersion: v2, name: db, version: 1.0.0}")
    shutil.copy(SPOILED, tmp_path / "chart/templates")
    monkeypatch.setenv("PATH", f"{tmp_path}{os.pathsep}{os.environ['PATH']}")

    async def cancel(client: Client) -> None:
        call = asyncio.create_task(client.call_tool("rehearse", {}))
        async with asyncio.timeout(100):
            while not (tmp_path / "pids").exists() or not (pids := (tmp_path / "pids").read_text().split()):
                assert not call.done(), call.result()
                await asyncio.sleep(0.05)
            await client.session.send_ping()
            if ending == "cancelled":
                call.cancel()
            else:
                os.kill(int(status_of(pids[1])[1]), signal.SIGKILL)
            await asyncio.gather(call, return_exceptions=True)
            while any(status_of(pid)[0] != "Z" for pid in pids):
                await asyncio.sleep(0.05)
            if ending == "cancelled":
                await client.session.send_ping()

    with connected(
        "--chart=chart", cwd=tmp_path, program=(sys.executable, "-m", "quorate"), mode="legacy"
    ) as assistant:
        assistant.run(cancel, assistant.client)


def test_a_dump() -> None:
    with connected("--dump", "broken-rollback.tar.xz") as assistant:
        assert "the dump broken-rollback.tar.xz" in assistant.client.instructions
        text = assistant.call("diagnose", target="sts/db", namespace="prod")
        assert text.startswith("A problem was found.") and "statefulset/db" in text
        assert "Warning" in assistant.call("evidence", target="pod/db-2", show="events")


def test_a_cluster_and_the_pages_of_an_answer(tmp_path: Path) -> None:
    settings = {"password": "hunter2", **{f"key-{number:04}": "value" for number in range(700)}}
    with Cluster(nodes=3) as cluster:
        cluster.apply(SPOILED.read_text())
        cluster.apply([{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "db"}, "data": settings}])
        ledger = stateful_set("ledger", 1)
        ledger["metadata"]["namespace"] = "bank"
        cluster.apply([{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "bank"}}, ledger])
        cluster.advance("5m")
        with connected("--kubeconfig", cluster.kubeconfig, "-n", "default", cwd=tmp_path) as assistant:
            assert "statefulset/etcd" in assistant.call("what_if", target="pod/etcd-0", action="delete")
            assert "not queried" in assistant.call("status"), "nothing runs in a pod without --exec"
            assert "bank" not in assistant.call("diagnose", fails=True, target="sts/ledger")
            assert "page 1 first" in assistant.call("evidence", fails=True, target="cm/db", page=2)
            first = assistant.call("evidence", target="cm/db")
            assert "only the namespace default" in assistant.call("diagnose", fails=True, namespace="*")
            cluster.stop()
            second = assistant.call("evidence", target="cm/db", page=2)
    assert "Page 1 of 2" in first and "page=2" in first and "left out" not in second
    assert len(re.findall(r"key-\d+: value", first + second)) == 700
    assert re.search(r"password: .?\*\*\*", first) and "hunter2" not in first + second


@pytest.mark.parametrize("text", ["", "x" * (2 * PAGE_SIZE + 1), "line\n" * PAGE_SIZE], ids=["empty", "long", "lines"])
def test_pages_are_bounded_marked_as_data_and_lose_nothing(text: str) -> None:
    pages: list[str] = []
    with pytest.raises(UsageError, match="the last page is"):
        while True:
            pages.append(page_of(Message("answer", text), len(pages) + 1))
    found = [re.search(r"<(data-\w+)>\n(.*)\n</\1>", page, re.S) for page in pages]
    assert "".join(match[2] for match in found).replace("\n", "") == text.replace("\n", "")
    assert len({match[1] for match in found}) == len(pages) and max(map(len, pages)) < PAGE_SIZE + 300
    assert ["left out" in page for page in pages] == [True] * (len(pages) - 1) + [False]


def test_without_the_sdk_the_error_names_the_extra(monkeypatch: pytest.MonkeyPatch, capsys: Any) -> None:
    monkeypatch.setitem(sys.modules, "mcp", None)
    with pytest.raises(SystemExit, match="2"):
        main(["mcp"])
    assert "quorate[mcp]" in capsys.readouterr().err


def test_ctrl_c_ends_it_while_stdin_is_open() -> None:
    ready = partial(signal.signal, signal.SIGINT, signal.SIG_DFL)
    command, pipe = [sys.executable, "-m", "quorate", "mcp", str(SPOILED)], subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, preexec_fn=ready) as server:
        os.write(server.stdin.fileno(), b'{"jsonrpc": "2.0", "id": 1, "method": "ping"}\n')
        assert b'"id":1' in server.stdout.readline()
        server.send_signal(signal.SIGINT)
        assert server.wait(100) == -signal.SIGINT
