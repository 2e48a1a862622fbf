"""One grammar: a table of all commands against input, formats and exit codes, in which each cell is run.

`pytest tests/cli/test_main_grammar.py -rP` prints it.
"""

import json
import re
from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import click
import pytest
import yaml
from tests.programs import program

from quorate.cli.main import SUMMARIES, app, main
from quorate.cli.options import FORMATS
from quorate.sources.cluster.connect import connect
from quorate.testing import Cluster

EXAMPLES = Path(__file__).parents[2] / "examples"
INPUT_FLAGS = ("-n", "-A", "-l", "-f", "-k", "--context", "--kubeconfig", "--dump", "--chart", "--values", "--only")
WITHOUT_WORKLOADS = {
    "alerts rules": "generates a file",
    "alerts routes": "generates a file",
    "alerts dashboards": "generates files",
    "alerts notify": "sends a message",
    "sim": "addresses a simulated cluster",
}
"""The commands that read no workloads, and so have no input."""


def commands(command: Any = app, path: tuple[str, ...] = ()) -> Iterator[tuple[str, Any]]:
    """Yield all that do something by themselves."""
    is_group = isinstance(command, click.Group)
    if path and (not is_group or command.invoke_without_command):
        yield " ".join(path), command
    if is_group:
        context = click.Context(command)
        for name in command.list_commands(context):
            yield from commands(command.get_command(context, name), (*path, name))


COMMANDS = dict(commands())


def options_of(name: str) -> dict[str, click.Parameter]:
    return {spelling: param for param in COMMANDS[name].params for spelling in param.opts if spelling.startswith("-")}


def test_the_first_screen_leaves_room() -> None:
    assert [*SUMMARIES][:5] == ["audit", "rehearse", "status", "diagnose", "watch"] and len(SUMMARIES) <= 12


@pytest.mark.parametrize("name", COMMANDS)
def test_every_command_has_all_input_flags_and_all_formats(name: str) -> None:
    options = options_of(name)
    if not name.startswith(tuple(WITHOUT_WORKLOADS)):
        assert set(INPUT_FLAGS) <= options.keys()
    if name not in ("mcp", "watch"):  # servers
        assert options["-o"].type.words == FORMATS  # type: ignore[attr-defined]


def test_an_option_has_one_kind_of_value() -> None:
    """Two meanings mostly differ in that. The parameters of faults are not compared."""
    kinds = defaultdict(lambda: defaultdict(list))
    for name, command in COMMANDS.items():
        for spelling, param in options_of(name).items() if not name.startswith("sim fault inject") else ():
            value = "" if param.is_flag else param.make_metavar(click.Context(command)).removesuffix(",...")
            kinds[spelling][value].append(name)
    assert {spelling: dict(found) for spelling, found in kinds.items() if len(found) > 1} == {}


@dataclass(frozen=True)
class Row:
    """`words` start a quick run, which ends with 0 with `fine`, and with 1 with `problem`; "" if it only generates a file.

    `name` is an object of the kind that it reports on.
    """

    words: str
    problem: str
    name: str = "sts/etcd"
    fine: str = "-n shop"

    @property
    def needs_name(self) -> bool:
        return self.words.startswith(("rollout", "resize", "claims restore-test", "alerts silence"))


ROWS = {
    "audit": Row("audit --check budget-missing", "-n bare"),
    "rehearse": Row("rehearse --drill node-drain --no-fixes", "-n bare"),
    "diagnose": Row("diagnose -v", "-n broken"),
    "status": Row("status", "-n broken"),
    "rollout": Row("rollout --image etcd:v3.6.5 --dry-run", "sts/etcd -n broken"),
    "resize": Row("resize --storage 50Gi --dry-run", "sts/etcd -n broken"),
    "claims": Row("claims --all", "claims delete pvc/data-etcd-0 -n shop --dry-run", "pvc/data-etcd-0"),
    "alerts slos": Row("alerts slos", ""),
    "alerts indicators": Row("alerts indicators", "-n broken", fine="-n plain"),
    "alerts test": Row("alerts test --drill node-crash --alertname QuorateQuorumLost", "-n shop --strict"),
}
INPUTS = {
    "PATH": "{file}",
    "-f": "-f {file}",
    "-n": "-n=shop",
    "-A": "-A -l team=shop",
    "--context": "--context shop",
    "--dump": "--dump {dump}",
    "KIND/NAME": "{name} -n shop",
    "KIND NAME": "{kind} --namespace=shop",
}
PARSERS: dict[str, Callable[[str], Any]] = {
    "text": lambda out: out.strip(),
    "json": lambda out: json.loads(out)["apiVersion"] == "quorate.dev/v1",
    "yaml": lambda out: yaml.safe_load(out)["apiVersion"] == "quorate.dev/v1",
    "markdown": lambda out: re.search(r"^(#|\| )", out, re.M),
    "html": lambda out: out.lower().startswith("<!doctype html"),
    "sarif": lambda out: json.loads(out)["version"] == "2.1.0",
    "junit": lambda out: ElementTree.fromstring(out).tag == "testsuites",
}


