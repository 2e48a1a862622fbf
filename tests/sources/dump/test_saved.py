"""`diagnose --save` writes a dump that gives the same result, and that is not trusted when it is read."""

import json
import shutil

import pytest
from tests.recorded_members import WORKLOADS

import quorate
from quorate.cli.main import main
from quorate.sources.dump.saved import SAVED_FILE
from quorate.testing import Cluster

SECRET = "s3cr3t-hunter2"
LEAKS = f"""
apiVersion: v1
kind: Pod
metadata:
  name: client
  annotations: {{sim.quorate.dev/log: "INFO connecting to redis://app:{SECRET}@redis-headless:6379"}}
spec:
  containers:
  - {{name: app, image: app:1, args: [--password, {SECRET}], env: [{{name: DB_PASSWORD, value: {SECRET}}}]}}
---
apiVersion: v1
kind: ConfigMap
metadata: {{name: settings}}
data: {{redis.conf: "requirepass {SECRET}", password: {SECRET}}}
"""


def run(capsys, *words):
    with pytest.raises(SystemExit) as ended:
        main([*map(str, words)])
    return ended.value.code, capsys.readouterr()


@pytest.fixture(scope="module")
def cluster():
    """Its old primary is cut off and still leads, while the clock is so slow that all pods stay ready."""
    with Cluster(speed=0.001) as cluster:
        cluster.apply(WORKLOADS / "redis-sentinel.yaml")
        cluster.apply(LEAKS)
        cluster.advance("10m")
        cluster.faults.inject("node-partitioned", node=cluster.get("pod/redis-0")["spec"]["nodeName"])
        cluster.advance("10s")
        yield cluster


@pytest.fixture(scope="module")
def saved(cluster, tmp_path_factory):
    folder = tmp_path_factory.mktemp("saved")
    with pytest.MonkeyPatch.context() as patch, pytest.raises(SystemExit):
        patch.setenv("KUBECONFIG", str(cluster.kubeconfig))  # as an option it would be in each command of the advice
        main(["diagnose", "--save", str(folder / "dump"), "--report", str(folder / "live.json"), "--requests", "50"])
    return folder / "dump"


def without_remarks(report):
    return [{key: value for key, value in one.items() if key != "remarks"} for one in json.loads(report)["diagnoses"]]


def test_the_dump_gives_the_same_diagnosis(saved, capsys):
    code, output = run(capsys, "diagnose", "--dump", saved, "-o", "json")
    live = without_remarks((saved.parent / "live.json").read_text())
    assert (code, live[0]["findings"][0]["check"], live[0]["impact"]["ready"]) == (1, "split-brain", 3)
    assert without_remarks(output.out) == live


def test_the_dump_gives_the_same_status(cluster, saved, capsys):
    sources = (("--dump", saved), ("--kubeconfig", cluster.kubeconfig))
    for code, output in (run(capsys, "status", *words) for words in sources):
        assert code == 1 and "split brain (redis-0, redis-" in output.out


def test_it_has_no_secret_and_is_private(saved):
    files = [*saved.iterdir()]
    assert all("redis://app:" in file.read_text() and SECRET not in file.read_text() for file in files)
    assert {file.stat().st_mode & 0o077 for file in files} == {0}


def test_members_are_asked_only_by_the_command_line_and_not_with_no_exec(cluster, capsys):
    code, output = run(capsys, "diagnose", "sts/redis", "--no-exec", "--kubeconfig", cluster.kubeconfig)
    assert code == 0 and "ready, members not asked" in output.out
    assert not quorate.diagnose("sts/redis", kubeconfig=cluster.kubeconfig).findings


def test_a_folder_with_other_files_is_refused(cluster, tmp_path, capsys):
    (tmp_path / "notes.txt").write_text("mine")
    code, output = run(capsys, "diagnose", "--save", tmp_path, "--kubeconfig", cluster.kubeconfig)
    assert code == 2 and "it has other files" in output.err
    assert [file.name for file in tmp_path.iterdir()] == ["notes.txt"]


def test_saved_evidence_is_never_overwritten(cluster, tmp_path, capsys):
    words = ("diagnose", "--no-exec", "--save", tmp_path, "--kubeconfig", cluster.kubeconfig)
    run(capsys, *words)
    before = (tmp_path / SAVED_FILE).read_bytes()
    code, output = run(capsys, *words, "statefulset/missing")  # It is refused before the cluster is read.
    assert code == 2 and "saved earlier" in output.err
    assert (tmp_path / SAVED_FILE).read_bytes() == before


def changed(saved, tmp_path, change):
    file = shutil.copytree(saved, tmp_path / "dump") / SAVED_FILE
    file.write_text(change(file.read_text()))
    return file.parent


def with_answer(answer):
    def change(text):
        content = json.loads(text)
        content["members"][0]["answers"] = [answer]
        return json.dumps(content)

    return change


DAMAGES = {
    "cut off": lambda text: text[: len(text) // 2],
    "no map": lambda _: "[]",
    "deep": lambda _: '{"version": 1, "now": ' + "[" * 100_000,
    "newer": lambda text: text.replace('"version": 1', '"version": 2', 1),
    "time": lambda text: text.replace('"now": ', '"now": 99', 1),
    "no state": with_answer({}),
    "unknown symptom": with_answer({"state": {"role": "x", "symptoms": {"new": "y"}}}),
}


@pytest.mark.parametrize("damage", DAMAGES)
def test_a_damaged_file_is_named_and_is_no_pass(saved, tmp_path, capsys, damage):
    dump = changed(saved, tmp_path, DAMAGES[damage])
    for command in (("diagnose", "sts/redis"), ("status",)):
        code, output = run(capsys, *command, "--dump", dump)
        assert code == 2 and SAVED_FILE in output.out + output.err


def test_hostile_answers_are_masked(saved, tmp_path, capsys):
    state = {"role": "x", "follows": ["[]"], "symptoms": {"sealed": f"\x1b[2Jpassword={SECRET}"}}
    code, output = run(capsys, "diagnose", "-v", "--dump", changed(saved, tmp_path, with_answer({"state": state})))
    assert code == 1 and "sealed (redis-0)" in output.out
    assert "\x1b" not in output.out and SECRET not in output.out
