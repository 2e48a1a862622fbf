"""quorate resize, rollout, drill and claims against a served cluster. tests/change has the changes themselves."""

import json
import shlex
import sys
from collections.abc import Callable, Iterator

import pytest
import yaml
from tests.change.cluster import NAMESPACE, statefulset

from quorate.change.restore_run import causes_of
from quorate.change.user_checks import UserChecks
from quorate.cli.main import main
from quorate.model.fix import ObjectRef
from quorate.sources.cluster.connect import connect
from quorate.testing import Cluster
from quorate.watch.exporting import ExportOptions, export_once

Run = Callable[..., tuple[int, str, str]]


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    with Cluster(nodes=3, speed=60) as made:
        made.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        made.apply(statefulset())
        made.wait_for("statefulset/db", "rollout", within="5m", namespace=NAMESPACE)
        yield made


@pytest.fixture
def run(cluster: Cluster, capsys: pytest.CaptureFixture[str]) -> Run:
    def run(*words: str) -> tuple[int, str, str]:
        with pytest.raises(SystemExit) as ended:
            main([*words, "-n", NAMESPACE, "--kubeconfig", str(cluster.kubeconfig)])
        out, err = capsys.readouterr()
        return int(ended.value.code or 0), out, err

    return run


def test_the_plan_is_what_happened_in_a_copy(run: Run) -> None:
    code, out, err = run("resize", "sts/db", "--storage", "2Gi", "--dry-run", "-o", "json")
    document = json.loads(out)
    assert code == 0, err
    assert document["state"] == "planned"
    assert document["plan"]["restarted"] == []
    assert "the volumes in data grow from 1Gi to 2Gi, and can never shrink again" in document["notes"]
    assert [s["do"] for s in document["plan"]["steps"] if "claim" in s["do"]][:3] == [
        f"enlarge claim data-db-{n} to 2Gi" for n in (2, 1, 0)
    ]


def test_what_fails_in_the_copy_is_refused(cluster: Cluster, run: Run) -> None:
    quota = {"hard": {"requests.storage": "4Gi"}}
    cluster.apply(
        {
            "apiVersion": "v1",
            "kind": "ResourceQuota",
            "metadata": {"name": "disks", "namespace": NAMESPACE},
            "spec": quota,
        }
    )
    cluster.advance("1m")
    code, _, err = run("resize", "sts/db", "--storage", "2Gi", "--dry-run", "-o", "json")
    assert code == 1
    assert "exceeded quota: disks" in err


@pytest.mark.parametrize(
    ("words", "answer"),
    [
        (["resize", "sts/db", "--storage", "500Mi"], "a volume never shrinks"),
        (["resize", "sts/db", "--storage", "log=5Gi"], "has no claim template log, but data"),
        (["resize", "sts/db", "--set", "replicas=5"], "kubectl patch statefulset db -n shop changes it"),
        (["resize", "sts/other", "--storage", "5Gi"], "StatefulSet/other does not exist in namespace shop"),
        (["resize", "sts/db", "--storage", "1Gi"], "there is nothing to change"),
        (["rollout", "undo", "sts/db"], "quorate rollout abort takes back"),
        (["resize", "sts/db", "--storage", "much"], "expected a size"),
        (["rollout", "sts/db", "--image", "web=web:2"], "the containers are db"),
        (["rollout", "sts/db", "--image", "db:1"], "there is nothing to change"),
        (["rollout", "status", "sts/db"], "no rollout of StatefulSet/db is under way"),
        (["rollout", "sts/db"], "say what to roll out"),
        (["rollout", "sts/db", "--image", "db:2", "--check", "up"], "add --prometheus URL"),
        (["rollout", "sts/db", "--image", "db:2", "--leader", "db-7"], "that is no member of StatefulSet/db"),
        (
            ["rollout", "sts/db", "--image", "db:2", "--leader-command", "false"],
            "succeeds for no member: false ended with 1",
        ),
        (
            ["rollout", "sts/db", "--image", "db:2", "--leader-command", "test $POD = db-1"],
            "db-2, db-0, db-1 restarted",
        ),
    ],
    ids=lambda value: " ".join(value) if isinstance(value, list) else "",
)
def test_what_cannot_be_done_is_said(run: Run, words: list[str], answer: str) -> None:
    _, out, err = run(*words, *([] if "status" in words else ["--dry-run"]))
    assert answer in " ".join((out + err).split())


