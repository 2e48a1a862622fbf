"""quorate audit as people run it: exit codes, one clear line for bad input, its files, and the pre-commit hook."""

import json
import shlex
import shutil
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml
from tests.audit.results import CHECK, budget, stateful_set

from quorate.audit import engine
from quorate.cli.main import main
from quorate.kube import Obj
from quorate.model.finding import Simulated

Audit = Callable[[str], tuple[object, str, str]]
ROOT = Path(__file__).parents[2]
TEMPLATE = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: {{ .Release.Name }}\n"


def write(file: str, *content: Obj | str) -> None:
    Path(file).parent.mkdir(parents=True, exist_ok=True)
    Path(file).write_text("---\n".join(c if isinstance(c, str) else yaml.safe_dump(c) for c in content))


@pytest.fixture
def audit(tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> Audit:
    """audit(arguments) -> (exit code, stdout, stderr), in a repository with k8s/db.yaml. The tests of the checks simulate."""
    monkeypatch.chdir(tmp_path)
    for name in ("COLUMNS", "FORCE_COLOR"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr(engine, "simulate_all", lambda found, *_: {s.finding.key: Simulated("harm") for s in found})
    Path(".git").mkdir()
    write("k8s/db.yaml", stateful_set())

    def call(arguments: str) -> tuple[object, str, str]:
        with pytest.raises(SystemExit) as end:
            main(["audit", "--check", CHECK, *shlex.split(arguments)])
        return end.value.code, *capsys.readouterr()

    return call


def test_exit_codes_and_reports(audit: Audit) -> None:
    code, out, _ = audit("k8s --report a.html --report a.xml --report a.md --fail-on W")
    assert code == 1 and "\x1b" not in out and out.endswith("1 error in 1 stateful workload.\n")
    assert all(CHECK in Path(f"a.{suffix}").read_text() for suffix in ("html", "xml", "md"))
    code, out, _ = audit("k8s --fail-on never -o yaml")
    assert code == 0 and yaml.safe_load(out)["findings"][0]["place"] == "k8s/db.yaml:1"


@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        ("k8s --skip budget-mising", "did you mean budget-missing"),
        (f"k8s --skip {CHECK}", "no check to run"),
        ("k8s -o pdf", "no such output format"),
        ("k8s --fail-on fail", "choose error"),
        ("k8s --list --fix", "--list and --fix cannot be used together"),
        ("k8s --checklist incident", "--checklist and --check cannot"),
        ("k8s --baseline a --write-baseline b", "cannot be used together"),
        ("k8s --kubernetes-version new", "like 1.36"),
        ("--changed", "changed files"),
        ("k8s --report k8s/db.yaml", "must end in"),
        ("k8s --config none.yaml", "No such file"),
        ("k8s --baseline none.json", "--write-baseline none.json"),
        ("k8s --write-baseline k8s/db.yaml", "not overwritten"),
        ("k8s --write-baseline none/known.json", "cannot write the baseline"),
        ("k8s sts/bd", "no stateful workload statefulset/bd (found: statefulset/db)"),
        ("k8s -l app=web", "matches -l app=web"),
        ("k8s --set a=1", "need --chart"),
    ],
)
def test_a_wrong_command_line_is_one_line(audit: Audit, arguments: str, error: str) -> None:
    code, out, err = audit(arguments)
    assert (code, out, err.count("\n")) == (2, "", 1) and error in err


@pytest.mark.parametrize("text", ["kind: [", TEMPLATE, "kind: StatefulSet\nspec: {}", "apiVersion: apps/v1\nspec: {}"])
def test_a_broken_file_in_a_folder_is_no_pass(audit: Audit, text: str) -> None:
    write("k8s/budget.yaml", budget())
    write("k8s/values.yaml", "kind: StatefulSet\nreplicas: 3")
    assert audit("k8s")[0] == 0
    write("k8s/other.yaml", text)
    code, out, _ = audit("k8s")
    assert code == 2 and "k8s/other.yaml:" in out and "rehearse" not in out


def test_input_without_objects_is_no_pass(audit: Audit) -> None:
    write("empty.yaml", "")
    assert audit("empty.yaml") == (2, "", "quorate: no Kubernetes object in empty.yaml\n")


def test_the_checks_are_listed_and_explained(audit: Audit) -> None:
    assert CHECK in audit("--list")[1] and "node-drain" in audit(f"--explain {CHECK}")[1]


@pytest.mark.parametrize("output", ["json", "yaml", "markdown", "html", "sarif", "junit"])
def test_the_checks_are_explained_in_every_format(audit: Audit, output: str) -> None:
    for arguments in ("--list", f"--explain {CHECK}"):
        code, out, _ = audit(f"{arguments} -o {output}")
        assert code == 0 and (output in ("sarif", "junit") or "No PodDisruptionBudget" in out)


def test_the_configuration_is_found_up_to_the_root_of_the_repository(
    audit: Audit, monkeypatch: pytest.MonkeyPatch
) -> None:
    write(".quorate.yaml", {"audit": {"ignore": [{"name": "db", "reason": "a cache"}]}})
    monkeypatch.chdir("k8s")
    code, out, _ = audit(". -v")
    assert code == 0 and "ignored: a cache (../.quorate.yaml:3)" in out
    Path(".git").mkdir()
    assert audit(".")[0] == 1


def test_a_baseline_survives_a_move(audit: Audit) -> None:
    assert audit("k8s --write-baseline known.json")[0] == 0
    Path("k8s/db.yaml").unlink()
    write("k8s/all.yaml", stateful_set("new"), stateful_set())
    code, out, _ = audit("k8s --baseline known.json -o json")
    assert code == 1 and [f["object"]["name"] for f in json.loads(out)["findings"]] == ["new"]


