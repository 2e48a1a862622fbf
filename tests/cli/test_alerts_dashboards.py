"""quorate alerts dashboards: files, ConfigMaps, the user's queries, and what it refuses."""

import json
import stat
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml
from click.testing import CliRunner
from tests.programs import program

from quorate.cli.main import app
from quorate.errors import QuorateError
from quorate.inputs.apply import apply
from quorate.monitoring.dashboards import NAMES, SCHEMAS, dashboard
from quorate.testing.cluster import in_memory_world

ANNOTATION_LIMIT = 256 * 1024
needs_promtool = pytest.mark.skipif(program("promtool") is None, reason="no promtool")


@pytest.fixture(autouse=True)
def _in_a_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def run(*words: str) -> str:
    return CliRunner().invoke(app, ["alerts", "dashboards", *words], catch_exceptions=False).stdout


def test_a_folder_gets_the_dashboards_and_their_provider(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for module in {"grafana_foundation_sdk", *(name for name in sys.modules if name.startswith("grafana_"))}:
        monkeypatch.setitem(sys.modules, module, None)
    run("a/b")
    folder = tmp_path / "a" / "b"
    assert [json.loads((folder / f"quorate-{name}.json").read_text()) for name in NAMES] == list(map(dashboard, NAMES))
    (provider,) = yaml.safe_load((folder / "quorate.yaml").read_text())["providers"]
    assert (provider["type"], provider["options"]) == ("file", {"path": str(folder.resolve())})
    (tmp_path / "usual").touch()
    assert len({stat.S_IMODE(file.stat().st_mode) for file in (*folder.iterdir(), tmp_path / "usual")}) == 1
    run("a/b", "--mounted-at", "/srv/$x")
    assert "path: /srv/$$x\n" in (folder / "quorate.yaml").read_text()


@pytest.mark.parametrize("schema", SCHEMAS)
def test_config_maps_can_be_applied(schema: str) -> None:
    maps = list(yaml.safe_load_all(run("--format", "configmap", "-n", "default", "--grafana-schema", schema)))
    for name, sent, stored in zip(NAMES, maps, apply(in_memory_world(nodes=1), maps), strict=True):
        assert stored["metadata"]["labels"] == {"grafana_dashboard": "1"}
        assert json.loads(stored["data"][f"quorate-{name}.json"]) == dashboard(name, schema)
        assert len(json.dumps(sent)) < ANNOTATION_LIMIT / 2


def test_config_maps_as_files_and_with_another_label(tmp_path: Path) -> None:
    run("maps", "--format", "configmap", "--label", "board=true")
    metas = [yaml.safe_load(file.read_text())["metadata"] for file in sorted((tmp_path / "maps").iterdir())]
    assert metas == [{"name": f"quorate-dashboard-{name}", "labels": {"board": "true"}} for name in sorted(NAMES)]


def _exprs(value: Any) -> set[str]:
    if isinstance(value, dict):
        return {value["expr"]} if "expr" in value else _exprs(list(value.values()))
    return {expr for item in value for expr in _exprs(item)} if isinstance(value, list) else set()


@pytest.mark.parametrize("schema", SCHEMAS)
def test_queries_of_the_user_replace_two(schema: str) -> None:
    own = 'max by (topic) (rate(lag{namespace="$namespace"}[$__rate_interval]))'
    text = run("on-call", "--grafana-schema", schema, "--lag-query", own, "--leader-query", "patroni_primary")
    before, after = _exprs(dashboard("on-call", schema)), _exprs(json.loads(text))
    (leader,) = after - before - {own}
    assert own in after and "patroni_primary" in leader and "$namespace" in leader and len(before - after) == 2
    assert "--lag-query" not in text and "--leader-query" not in text


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ([], "name a folder"),
        (["oncall"], "Write on-call, or ./oncall"),
        (["out", "--format", "yaml"], "no such format"),
        (["out", "--grafana-schema", "v3"], "no such schema"),
        (["out", "-n", "prod"], "need --format configmap"),
        (["debug", "--mounted-at", "/x"], "needs a folder"),
        (["--format", "configmap", "--label", "a"], "KEY=VALUE"),
        (["out", "--lag-query", 'lag{namespace=""}'], "single quotes"),
        (["out", "--leader-query", " "], "is empty"),
        (["file"], "cannot write to file: it is a file"),
        pytest.param(
            ["out", "--lag-query", "max(lag"], "invalid PromQL: unclosed left parenthesis", marks=needs_promtool
        ),
        pytest.param(
            ["out", "--lag-query", "lag[5m]"], "expected type instant vector, got range", marks=needs_promtool
        ),
    ],
)
def test_unusable_input_writes_nothing(words: list[str], message: str, tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    with pytest.raises(QuorateError, match=message):
        run(*words)
    assert [file.name for file in tmp_path.iterdir()] == ["file"]
