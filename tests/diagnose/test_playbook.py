# tables, laid out as they are read
"""Playbooks: every step and rule runs, the windows are those of the documents, and errors name the line."""

import json
import re
import tarfile
from pathlib import Path

import pytest
from scenarios.cluster import NAMESPACE, ScenarioCluster
from scenarios.record import ABOUT, FOLDER
from scenarios.targets import parse_target

from quorate.cli.main import main
from quorate.diagnose import playbook_checks, symptoms
from quorate.diagnose.case import Case
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.diagnose.playbook import Playbook, built_in, built_in_names, parse, parse_folder
from quorate.diagnose.target import resolve
from quorate.errors import ConfigError
from quorate.kube.clock import HOUR, MINUTE
from quorate.model.evidence import Evidence, collect
from quorate.sources.dump.reader import Dump

GENERATION = ("KubeStatefulSetGenerationMismatch", "KubeDeploymentGenerationMismatch")


def answer(dump: str, book: Playbook | None = None) -> Diagnosis:
    """Diagnose the first recorded dump whose name starts with `dump`."""
    path = min(p for p in FOLDER.glob("*.tar.xz") if f"{p.name}.".startswith(f"{dump}."))
    with tarfile.open(path) as archive:
        member = archive.extractfile(ABOUT)
        assert member is not None
        target = parse_target([member.read().decode()], NAMESPACE)
    assert target is not None
    evidence = Dump([path]).evidence()
    return diagnose(evidence, resolve(evidence, target)[0], book)


@pytest.mark.parametrize("name", built_in_names())
def test_every_step_and_rule_runs(name: str) -> None:
    book = built_in(name)
    run = answer("crash-application.application", book).playbook
    assert run is not None and run.name == name
    assert [s.instruction for s in run.steps] == [s.instruction for s in book.steps]
    assert all(s.read and s.lines for s in run.steps)
    assert [r.id for r in run.rules] == [r.id for r in book.rules]
    assert {r.result for r in run.rules} <= {"correlated", "not correlated", "no evidence"}
    assert all(r.message for r in run.rules)


