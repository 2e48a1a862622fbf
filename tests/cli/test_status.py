"""`quorate status` against a simulated cluster."""

import json
import re
import shlex
import shutil
from pathlib import Path

import pytest
import yaml
from tests.status.reports import evidence_of, report_of, running

import quorate
from quorate.cli.main import main
from quorate.model.discovery import namespace_in
from quorate.model.status.answers import Reply
from quorate.sources.members import Members
from quorate.sources.software_dir import using
from quorate.status import api
from quorate.status.screen import status_formats
from quorate.testing import Cluster

ROOT = Path(__file__).parents[2]
ETCD = ROOT / "examples" / "etcd.yaml"


def started(**options):
    cluster = Cluster(tls=False, **options)
    cluster.apply(ETCD)
    cluster.advance("3m")
    return cluster


@pytest.fixture(scope="module")
def cluster():
    with started(authorization="rbac") as served:
        yield served


@pytest.fixture
def run(capsys):
    def run(kubeconfig, *words):
        with pytest.raises(SystemExit) as end:
            main(["status", "--kubeconfig", str(kubeconfig), *words])
        return end.value.code, "".join(capsys.readouterr())

    return run


def test_a_pod_stands_for_its_workload(cluster, run):
    code, text = run(cluster.kubeconfig, "pod/etcd-1")
    assert (code, text.splitlines()[0]) == (0, "Simulated: statefulset/etcd in default: healthy")
    assert "can lose 1 member" in text


def test_no_exec_sends_nothing(cluster, run):
    code, text = run(cluster.kubeconfig, "--no-exec", "-o", "json")
    assert (code, {m["outcome"] for m in json.loads(text)["workloads"][0]["members"]}) == (2, {"not-asked"})
    assert [quorate.status(kubeconfig=cluster.kubeconfig, exec=on).exit_code for on in (False, True)] == [2, 0]


def test_a_dump_shows_the_answers_that_were_saved_in_it(cluster, tmp_path):
    with pytest.raises(SystemExit):
        main(["diagnose", "sts/etcd", "--kubeconfig", str(cluster.kubeconfig), "--save", str(tmp_path / "dump")])
    lines = quorate.status(dump=tmp_path / "dump").render().splitlines()
    assert lines[0] == "In the dump: statefulset/etcd in default: healthy" and "can lose 1 member" in lines[1]


@pytest.mark.skipif(shutil.which("kubectl") is None, reason="needs kubectl")
def test_the_commands_that_it_prints_grant_what_is_missing(cluster, run):
    cluster.kubectl("create", "serviceaccount", "viewer")
    cluster.kubectl("create", "rolebinding", "viewer", "--clusterrole=view", "--serviceaccount=default:viewer")
    viewer = cluster.kubeconfig_of("viewer")
    code, text = run(viewer, "-o", "json")
    (unknown,) = json.loads(text)["unknown"]
    assert (code, unknown["about"], unknown["reason"]) == (2, ["etcd"], "may not be queried")
    for command in unknown["commands"]:
        cluster.kubectl(*shlex.split(command.replace(str(viewer), str(cluster.kubeconfig)))[1:])
    assert run(viewer)[0] == 0


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ("-n defualt", "there is no namespace defualt"),
        ("sts/ectd", "found: statefulset/etcd"),
        ("--timeout 0s", "at least 1s"),
        ("--watch -o html", "text, json or yaml"),
    ],
)
def test_bad_input(cluster, run, words, message):
    code, text = run(cluster.kubeconfig, *words.split())
    assert code == 2 and message in text


def test_watch_prints_each_change_and_outlives_the_api_server(run, monkeypatch):
    def interrupt():
        raise KeyboardInterrupt

    with started() as cluster:

        def crash():
            cluster.faults.inject("pod-crashing", pod="etcd-[01]")
            cluster.advance("1m")

        pauses = iter([int, crash, cluster.stop, int, interrupt])
        monkeypatch.setattr(api, "sleep", lambda _: next(pauses)())
        kubeconfig = cluster.kubeconfig
        code, text = run(kubeconfig, "--watch", "-o", "yaml")
    seen = [
        (one["exitCode"], one["workloads"][0]["verdict"], bool(one["outdated"])) for one in yaml.safe_load_all(text)
    ]
    assert (code, seen) == (130, [(0, "healthy", False), (1, "down", False), (2, "down", True)])


def test_a_custom_resource_that_is_not_known_is_not_a_pass(tmp_path):
    unknown = {"apiVersion": "x.io/v1", "kind": "MongoDB", "metadata": {"name": "m"}, "spec": {"replicas": 3}}
    (tmp_path / "m.yaml").write_text(json.dumps(unknown))
    result = quorate.status(ETCD, tmp_path / "m.yaml")
    assert result.exit_code == 2 and [entry.ref.name for entry in result.not_judged] == ["m"]


def test_the_queries_of_the_guide(tmp_path):
    guide = (ROOT / "docs/guides/status.md").read_text()
    reported, entry = re.search(r"```json\n(.*?)```\s*```yaml[^\n]*\n(.*?)```", guide, re.DOTALL).groups()
    (tmp_path / "exampledb.yaml").write_text(entry)

    def send(_namespace, pod, request, _seconds):
        assert (request.port, request.path) == (8080, "/state")
        return Reply(
            text=json.dumps({**json.loads(reported), "id": pod, **({"applied": 1100} if pod == "db-2" else {})})
        )

    with using([tmp_path]):
        applications = namespace_in(evidence_of(running("db", "exampledb:2")), "prod").applications
        answers = Members(send, sleep=lambda _: None).ask(applications)
        text = status_formats(report_of(evidence_of(running("db", "exampledb:2"), answers=answers))).render("text")
    assert "! replica stalled (db-2): 100 entries behind" in text and "Example DB, leader db-0, accepts writes" in text
