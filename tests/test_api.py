"""`quorate.audit`, `quorate.rehearse` and `quorate.diagnose`, as a user's program sees them."""

import doctest
import gc
import inspect
import json
import pickle
import pydoc
import shutil
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest

import quorate
from quorate import api
from quorate.cli.main import main
from quorate.software import entry
from quorate.testing import Cluster

ROOT = Path(__file__).parents[1]
TIGHT_BUDGET = ROOT / "examples/spoiled/etcd-budget-too-tight.yaml"
DUMP = ROOT / "examples/broken-rollback.tar.xz"
FUNCTIONS = [quorate.audit, quorate.rehearse, quorate.diagnose]
QUICK = {"audit": {"checks": "budget-blocks"}, "rehearse": {"drills": "node-drain", "fixes": False}, "diagnose": {}}


def python(program: str) -> None:
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("function", FUNCTIONS)
def test_the_example_of_the_docstring(function: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(ROOT)
    test = doctest.DocTestParser().get_doctest(function.__doc__, {"quorate": quorate}, function.__name__, None, 0)
    failed, attempted = doctest.DocTestRunner().run(test)
    assert attempted and not failed


def test_an_audit_and_a_rehearsal_find_the_same_mistake_and_have_a_fix_for_it(capfd: Any) -> None:
    audited = quorate.audit(TIGHT_BUDGET, checks=["budget-blocks"])
    rehearsed = quorate.rehearse(TIGHT_BUDGET, drills=["node-drain"], jobs=2)
    assert (audited.exit_code, quorate.audit(TIGHT_BUDGET, checks="budget-blocks", fail_on="warning").exit_code) == (
        0,
        1,
    )
    for result, expected in ((audited, ("budget-blocks", "warning")), (rehearsed, ("node-drain", "error"))):
        finding = result.findings[0]
        assert isinstance(finding, quorate.Finding) and (finding.check, finding.severity) == expected
        assert isinstance(finding.proof, quorate.Simulated) and finding.proof.fix_helps
        assert [edit.ref.kind for edit in finding.fix.edits] == ["PodDisruptionBudget"]
    assert capfd.readouterr() == ("", "")


@pytest.mark.parametrize(
    ("name", "words"),
    [("audit", ["--check=budget-blocks"]), ("rehearse", ["--drill=node-drain", "--no-fixes"]), ("diagnose", [])],
)
def test_the_result_is_that_of_the_command_also_after_pickling(name: str, words: list[str], capsys: Any) -> None:
    result = getattr(quorate, name)("sts/db", namespace="prod", dump=DUMP, **QUICK[name])
    with pytest.raises(SystemExit) as end:
        main([name, "sts/db", "-n", "prod", "--dump", str(DUMP), "-o", "json", *words])
    copy = pickle.loads(pickle.dumps(result))
    assert copy.to_dict() == result.to_dict() == json.loads(capsys.readouterr().out)
    assert copy.exit_code == end.value.code and copy == result and "</html>" in copy.render("html")


def test_a_live_cluster() -> None:
    with Cluster(nodes=3) as cluster:
        cluster.apply([{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}])
        cluster.apply(TIGHT_BUDGET.read_text(), "shop")
        cluster.advance("5m")
        results = [f(all_namespaces=True, kubeconfig=cluster.kubeconfig, **QUICK[f.__name__]) for f in FUNCTIONS]
        with pytest.raises(quorate.QuorateError, match="staging"):
            quorate.audit(kubeconfig=cluster.kubeconfig, context="staging")
    assert [result.exit_code for result in results] == [0, 1, 1]
    assert [result.findings[0].subject.namespace for result in results] == ["shop"] * 3


@pytest.mark.parametrize("function", FUNCTIONS[:2])
def test_what_is_not_judged_is_no_pass_unless_the_configuration_accepts_it(function: Any, tmp_path: Path) -> None:
    (tmp_path / "m.yaml").write_text("{apiVersion: x.io/v1, kind: MongoDB, metadata: {name: m}, spec: {replicas: 3}}")
    result = function(tmp_path / "m.yaml")
    assert result.exit_code == 2 and not result.findings
    (tmp_path / "c.yaml").write_text(f"accept-not-judged: [{{name: {result.not_judged[0].name}, reason: managed}}]")
    assert function(tmp_path / "m.yaml", config=tmp_path / "c.yaml").exit_code == 0


def test_a_diagnosis_has_its_most_likely_cause_as_the_first_finding() -> None:
    result = quorate.diagnose(DUMP, "statefulset/db")
    first = result.findings[0]
    assert (first.check, first.subject.name, first.severity) == ("broken-rollback", "db", "error")
    assert isinstance(first.proof, quorate.Observed) and first.fix.steps


@pytest.mark.parametrize("function", FUNCTIONS)
def test_input_without_objects_is_an_error_and_no_pass(function: Any, tmp_path: Path) -> None:
    (tmp_path / "empty.yaml").write_text("")
    for path in ("empty.yaml", "missing.yaml"):
        with pytest.raises(quorate.QuorateError):
            function(tmp_path / path)
    with pytest.raises(TypeError, match="namspace"):
        function(TIGHT_BUDGET, namspace="prod")


def test_unknown_names_are_errors() -> None:
    with pytest.raises(quorate.QuorateError, match="did you mean budget-blocks"):
        quorate.audit(TIGHT_BUDGET, checks=["budget-block"])
    with pytest.raises(quorate.QuorateError, match="no such drill"):
        quorate.rehearse(TIGHT_BUDGET, drills=["flood"])
    with pytest.raises(quorate.QuorateError, match="choose one of error"):
        quorate.audit(TIGHT_BUDGET, fail_on="errors")


def test_importing_the_package_imports_nothing_else() -> None:
    python("import sys, quorate; assert {m for m in sys.modules if 'quorate' in m} == {'quorate', 'quorate.version'}")


@pytest.mark.parametrize("order", [1, -1])
def test_the_function_and_the_subpackage_work_in_either_order(order: int) -> None:
    steps = ["from quorate.diagnose.request import DiagnosisRequest", "import quorate; before = quorate.diagnose"]
    python(
        "\n".join(steps[::order])
        + """
import inspect, pickle, quorate.diagnose.request as request
from quorate import diagnose
from quorate.diagnose import playbook
assert inspect.isfunction(diagnose) and diagnose is before is quorate.diagnose
assert quorate.diagnose.playbook is playbook and request.DiagnosisRequest is DiagnosisRequest
assert pickle.loads(pickle.dumps([diagnose, DiagnosisRequest()])) == [diagnose, DiagnosisRequest()]
"""
    )


def test_help_and_the_stub_have_every_name(monkeypatch: pytest.MonkeyPatch) -> None:
    assert "rehearse(*inputs" in pydoc.plain(pydoc.render_doc(quorate))
    assert "all_namespaces" in inspect.signature(quorate.diagnose).parameters
    stub = Path(quorate.__file__).with_suffix(".pyi").read_text()
    assert quorate.__all__ == api.__all__ and all(f" as {name}\n" in stub for name in api.__all__)
    monkeypatch.setattr("quorate.audit", print)
    assert quorate.audit is print


def test_reading_a_dump_leaves_the_callers_garbage_collectable() -> None:
    frozen = gc.get_freeze_count()
    quorate.diagnose("sts/db", namespace="prod", dump=DUMP)
    assert gc.get_freeze_count() <= frozen


def test_a_thread_does_not_see_the_software_of_another(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    shutil.copy(Path(entry.__file__).parent / "catalogue/zookeeper.yaml", tmp_path / "mine.yaml")
    began, overlapped, seen = threading.Event(), threading.Event(), []

    def read(*_: Any) -> None:
        seen.append("mine" in entry.catalogue())
        if began.is_set():
            overlapped.set()
        began.set()
        overlapped.wait(0.2)
        raise quorate.QuorateError("read")

    monkeypatch.setattr("quorate.diagnose.api.diagnose_input", read)
    with ThreadPoolExecutor(2) as pool:
        pool.submit(quorate.diagnose, dump=DUMP, software_dir=tmp_path).add_done_callback(lambda _: began.set())
        began.wait()
        pool.submit(quorate.diagnose, dump=DUMP)
    assert seen == [True, False]