@pytest.fixture(scope="module")
def places(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, Path]]:
    """etcd in four namespaces: sound, without a PDB, without PVCs, crashing. The first is a file and a dump, too."""
    folder = tmp_path_factory.mktemp("grammar")
    with Cluster() as cluster:
        for namespace in ("shop", "bare", "plain", "broken"):
            objects = [*yaml.safe_load_all((EXAMPLES / "etcd.yaml").read_text())]
            objects = [obj for obj in objects if namespace != "bare" or obj["kind"] != "PodDisruptionBudget"]
            for obj in objects:
                obj["metadata"] |= {"namespace": namespace, "labels": {"team": namespace}}
                if obj["kind"] == "StatefulSet":
                    obj["spec"]["volumeClaimTemplates"][0]["metadata"]["labels"] = {"team": namespace}
                    if namespace == "plain":
                        del obj["spec"]["volumeClaimTemplates"]
                        del obj["spec"]["template"]["spec"]["containers"][0]["volumeMounts"]
                    if namespace == "broken":
                        obj["spec"]["template"]["metadata"]["annotations"] = {
                            "sim.quorate.dev/fault": "CrashLoopBackOff"
                        }
            (folder / f"{namespace}.yaml").write_text(yaml.safe_dump_all(objects))
            cluster.apply([{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}}, *objects])
        cluster.advance("30m")
        (folder / "dump").mkdir()
        for resource in DUMPED:
            listed = connect(cluster.kubeconfig).list(resource)
            items = [obj for obj in listed if obj["metadata"].get("namespace", "shop") == "shop"]
            (folder / "dump" / f"{resource}.json").write_text(json.dumps({"kind": "List", "items": items}))
        config = yaml.safe_load(cluster.kubeconfig.read_text())
        config["contexts"].append(
            {"name": "shop", "context": {**config["contexts"][0]["context"], "namespace": "shop"}}
        )
        (folder / "kubeconfig").write_text(yaml.safe_dump(config))
        yield {"file": folder / "shop.yaml", "dump": folder / "dump", "kubeconfig": folder / "kubeconfig"}


DUMPED = (
    *("statefulsets.apps", "controllerrevisions.apps", "pods", "services", "poddisruptionbudgets.policy", "nodes"),
    *("persistentvolumeclaims", "persistentvolumes", "storageclasses.storage.k8s.io", "events"),
)


@pytest.mark.parametrize("name", ROWS)
def test_the_table_has_no_gaps(
    name: str, places: dict[str, Path], capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    if name == "alerts test" and program("promtool") is None:
        pytest.skip("needs promtool")
    monkeypatch.setenv("KUBECONFIG", str(places["kubeconfig"]))
    row, cells = ROWS[name], {}

    def run(words: str, format: str = "json") -> tuple[int, str, str]:
        words = words.format(**places, name=row.name, kind=row.name.replace("/", " "))
        start = [] if words.startswith(name) else row.words.split()
        is_named = any(word in words for word in ("sts", "-l "))
        with pytest.raises(SystemExit) as end:
            main([*start, *words.split(), *[row.name] * (row.needs_name and not is_named), f"-o={format}"])
        return (int(end.value.code or 0), *capsys.readouterr())

    for column, words in INPUTS.items():
        code, out, err = run(words)
        is_right = json.loads(out)["exitCode"] == code and json.loads(out)["kind"] != "Error" and "shop" in out
        cells[column] = "" if is_right and '"broken"' not in out else f"{code} {err} {out[:300]}"
    expected = run("-n shop")[0]
    for format, parses in PARSERS.items():
        code, out, err = run("-n shop", format)
        cells[format] = "" if code == expected and parses(out) else f"{code} {err} {out[:300]}"
    codes = {0: row.fine, 1: row.problem, 2: f"{row.name}-missing -n shop"}
    for wanted, words in ((code, words) for code, words in codes.items() if words):
        code, out, err = run(words)
        cells[f"exit {wanted}"] = "" if code == wanted == json.loads(out)["exitCode"] else f"{code} {err} {out[:300]}"
    print(f"{name:18}", *(f"{column} {'GAP' if gap else 'ok'} |" for column, gap in cells.items()))
    assert {column: gap for column, gap in cells.items() if gap} == {}
