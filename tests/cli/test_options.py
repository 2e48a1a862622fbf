"""--software-dir through the command line: every command that judges sees the entries of a user."""

import json
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from tests.diagnose import small_cluster
from tests.rehearse.live_cluster import budget, stateful_set

from quorate.cli.main import main
from quorate.testing import Cluster

Run = Callable[..., tuple[object, str]]
ENTRY = """\
name: Example DB
leadership: elected
recognise:
- images: [exampledb]
health:
  waiting: {title: Example DB is locked, why: it starts locked, advice: Unlock it, check: [exampledb, status]}
"""
OBJECTS = [stateful_set(replicas=4, image="example.org/exampledb:1"), budget("db", maxUnavailable=1)]


@pytest.fixture
def run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Run:
    """Return the exit code and all output of a command, in a folder with db.json and own/example.yaml."""
    monkeypatch.chdir(tmp_path)
    Path("db.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": OBJECTS}))
    Path("own").mkdir()
    Path("own/example.yaml").write_text(ENTRY)

    def run(command: str) -> tuple[object, str]:
        with pytest.raises(SystemExit) as ended:
            main(command.split())
        return ended.value.code, "".join(capsys.readouterr())

    return run


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    with Cluster() as cluster:
        cluster.apply(*OBJECTS)
        yield cluster


@pytest.mark.parametrize(
    "command",
    ["audit db.json --check members-even", "status db.json", "rehearse db.json --drill pod-delete --no-fixes"],
)
def test_manifests_are_judged_by_a_user_s_entry(run: Run, command: str) -> None:
    assert "Example DB" in run(f"{command} --software-dir own")[1]
    assert "Example DB" not in run(command)[1]


def test_a_cluster_is_shown_by_a_user_s_entry(run: Run, cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("QUORATE_SOFTWARE_DIR", "own")
    assert "Example DB" in run(f"status -o json --kubeconfig {cluster.kubeconfig}")[1]


def test_a_dump_is_diagnosed_by_a_user_s_entry(run: Run) -> None:
    cluster = small_cluster.Cluster()
    probe = {"exec": {"command": ["is-ready"]}}
    (pod,) = cluster.members("db", small_cluster.runs("example.org/exampledb:1", readinessProbe=probe), there=1)
    cluster.fail(pod)
    Path("dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": cluster.objects}))
    command = f"diagnose db --dump dump.json --now {small_cluster.NOW}"
    assert "-- exampledb status" in run(f"{command} --software-dir own")[1]
    assert "Example DB" not in run(command)[1]


def test_workers_have_the_entries(run: Run) -> None:
    code, output = run("rehearse db.json --software example --drill pod-delete --seeds 2 --jobs 2 --software-dir own")
    assert code == 0, output


def test_an_entry_replaces_the_built_in_one(run: Run) -> None:
    Path("own/unknown.yaml").write_text("name: Something Else\nleadership: separate")
    Path("own/example.yaml").unlink()
    assert "Something Else" in run("rehearse db.json --drill pod-delete --no-fixes --software-dir own")[1]


@pytest.mark.parametrize(
    "command",
    [
        *("audit", "rehearse", "diagnose", "claims", "rollout db"),
        *(
            "resize db --storage 2Gi",
            "claims restore-test db",
            "watch",
            "alerts test",
            "alerts slos",
            "rehearse node/a --what-if fail",
        ),
    ],
)
def test_a_mistake_ends_every_command_before_it_reads_anything(run: Run, command: str) -> None:
    Path("own/example.yaml").write_text(ENTRY.replace("health:", "- text: '[a'\nhealth:"))
    code, output = run(f"{command} --software-dir own")
    assert code == 2
    assert output.startswith("quorate: own/example.yaml:5: recognise[1].text: is not a regular expression")
