"""quorate sim fault, against a world that another process serves."""

import json
import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
import yaml

from quorate.cli.main import main

QUORATE = (sys.executable, "-m", "quorate.cli.main")


@dataclass
class Done:
    returncode: int
    stdout: str
    stderr: str


Run = Callable[..., Done]


@pytest.fixture(scope="module")
def served(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """The kubeconfig of a world in another process."""
    folder = tmp_path_factory.mktemp("up")
    config = folder / "config"
    served = subprocess.Popen(
        [*QUORATE, "up", "--kubeconfig", str(config)], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True
    )
    assert served.stdout is not None
    assert served.stdout.readline().startswith("Serving Kubernetes")

    yield config
    served.terminate()
    served.wait(300)
    served.stdout.close()


@pytest.fixture
def quorate(served: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Run:
    """Run a command in this process."""
    monkeypatch.setenv("PATH", "")

    def run(*words: str, kubeconfig: Path = served) -> Done:
        monkeypatch.setenv("KUBECONFIG", str(kubeconfig))
        with pytest.raises(SystemExit) as end:
            main(list(words))
        code = end.value.code
        return Done(code if isinstance(code, int) else int(code is not None), *capsys.readouterr())

    return run


def test_inject_list_show_and_clear(quorate: Run) -> None:
    made = quorate("sim", "fault", "inject", "node-down", "node/node-0", "--for", "10m")
    assert made.returncode == 0, made.stderr
    id = made.stdout.split()[0]
    assert made.stdout.startswith(f"{id} injected; until 20")
    listed = quorate("sim", "fault", "list").stdout.splitlines()
    assert listed[0].split() == ["ID", "ARGUMENTS", "SINCE", "UNTIL"]
    assert listed[1].split()[:2] == [id, "node=node-0"]
    assert "A node loses power" in quorate("sim", "fault", "show", id).stdout
    assert json.loads(quorate("sim", "fault", "show", id, "-o", "json").stdout)["items"][0]["arguments"] == {
        "node": "node-0",
        "zone": "",
    }
    assert yaml.safe_load(quorate("sim", "fault", "list", "-o", "yaml").stdout)["items"][0]["id"] == id
    assert quorate("sim", "fault", "clear", id).stdout == f"{id} cleared\n"
    assert quorate("sim", "fault", "list").stdout == "No active faults.\n"


def test_a_fault_ends_after_its_duration(quorate: Run) -> None:
    quorate("sim", "fault", "inject", "controller-stopped", "statefulset", "--for", "5m")
    assert "controller-stopped" in quorate("sim", "fault", "list").stdout
    advanced = quorate("clock", "advance", "6m")
    assert advanced.stdout.count("\n") == 1 and advanced.stderr == "", "scripts read the time"
    assert quorate("sim", "fault", "list").stdout == "No active faults.\n"


@pytest.mark.skipif(not hasattr(os, "openpty"), reason="needs a terminal")
def test_a_terminal_shows_why_ages_are_invalid(served: Path) -> None:
    ours, theirs = os.openpty()
    for words in (("show",), ("advance", "10m")):
        environment = {**os.environ, "KUBECONFIG": str(served)}
        subprocess.run([*QUORATE, "clock", *words], stdout=subprocess.PIPE, stderr=theirs, env=environment, timeout=300)
    assert os.read(ours, 999).startswith(b"Note: the simulated clock is ahead of yours")
    os.close(ours)
    os.close(theirs)


def test_results_are_data_too(quorate: Run, tmp_path: Path) -> None:
    def data(*words: str) -> Any:
        return json.loads(quorate("sim", *words, "-o", "json").stdout)

    (injected,) = data("fault", "inject", "node-down", "zone/zone-b")["items"]
    assert injected["arguments"] == {"node": "", "zone": "zone-b"}
    assert data("fault", "clear", injected["id"])["items"] == [injected]
    assert "node-down" in [known["name"] for known in data("fault", "list", "--known")["items"]]
    assert data("clock", "show")["now"] < data("clock", "advance", "1m")["now"]
    assert data("snapshot", "save", str(tmp_path / "saved"))["objects"] > 0


def test_all_are_cleared(quorate: Run) -> None:
    quorate("sim", "fault", "inject", "controller-slow", "statefulset", "--by", "1m")
    quorate("sim", "fault", "inject", "informer-lag")
    assert all(line.endswith("  cleared") for line in quorate("sim", "fault", "list").stdout.splitlines()[1:])
    assert len(json.loads(quorate("sim", "fault", "clear", "--all", "-o", "json").stdout)["items"]) == 2


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (("inject", "node-down", "pod/db-0"), "node-down takes node/NAME or zone/NAME, not pod/db-0"),
        (
            ("inject", "spec-fought", "deploy/web", "-n", "shop"),
            'no deployment is named "web": there is none in namespace shop',
        ),
        (("inject", "volume-lost", "pvc/data"), 'no PVC is named "data"'),
        (("inject", "nodedown"), "did you mean node-down"),
        (("inject", "node-down", "node-9"), 'no node is named "node-9"'),
        (("inject", "node-down", "--for", "long"), "not a duration"),
        (("inject", "controller-slow", "statefulset", "--by", "5"), "--by: not a duration"),
        (("clear", "node-down-99"), "no active fault"),
        (("clear",), "--all"),
        (("clear", "node-down-1", "--all"), "--all"),
        (("show", "nothing"), "no active fault"),
        (("list", "-o", "xml"), "(text, json, yaml, "),
        (("inject", "controller-stopped"), "Missing argument"),
        (("inject", "node-down", "--color", "red"), "No such option"),
    ],
)
def test_invalid_input_is_one_line_and_code_2(quorate: Run, words: tuple[str, ...], message: str) -> None:
    done = quorate("sim", "fault", *words)
    assert done.returncode == 2
    assert message in done.stderr
    assert "Traceback" not in done.stderr
    assert done.stdout == ""


def test_a_missing_kubeconfig_is_not_replaced_by_that_of_another_world(quorate: Run, tmp_path: Path) -> None:
    done = quorate("sim", "fault", "list", kubeconfig=tmp_path / "none")
    assert done.returncode == 2
    assert f"cluster of {tmp_path / 'none'} is not running" in done.stderr


def test_the_catalogue_needs_no_running_world(quorate: Run, tmp_path: Path) -> None:
    nowhere = tmp_path / "none"
    assert "lease-lost" in quorate("sim", "fault", "list", "--known", kubeconfig=nowhere).stdout
    assert "COMPONENT" in quorate("sim", "fault", "show", "lease-lost", kubeconfig=nowhere).stdout
    output = quorate("sim", "fault", "inject", "pod-crashing", "--help", kubeconfig=nowhere).stdout
    assert "--exit-code" in output and "quorate sim fault inject pod-crashing pod/db-0" in output


@pytest.mark.parametrize(
    ("words", "found"),
    [
        ("quorate sim fault inject lease", ["lease-lost"]),
        ("quorate sim fault inject controller-stopped state", ["statefulset-controller"]),
        ("quorate sim fault show volume", ["volume-lost"]),
    ],
)
def test_the_shell_completes_names(words: str, found: list[str]) -> None:
    environment = {
        "_QUORATE_COMPLETE": "bash_complete",
        "COMP_WORDS": words,
        "COMP_CWORD": str(len(words.split()) - 1),
        "PATH": "",
    }
    code = "import sys; sys.argv[0] = 'quorate'; from quorate.cli.main import main; main()"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, env=environment, timeout=300)
    assert done.stdout.split() == [f"plain,{word}" for word in found]