def test_the_status_names_the_bad_member_and_the_ways_on_and_back(cluster: Cluster, run: Run) -> None:
    cluster.kubectl("delete", "resourcequota", "disks", "-n", NAMESPACE, "--ignore-not-found")
    code, out, _ = run("rollout", "sts/db", "--image", "db:2", "--canary", "--yes")
    assert code == 0, out
    code, out, _ = run("rollout", "status", "sts/db")
    assert code == 0, out
    assert "1 of 3 members updated" in out
    cluster.kubectl("annotate", "pod/db-2", "-n", NAMESPACE, "sim.quorate.dev/fault=CrashLoopBackOff")
    cluster.advance("5m")
    code, out, _ = run("rollout", "status", "sts/db")
    assert code == 1, out
    assert "db-2 is not ready: " in out
    assert "To go back: quorate rollout abort statefulset/db -n shop" in out
    code, out, _ = run("rollout", "promote", "sts/db", "--yes", "--deadline", "1m")
    assert code == 1, out
    assert out.count("in a copy of the cluster this fails") == 1
    code, out, _ = run("rollout", "abort", "sts/db", "--yes")
    assert code == 0, out


@pytest.mark.parametrize(
    ("words", "how", "spec"),
    [
        (
            ["resize", "sts/db", "--storage", "3Gi"],
            "there first, then add --committed",
            {
                "volumeClaimTemplates": [
                    {"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": "3Gi"}}}}
                ]
            },
        ),
        (
            ["rollout", "sts/db", "--image", "db:3"],
            "when this asks for it, not before",
            {"template": {"spec": {"containers": [{"name": "db", "image": "db:3"}]}}},
        ),
    ],
    ids=["resize", "rollout"],
)
def test_what_to_commit_is_printed(
    cluster: Cluster, run: Run, words: list[str], how: str, spec: dict[str, object]
) -> None:
    mark = "argocd.argoproj.io/tracking-id"
    cluster.kubectl("annotate", "statefulset/db", "-n", NAMESPACE, f"{mark}=x")
    code, out, _ = run(*words, "--dry-run")
    cluster.kubectl("annotate", "statefulset/db", "-n", NAMESPACE, f"{mark}-")
    reason, _, manifest = out.partition("\n")
    assert code == 1, out
    assert how in reason
    assert yaml.safe_load(manifest) == {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": "db", "namespace": NAMESPACE},
        "spec": spec,
    }


def test_a_drill_fails_without_a_backup_and_restores_the_newest_one(cluster: Cluster, run: Run) -> None:
    words = ("drill", "restore", "sts/db", "--yes", "-o", "json", "--check-command")
    code, out, _ = run(*words, "true")
    assert (code, json.loads(out)["verdict"]) == (1, "failed")
    cluster.apply(
        {
            "apiVersion": "snapshot.storage.k8s.io/v1",
            "kind": "VolumeSnapshot",
            "metadata": {"name": "nightly", "namespace": NAMESPACE},
            "spec": {"source": {"persistentVolumeClaimName": "data-db-0"}},
        }
    )
    cluster.advance("1h")
    code, out, err = run(*words, 'test "$POD" = db-0 && test "$NAMESPACE" != shop')
    document = json.loads(out)
    assert (code, document["verdict"]) == (0, "restorable"), err
    assert document["dataAgeSeconds"] >= 3600
    assert document["readySeconds"] <= document["verifiedSeconds"]
    code, out, _ = run("drill", "restore", "--list", "-o", "json")
    assert [line["verdict"] for line in json.loads(out)] == ["restorable", "failed"]
    labels = 'namespace="shop",configmap="quorate-restore-drills",statefulset="db"'
    metrics = export_once(ExportOptions(cluster.kubeconfig, namespace=NAMESPACE), lambda _: None).decode()
    assert f'quorate_restore_drill_seconds{{{labels},until="ready"}} {document["readySeconds"]}\n' in metrics
    assert f"quorate_restore_drill_size_bytes{{{labels}}} {2**30}\n" in metrics