def test_the_hook_finds_a_budget_elsewhere_and_reports_only_near_the_change(audit: Audit) -> None:
    (hook,) = yaml.safe_load((ROOT / ".pre-commit-hooks.yaml").read_text())
    changed = hook["entry"].removeprefix("quorate audit ")
    write("other/logs.yaml", stateful_set("logs"))
    write("other/template.yaml", TEMPLATE)
    write("ci.yaml", "jobs: {{ not yaml")
    assert audit(f"{changed} k8s/db.yaml")[0] == 1
    write("budgets/db.yaml", budget())
    assert audit(f"{changed} k8s/db.yaml ci.yaml")[0] == 0
    assert audit(f"{changed} ci.yaml")[0] == 0
    code, out, _ = audit(f"{changed} k8s/db.yaml other/template.yaml")
    assert code == 2 and "Not judged" in out


def test_the_hook_keeps_environments_apart(audit: Audit) -> None:
    write("k8s/budget.yaml", budget())
    write("dev/db.yaml", stateful_set())
    code, out, _ = audit("--changed dev/db.yaml k8s/db.yaml -o json")
    assert code == 1 and [f["place"] for f in json.loads(out)["findings"]] == ["dev/db.yaml:1"]


def test_a_changed_file_leads_to_its_overlays_and_its_chart(audit: Audit, monkeypatch: pytest.MonkeyPatch) -> None:
    write("k8s/kustomization.yaml", {"resources": ["db.yaml"]})
    for overlay in ("dev", "prod"):
        write(f"{overlay}/kustomization.yaml", {"resources": ["../k8s"]})
    for file in ("db/Chart.yaml", "db/values-prod.yaml", "other/Chart.yaml", "db/values-dev.yaml"):
        write(file, "name: db")
    write("db/templates/set.yaml", TEMPLATE)
    monkeypatch.setenv("PATH", "")  # the errors tell what would have been built

    def built(files: str) -> list[str]:
        return sorted(item["name"] for item in json.loads(audit(f"--changed {files} -o json")[1])["notJudged"])

    assert built("k8s/db.yaml db/values-prod.yaml") == ["db/values-prod.yaml", "dev", "prod"]
    assert built("db/templates/set.yaml") == ["db/values-dev.yaml", "db/values-prod.yaml"]


def test_a_report_replaces_no_manifest(audit: Audit) -> None:
    write("k8s/budget.json", json.dumps(budget()))
    assert audit("k8s --report k8s/budget.json")[0] == 2 and json.loads(Path("k8s/budget.json").read_text()) == budget()
    assert [audit("k8s --report a.json")[0] for _ in range(2)] == [0, 0]


def test_what_would_pass_whatever_it_holds(audit: Audit) -> None:
    assert "no check is left" in audit(f"k8s --skip {CHECK} --check volume-full")[2]
    assert "not a valid namespace name" in audit("k8s -n Prod")[2]


@pytest.mark.parametrize("output", ["table", "json", "yaml", "sarif", "junit", "markdown", "html"])
def test_a_file_name_that_is_not_utf8(audit: Audit, output: str) -> None:
    try:
        Path("k8s/db.yaml").rename("k8s/d\udcff.yaml")
    except OSError:
        pytest.skip("this file system takes only UTF-8")
    code, out, _ = audit(f"k8s -o {output}")
    assert code == 1 and ("k8s/d%FF.yaml" if output == "sarif" else "k8s/d\ufffd.yaml") in out


def test_a_name_starts_no_line(audit: Audit) -> None:
    written = stateful_set()
    write("k8s/db.yaml", written | {"metadata": written["metadata"] | {"name": "db\n::error::x"}})
    _, out, _ = audit("k8s --check schema")
    assert "::error::x" in out and "\n::error" not in out


def test_what_a_folder_holds_beside_manifests_is_named(audit: Audit) -> None:
    write("k8s/a-values.yaml", "replicas: 3")
    write("k8s/budget.YAML", budget())
    write("k8s/t.yaml", "apiVersion: template.openshift.io/v1\nkind: Template\nmetadata: {name: t}\nobjects: []")
    code, out, _ = audit("k8s")
    assert code == 1 and "k8s/budget.YAML" in out and "template/t at k8s/t.yaml:1" in out


def test_ignore_rules_and_baselines_tell_environments_apart(audit: Audit) -> None:
    def failing(arguments: str = "") -> list[list[str]]:
        return [f["environments"] for f in json.loads(audit(f". -o json {arguments}")[1])["findings"]]

    write("k8s/kustomization.yaml", {"resources": ["db.yaml"]})
    for name in ("prod", "test"):
        write(f"{name}/kustomization.yaml", {"resources": ["../k8s"]})
    if not (shutil.which("kustomize") or shutil.which("kubectl")):
        pytest.skip("needs kustomize or kubectl")
    assert failing() == [["prod", "test"]]
    assert audit(". --only test --write-baseline known.json")[0] == 0 and failing("--baseline known.json") == [["prod"]]
    assert audit(". --only prod --write-baseline known.json")[0] == 0 and failing("--baseline known.json") == []
    write(".quorate.yaml", {"audit": {"ignore": [{"environment": "pr*", "reason": "not live yet"}]}})
    assert failing() == [["test"]]


@pytest.mark.usefixtures("audit")
def test_a_checklist_names_what_was_not_judged(capsys: pytest.CaptureFixture[str]) -> None:
    write("m.yaml", {"apiVersion": "x.io/v1", "kind": "MongoDB", "metadata": {"name": "m"}, "spec": {"replicas": 3}})
    with pytest.raises(SystemExit) as end:
        main(["audit", "--checklist", "production", "m.yaml"])
    assert end.value.code == 2 and "mongodb/m at m.yaml:1" in capsys.readouterr().out