def windows(name: str) -> dict[str, int]:
    return {rule.id: rule.within // MINUTE for rule in built_in(name).rules}


def test_the_windows_are_the_documents() -> None:
    assert windows("KubeStatefulSetGenerationMismatch") == {
        "update-or-rollback": 30,
        "pod-creation-failures": 30,
        "volume-binding": 10,
        "persistent-or-transient": 60,
        "quota": 30,
        "node-capacity": 30,
    }
    assert len(built_in("KubeDeploymentGenerationMismatch").rules) == 8
    assert all(built_in(name).widen_within == HOUR and built_in(name).widen_checks for name in GENERATION)
    assert len({rule.id for rule in built_in("stateful-failure-modes").rules}) == 10


@pytest.mark.parametrize(
    ("dump", "name", "rule", "result"),
    [
        ("quota-exceeded", "KubeStatefulSetGenerationMismatch", "pod-creation-failures", "correlated"),
        ("quota-exceeded", "KubeStatefulSetGenerationMismatch", "quota", "correlated"),
        ("storage-class-missing", "KubeStatefulSetGenerationMismatch", "volume-binding", "correlated"),
        ("storage-class-missing", "stateful-failure-modes", "pvc-unbound", "correlated"),
        ("crash-application.application", "KubeStatefulSetGenerationMismatch", "volume-binding", "not correlated"),
        ("crash-application.application", "stateful-failure-modes", "performance", "no evidence"),
        ("node-lost", "stateful-failure-modes", "partition", "correlated"),
        ("headless-service-missing", "stateful-failure-modes", "dns", "no evidence"),
    ],
)
def test_rules(dump: str, name: str, rule: str, result: str) -> None:
    run = answer(dump, built_in(name)).playbook
    assert run is not None
    (found,) = [r for r in run.rules if r.id == rule]
    assert found.result == result, found
    assert dump != "headless-service-missing" or found.message == "the onset is unknown; seen: there is no Service db"


SYMPTOMS = {
    "insufficient-cpu.cpu": "pod-pending",
    "terminating-stuck": "pod-terminating",
    "partition-forgotten": "KubeStatefulSetUpdateNotRolledOut",
    "volume-multi-attach": "KubeContainerWaiting",
    "headless-service-missing": "peers-unreachable",
    "crash-application.application": "KubePodCrashLooping",
}
"""The six symptoms of the debug guide, and the playbooks that they choose."""


@pytest.mark.parametrize("dump", SYMPTOMS)
def test_symptoms_choose_the_playbook(dump: str) -> None:
    run = answer(dump).playbook
    assert run is not None and run.name == SYMPTOMS[dump]


def test_windows_are_widened_if_no_rule_correlates() -> None:
    text = "name: mine\nrules: [{id: far, says: s, checks: [history], within: 1s}]\nwiden: {within: 6h, says: looked wider, checks: [nodes]}"
    run = answer("node-lost", parse(text, "n.yaml")).playbook
    assert run is not None
    assert run.rules[0].widened and run.rules[0].within == 6 * HOUR
    assert run.widened.startswith("looked wider | ")


def test_control_plane_check_reads_the_pods_of_the_manager() -> None:
    """The playbook of Deployments needs the health and logs of the controller manager's pod."""
    cluster = ScenarioCluster(1)
    db = cluster.statefulset("db")
    stopped = {"running": None, "terminated": {"exitCode": 1, "finishedAt": "2026-01-01T00:00:10Z"}}
    manager = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "kube-controller-manager-cp", "namespace": "kube-system", "uid": "m"},
        "spec": {"containers": []},
        "status": {"phase": "Running", "containerStatuses": [{"name": "m", "restartCount": 7, "lastState": stopped}]},
    }
    evidence = cluster.evidence()
    objects = [o for r in ("pods", "statefulsets.apps") for o in evidence.list(r)]
    with_manager = Evidence(collect([*objects, manager]), evidence.now)
    obj = with_manager.get("statefulsets.apps", NAMESPACE, db)
    assert obj is not None
    observation = playbook_checks.CHECKS["control-plane"](Case(with_manager, obj))
    assert "kube-controller-manager-cp: Running, not ready, restarted 7 times" in observation.lines
    assert "its log: kubectl logs -n kube-system kube-controller-manager-cp --tail=100" in observation.lines
    assert [s.message for s in observation.signals] == ["kube-controller-manager-cp exited with code 1"]


# -- files of users


