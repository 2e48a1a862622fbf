"""Scenarios in a child process."""

import os
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

import pytest
from msgspec import structs
from tests.rehearse.live_cluster import cluster, node_of, objects_of, result_of, stateful_set

from quorate.rehearse.what_if.process import WhatIfProcess
from quorate.rehearse.what_if.scenario import Scenario, WhatIfError
from quorate.software.entry import adding, catalogue
from quorate.system.processes import ChildError, ChildProcess


def test_the_child_answers_as_this_process_does() -> None:
    world = cluster(stateful_set())
    node = node_of(world, "db-0")
    with closing(WhatIfProcess(lambda: (objects_of(world), world.now), seconds=600)) as process:
        assert process(Scenario("node-fail", node)) == result_of(world, "node-fail", node)
        with pytest.raises(WhatIfError, match="did you mean"):
            process(Scenario("node-fail", "node"))
    with pytest.raises(WhatIfError, match="it was stopped"):
        process(Scenario("node-fail", node))


def test_the_child_has_the_entries_of_the_user() -> None:
    world = cluster(stateful_set())
    scenario = Scenario("node-fail", node_of(world, "db-0"))
    own = structs.replace(catalogue()["etcd"], name="Example DB")
    with adding([own]), closing(WhatIfProcess(lambda: (objects_of(world), world.now), seconds=600)) as process:
        assert "Example DB" in repr(process(scenario))


def test_a_child_is_killed_at_its_time_limit_and_by_close(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    os.mkfifo(tmp_path / "started")
    (tmp_path / "endless.py").write_text(
        "import signal\nif name := input():\n    open(name, 'w').close()\nsignal.pause()"
    )
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))
    child = ChildProcess("endless")
    with pytest.raises(ChildError, match=r"more than 0\.05s"):
        child.run(b"\n", 0.05)
    with ThreadPoolExecutor() as threads, closing(child):
        running = threads.submit(child.run, bytes(tmp_path / "started"), 600)
        (tmp_path / "started").read_text()
        with pytest.raises(ChildError, match="an earlier one is still running"):
            child.run(b"", 0.01)
    with pytest.raises(ChildError, match="it was stopped"):
        running.result()
