"""--only and --changed."""

from pathlib import Path

import pytest
from tests.sources.repository.folders import budget, needs, read, replicas, stateful_set, write

from quorate.cli.main import main
from quorate.errors import UsageError
from quorate.model.manifests import RenderOptions
from quorate.sources.repository.reader import read_changed

BOTH = {"dev": {"db": 1}, "prod": {"db": 3}}


@pytest.fixture(autouse=True)
def files(repository: Path) -> None:
    write(
        {"dev/db.yaml": stateful_set(), "prod/db.yaml": stateful_set("db", 3), "prod/queues/a.yaml": stateful_set("mq")}
    )
    write({"budgets/db.yaml": budget(), "more-budgets/mq.yaml": budget("mq")})


@pytest.mark.parametrize(
    ("pattern", "expected"),
    [
        ("prod", {"prod": {"db": 3, "mq": 1}}),
        ("db", BOTH),
        ("StatefulSet/d?", BOTH),
        ("statefulset/db", BOTH),
        ("./prod/queues/", {"prod": {"mq": 1}}),
        ("prod/*.yaml", {"prod": {"db": 3, "mq": 1}}),
        ("dev/db.yaml", {"dev": {"db": 1}}),
    ],
)
def test_a_pattern_is_a_name_a_path_or_an_environment(pattern: str, expected: object) -> None:
    assert replicas(read(only=(pattern,))) == expected


def test_a_workload_comes_with_its_own_budget_only() -> None:
    (given,) = read(only=("queues",))
    assert [m.source for m in given.manifests] == ["more-budgets/mq.yaml:1", "prod/queues/a.yaml:1"]


def test_a_pattern_without_a_match_is_an_error_that_lists_what_there_is() -> None:
    with pytest.raises(
        UsageError, match=r"--only queue matches no .*environments: dev, prod; closest applications: prod/queues"
    ):
        read(only=("db", "queue"))


def test_a_changed_budget_brings_the_workloads_that_it_selects() -> None:
    assert replicas(read_changed(["budgets/db.yaml"], "", RenderOptions(), print)) == BOTH


def test_what_is_not_selected_is_not_rendered(monkeypatch: pytest.MonkeyPatch) -> None:
    write({"cache/kustomization.yaml": "resources: [a.yaml]", "cache/a.yaml": stateful_set("cache")})
    progress: list[str] = []
    read_changed(["dev/db.yaml"], "", RenderOptions(), progress.append)
    assert any(text.endswith(": dev") for text in progress) and not any(text.endswith(": cache") for text in progress)


@needs("helm")
def test_a_workload_is_found_by_a_name_that_only_its_chart_knows() -> None:
    write({"a/Chart.yaml": "apiVersion: v2\nname: a\nversion: 1.0.0", "a/templates/a.yaml": stateful_set('x{{ "y" }}')})
    assert replicas(read(only=("xy",))) == {"default": {"xy": 1}}


@needs("kustomize")
def test_an_environment_keeps_its_name_if_it_is_the_only_one_that_is_rendered() -> None:
    write({"cache/base/kustomization.yaml": "resources: [a.yaml]", "cache/base/a.yaml": stateful_set("cache")})
    write({f"cache/{name}/kustomization.yaml": "resources: [../base]" for name in ("blue", "green")})
    found = read_changed(["cache/blue/kustomization.yaml"], "", RenderOptions(), print)
    assert replicas(found) == {"blue": {"cache": 1}}


@pytest.mark.parametrize(("command", "option"), [("audit --checklist production", "--only"), ("alerts test", "--only")])
def test_a_command_for_one_environment_says_how_to_select_it(
    command: str, option: str, capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(SystemExit, match="2"):
        main([*command.split(), "."])
    assert (
        capsys.readouterr().err == f"quorate: this command reads one environment: select it with {option} (dev, prod)\n"
    )
