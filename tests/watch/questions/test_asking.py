"""Questions in a child process."""

import os
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

import pytest
from msgspec import structs
from tests.watch.live_cluster import answer_to, cluster, node_of, objects_of, stateful_set

from quorate.software.entry import adding, catalogue
from quorate.system.processes import ChildError, ChildProcess
from quorate.watch.questions.asking import WhatIf
from quorate.watch.questions.question import Question, QuestionError


def test_the_child_answers_as_this_process_does() -> None:
    world = cluster(stateful_set())
    node = node_of(world, "db-0")
    with closing(WhatIf(lambda: (objects_of(world), world.now), seconds=600)) as what_if:
        assert what_if(Question("node-dies", node)) == answer_to(world, "node-dies", node)
        with pytest.raises(QuestionError, match="did you mean"):
            what_if(Question("node-dies", "node"))
    with pytest.raises(QuestionError, match="it was stopped"):
        what_if(Question("node-dies", node))


def test_the_child_has_the_entries_of_the_user() -> None:
    world = cluster(stateful_set())
    question = Question("node-dies", node_of(world, "db-0"))
    own = structs.replace(catalogue()["etcd"], name="Example DB")
    with adding([own]), closing(WhatIf(lambda: (objects_of(world), world.now), seconds=600)) as what_if:
        assert "Example DB" in repr(what_if(question))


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