GOOD = """name: mine
alerts: [MineDown]
kinds: [StatefulSet]
symptoms: [crashing]
steps:
  - does: Look at the pods
    checks: [pods, crashes]
rules:
  - says: It began with an update
    checks: history
    within: 15m
    causes: [crash-application]
"""


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (
            "[pods, crashes]",
            "[pods, crahses]",
            ":7: steps[0].checks[1]: no such check: crahses (did you mean crashes?)",
        ),
        (
            "within: 15m",
            "within: 15 minutes",
            ":11: rules[0].within: not a duration: '15 minutes' (write it like 90s, 10m, 1h30m or",
        ),
        (
            "causes: [crash-application]",
            "causes: [crash-aplication]",
            ":12: rules[0].causes[0]: no such cause: crash-aplication (did you mean",
        ),
        (
            "kinds: [StatefulSet]",
            "kinds: [Statefulset]",
            ":3: kinds[0]: no such kind: Statefulset (did you mean StatefulSet?)",
        ),
        (
            "symptoms: [crashing]",
            "symptoms: [crashloop]",
            ":4: symptoms[0]: no such symptom: crashloop (known: dns, unobserved, terminating,",
        ),
        ("steps:", "step:", ":5: step: unknown field (did you mean steps?)"),
        ("  - does: Look at the pods\n    checks", "  - checks", ":6: steps[0].does: is missing: write a text"),
        ("    checks: history\n", "", ":9: rules[0]: a rule needs checks"),
        ("name: mine\n", "", ":1: name: is missing: write a text"),
        ("alerts: [MineDown]", "alerts: {a: b}", ":2: alerts: write a text or a list, not a map"),
        ("alerts: [MineDown]", "alerts: [", ":4: not YAML: "),
        (
            "  - does: Look at the pods\n    checks: [pods, crashes]",
            "  - pods",
            ":6: steps[0]: write a map with does, checks, not 'pods'",
        ),
        ("name: mine", "name: [mine]", ":1: name: write a text, not a list"),
        (GOOD, "just a text", ":1: write a map with name, title, source, kinds, alerts, symptoms, meaning, steps,"),
        (GOOD, "name: empty", ":1: a playbook needs steps"),
    ],
)
def test_a_bad_playbook_is_refused_with_its_line(
    old: str, new: str, message: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert old in GOOD and parse(GOOD, "good.yaml").name == "mine"
    with pytest.raises(ConfigError) as error:
        parse(GOOD.replace(old, new), "bad.yaml")
    assert str(error.value).startswith(f"bad.yaml{message}") and "\n" not in str(error.value)
    (tmp_path / "bad.yaml").write_text(GOOD.replace(old, new))
    for words in (
        ["diagnose", "--dump", "x", "--playbooks", str(tmp_path)],
        ["diagnose", "--list", "--playbooks", str(tmp_path)],
    ):
        with pytest.raises(SystemExit) as ended:
            main(words)
        assert ended.value.code == 2 and capsys.readouterr().err == f"quorate: {tmp_path}/{error.value}\n"


def test_own_playbooks_go_first(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "mine.yaml").write_text(GOOD)
    (tmp_path / "alert.json").write_text(
        '{"labels": {"alertname": "MineDown", "namespace": "prod", "statefulset": "db"}}'
    )
    dump = ["--dump", str(FOLDER / "crash-application.application.tar.xz")]
    for words in (["sts/db"], ["sts/db", "--playbook", "mine"], ["--alert", str(tmp_path / "alert.json")]):
        with pytest.raises(SystemExit):
            main(["diagnose", *words, *dump, "--playbooks", str(tmp_path), "-o", "json"])
        run = json.loads(capsys.readouterr().out)["diagnoses"][0]["playbook"]
        assert run["name"] == "mine" and run["steps"][0]["title"] == "Look at the pods"
        assert run["rules"][0]["id"] == "1" and run["rules"][0]["within"] == "15m0s"


def test_list_and_explain(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    def output(*words: str) -> str:
        with pytest.raises(SystemExit) as ended:
            main(["diagnose", *words])
        assert not ended.value.code
        return capsys.readouterr().out

    listed = json.loads(output("--list", "-o", "json"))
    assert [b["name"] for b in listed["playbooks"]] == list(built_in_names())
    assert [line.split()[0] for line in output("--list").splitlines()[1:-2]] == list(built_in_names())
    assert {c["name"] for c in listed["checks"]} == set(playbook_checks.CHECKS)
    assert all(
        text in output("--list", "-v") for text in ("The PVCs of the pods", "Replication has stopped", "Cordon a node")
    )
    (tmp_path / "mine.yaml").write_text(GOOD)
    assert output("--list", "--playbooks", str(tmp_path)).endswith(" is valid: 1 playbook\n")
    assert parse(output("--explain", "KubePodNotReady"), "x").name == "KubePodNotReady"
    assert output("--explain", "replication-stopped").startswith("replication-stopped: Replication has stopped\n")
    assert json.loads(output("--explain", "node-lost", "-o", "json"))["depth"] == "origin"
    with pytest.raises(SystemExit):
        main(["diagnose", "--explain", "KubePodNotRedy"])
    assert capsys.readouterr().err.endswith("playbook or cause: KubePodNotRedy (did you mean KubePodNotReady?)\n")


def test_symptoms_of_playbooks_exist() -> None:
    assert {s for name in built_in_names() for s in built_in(name).symptoms} <= set(symptoms.SYMPTOMS)


def test_the_page_s_example_can_be_used() -> None:
    page = (Path(__file__).parents[2] / "docs" / "formats.md").read_text(encoding="utf-8")
    files = [
        ("formats.md", t.encode()) for t in re.findall(r'^```yaml title="playbooks/\S+\n(.*?)^```', page, re.M | re.S)
    ]
    (book,), (phrase,) = parse_folder(files)
    assert book.alerts == ("KafkaBrokerDown",) and phrase.kind == "login-denied"