@pytest.mark.parametrize(
    ("words", "answer"),
    [
        (["sts/other"], "StatefulSet/other does not exist in namespace shop"),
        (["sts/db", "--deadline", "soon"], "--deadline: "),
        ([], "say which StatefulSet"),
    ],
    ids=lambda value: " ".join(value) if isinstance(value, list) else "",
)
def test_what_cannot_be_drilled_is_said(run: Run, words: list[str], answer: str) -> None:
    _, out, err = run("drill", "restore", *words, "--dry-run")
    assert answer in " ".join((out + err).split())


def test_a_command_asks_the_cluster_and_namespace_of_the_check(cluster: Cluster) -> None:
    client = connect(cluster.kubeconfig)
    program = "from quorate.sources.cluster.connect import connect; c = connect(); exit(f'{c.source} {c.namespace}')"
    check = UserChecks(client, "beside", (), None, shlex.join((sys.executable, "-c", program)))
    assert check("db-0").endswith(f"ended with 1: {client.source} beside")


def test_claims_are_listed_for_people_and_programs(cluster: Cluster, run: Run) -> None:
    code, out, err = run("claims", "--all", "--price", "0.5", "-o", "json")
    assert code == 0, err
    rows = {row["name"]: row for row in json.loads(out)["claims"]}
    assert {name: (row["usedBy"], row["costPerMonth"]) for name, row in rows.items()} == {
        f"data-db-{n}": ([f"Pod/db-{n}"], 0.5) for n in range(3)
    }
    _, out, _ = run("claims")
    assert out == "None of the 3 claims in namespace shop is unused.\n"


@pytest.mark.parametrize(
    ("words", "code", "answer"),
    [
        (["delete", "data-db-0", "--yes"], 1, "Pod/db-0 uses claim data-db-0"),
        (["delete", "data-db-0"], 2, "there is no terminal: use --yes"),
        (["mark", "data-db-0"], 1, "Pod/db-0 uses claim data-db-0"),
        (["delete", "data-db-0", "--dry-run"], 1, "Pod/db-0 uses claim data-db-0"),
        (["backup", "data-db-0", "--dry-run"], 2, "--dry-run is for"),
        (["mark"], 2, "say which claims"),
        (["data-db-7"], 2, "no claim data-db-7 in namespace shop"),
        (["--after", "soon"], 2, "--after: not a duration"),
    ],
    ids=lambda value: " ".join(value) if isinstance(value, list) else "",
)
def test_claims_that_cannot_be_changed(run: Run, words: list[str], code: int, answer: str) -> None:
    ended, out, err = run("claims", *words)
    assert ended == code
    assert answer in out + err


def test_a_dry_run_deletes_no_claim(cluster: Cluster, run: Run) -> None:
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    meta = {"name": "left", "namespace": NAMESPACE}
    cluster.apply({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "spec": spec})
    code, out, err = run("claims", "delete", "left", "--dry-run", "--yes", "--no-backup", "-o", "json")
    assert code == 0 and json.loads(out)["state"] == "planned" and json.loads(out)["notes"][0].startswith("left: it"), (
        err
    )
    assert run("claims", "left")[0] == 0


def test_a_restored_member_that_crashes_is_diagnosed(cluster: Cluster) -> None:
    log = "FATAL:  database files are incompatible with server"
    notes = {f"sim.quorate.dev/{k}": v for k, v in (("fault", "CrashLoopBackOff"), ("exit-code", "1"), ("log", log))}
    meta = {"name": "restored-0", "namespace": NAMESPACE, "annotations": notes}
    spec = {"containers": [{"name": "db", "image": "postgres:17"}]}
    cluster.apply({"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": spec})
    cluster.advance("5m")
    causes = causes_of(connect(cluster.kubeconfig, None), ObjectRef("Pod", NAMESPACE, "restored-0"))
    assert "restored-0 crashes: its data is of PostgreSQL" in causes
