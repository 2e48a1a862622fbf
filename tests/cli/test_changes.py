"""quorate resize, rollout and claims against a served cluster. tests/change has the changes themselves."""

import json
import shlex
import sys
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path

import pytest
import yaml
from tests.change.cluster import NAMESPACE, statefulset
from tests.stepped import stepped_cluster

from quorate.change.trial import causes_of
from quorate.cli.main import main
from quorate.engine.report import ChangePrinter
from quorate.engine.user_checks import UserChecks
from quorate.model.fix import ObjectRef
from quorate.model.storage.claim_usage import DELETE_AFTER
from quorate.sources.cluster.connect import connect
from quorate.testing import Cluster
from quorate.watch.watching import Watcher, WatchOptions

Run = Callable[..., tuple[int, str, str]]


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    with stepped_cluster(nodes=3, speed=60) as made:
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


def annotate(cluster: Cluster, resource: str, name: str, annotations: dict[str, str | None]) -> None:
    cluster.world.client().patch(resource, NAMESPACE, name, {"metadata": {"annotations": annotations}})


def test_the_plan_is_what_happened_in_a_copy(run: Run) -> None:
    code, out, err = run("resize", "sts/db", "--storage", "2Gi", "--dry-run", "-o", "json")
    document = json.loads(out)
    assert code == 0, err
    assert document["state"] == "planned"
    assert document["plan"]["restarted"] == []
    assert "the data volumes grow from 1Gi to 2Gi, and cannot be shrunk again without a copy" in document["notes"]
    assert [s["action"] for s in document["plan"]["steps"] if "PVC" in s["action"]][:3] == [
        f"expand PVC data-db-{n} to 2Gi" for n in (2, 1, 0)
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
    cluster.world.client().delete("resourcequotas", NAMESPACE, "disks")
    assert code == 1
    assert "exceeded quota: disks" in err


@pytest.mark.parametrize(
    ("words", "answer"),
    [
        (["resize", "sts/db", "--storage", "500Mi", "--claims-only"], "volumes cannot shrink"),
        (["resize", "sts/db", "--storage", "log=5Gi"], "has no volumeClaimTemplate log; it has data"),
        (["resize", "sts/db", "--set", "replicas=5"], "patch statefulset db -n shop"),
        (
            ["resize", "sts/other", "--storage", "5Gi"],
            "no StatefulSet statefulset/other in namespace shop (found: statefulset/db)",
        ),
        (["resize", "sts/db", "--storage", "1Gi"], "nothing to change"),
        (["rollout", "undo", "sts/db"], "quorate rollout abort to roll back"),
        (
            ["rollout", "history", "sts/db"],
            "no such command: rollout history (restart, status, pause, resume, promote, abort)",
        ),
        (["rollout", "sts/db", "abort"], "write abort before sts/db"),
        (["rollout", "sts/db", "--image", "db=db:"], "the tag or digest is empty"),
        (["resize", "sts/db", "--storage", "much"], "expected a size"),
        (["rollout", "sts/db", "--image", "web=web:2"], "the containers are db"),
        (["rollout", "sts/db", "--image", "db:1"], "nothing to change"),
        (["rollout", "status", "sts/db"], "no rollout of statefulset/db is in progress"),
        (["rollout", "sts/db"], "nothing to roll out"),
        (["rollout", "sts/db", "--image", "db:2", "--check-query", "up"], "needs --prometheus URL"),
        (["rollout", "sts/db", "--image", "db:2", "--leader", "db-7"], "not a pod of statefulset/db"),
        (["rollout", "sts/db", "--image", "db:2", "--leader", "db-1"], "db-2, db-0, db-1 restarted"),
        (["rollout", "sts/db", "--image", "db:2"], "the members cannot be queried (no query for"),
        (["rollout", "sts/db", "--image", "db:2", "--no-exec"], "the members are not queried (--no-exec)"),
    ],
    ids=lambda value: " ".join(value) if isinstance(value, list) else "",
)
def test_what_cannot_be_done_is_said(run: Run, words: list[str], answer: str) -> None:
    _, out, err = run(*words, *([] if "status" in words else ["--dry-run"]))
    assert answer in " ".join((out + err).split())


def test_the_hint_for_a_pod_that_does_not_exist_can_be_run(cluster: Cluster, run: Run) -> None:
    cluster.apply(
        "{apiVersion: v1, kind: ResourceQuota, metadata: {name: none}, spec: {hard: {pods: '0'}}}\n", NAMESPACE
    )
    cluster.world.client().delete("pods", NAMESPACE, "db-2")
    cluster.advance("2m")
    code, out, _ = run("rollout", "sts/db", "--image", "db:2", "--dry-run")
    cluster.world.client().delete("resourcequotas", NAMESPACE, "none")
    cluster.wait_for("statefulset/db", "rollout", within="30m", namespace=NAMESPACE)
    assert code == 1 and "db-2 does not exist: quorate diagnose statefulset/db -n shop" in out


def test_the_commands_within_the_notes_of_an_audit_name_the_cluster(cluster: Cluster, run: Run) -> None:
    _, out, _ = run("audit", "--check", "readiness-probe-missing")
    assert f"--template=FILE --kubeconfig {cluster.kubeconfig}`" in out


def test_the_status_names_the_bad_member_and_the_ways_on_and_back(cluster: Cluster, run: Run) -> None:

    code, out, _ = run("rollout", "sts/db", "--image", "db:2", "--canary", "--yes")
    assert code == 0, out
    code, out, _ = run("rollout", "status", "sts/db")
    assert code == 0, out
    assert "1 of 3 pods updated" in out
    annotate(cluster, "pods", "db-2", {"sim.quorate.dev/fault": "CrashLoopBackOff"})
    cluster.advance("5m")
    code, out, _ = run("rollout", "status", "sts/db")
    assert code == 1, out
    assert "db-2 is not ready: " in out
    assert "To abort:\n  quorate rollout abort statefulset/db -n shop --kubeconfig " in out
    code, out, _ = run("rollout", "promote", "sts/db", "--yes", "--timeout", "1m")
    assert code == 1, out
    assert out.count("the simulation failed") == 1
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
            "when this command asks you to, not before",
            {"template": {"spec": {"containers": [{"name": "db", "image": "db:3"}]}}},
        ),
    ],
    ids=["resize", "rollout"],
)
def test_what_to_commit_is_printed(
    cluster: Cluster, run: Run, words: list[str], how: str, spec: dict[str, object]
) -> None:
    mark = "argocd.argoproj.io/tracking-id"
    annotate(cluster, "statefulsets.apps", "db", {mark: "x"})
    code, out, _ = run(*words, "--dry-run")
    annotate(cluster, "statefulsets.apps", "db", {mark: None})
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
    words = ("claims", "restore-test", "sts/db", "--yes", "-o", "json", "--check-command")
    code, out, _ = run(*words, "true")
    assert (code, json.loads(out)["restoreTest"]["verdict"]) == (1, "failed")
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
    document = json.loads(out)["restoreTest"]
    assert (code, document["verdict"]) == (0, "restorable"), err
    assert document["dataAgeSeconds"] >= 3600
    assert document["readySeconds"] <= document["verifiedSeconds"]
    code, out, _ = run("claims", "restore-test", "--history", "-o", "json")
    assert [line["restoreTest"]["verdict"] for line in json.loads(out)["items"]] == ["restorable", "failed"]
    labels = 'namespace="shop",configmap="quorate-restore-drills",statefulset="db"'
    with closing(Watcher(connect(cluster.kubeconfig), WatchOptions(NAMESPACE), print)) as watcher:
        metrics = watcher.metrics().decode()
    assert f'quorate_restore_drill_seconds{{{labels},until="ready"}} {document["readySeconds"]}\n' in metrics
    assert f"quorate_restore_drill_size_bytes{{{labels}}} {2**30}\n" in metrics


@pytest.mark.parametrize(
    ("words", "answer"),
    [
        (["sts/other"], "no StatefulSet statefulset/other in namespace shop (found: statefulset/db)"),
        (["sts/db", "--timeout", "soon"], "--timeout: "),
        ([], "name one StatefulSet"),
    ],
    ids=lambda value: " ".join(value) if isinstance(value, list) else "",
)
def test_what_cannot_be_drilled_is_said(run: Run, words: list[str], answer: str) -> None:
    _, out, err = run("claims", "restore-test", *words, "--dry-run")
    assert answer in " ".join((out + err).split())


def test_a_command_asks_the_cluster_and_namespace_of_the_check(cluster: Cluster) -> None:
    client = connect(cluster.kubeconfig)
    program = "from quorate.sources.cluster.connect import connect; c = connect(); exit(f'{c.source} {c.namespace}')"
    check = UserChecks(client, "beside", (), None, shlex.join((sys.executable, "-c", program)))
    assert check("db-0").endswith(f"exited with code 1: {client.source} beside")


def test_claims_are_listed_for_people_and_programs(cluster: Cluster, run: Run) -> None:
    code, out, err = run("claims", "--all", "--price", "0.5", "-o", "json")
    assert code == 0, err
    rows = {row["name"]: row for row in json.loads(out)["claims"]}
    assert {name: (row["usedBy"], row["costPerMonth"]) for name, row in rows.items()} == {
        f"data-db-{n}": ([f"Pod/db-{n}"], 0.5) for n in range(3)
    }
    _, out, _ = run("claims")
    assert out == "None of the 3 PVCs in namespace shop is unused.\n"


@pytest.mark.parametrize(
    ("words", "code", "answer"),
    [
        (["delete", "data-db-0", "--yes"], 1, "pod/db-0 uses PVC data-db-0"),
        (["delete", "data-db-0"], 2, "there is no terminal: use --yes"),
        (["mark", "data-db-0"], 1, "pod/db-0 uses PVC data-db-0"),
        (["delete", "data-db-0", "--dry-run"], 1, "pod/db-0 uses PVC data-db-0"),
        (["backup", "pvc/data-db-0", "--dry-run"], 0, "Back up PVC data-db-0: create volumesnapshot/data-db-0-"),
        (["delete", "pv/none", "--dry-run"], 2, "pv/none not found"),
        (["delete", "pv/none", "data-db-0", "--dry-run"], 2, "either PVCs or PersistentVolumes"),
        (["mark"], 2, "name the PVCs"),
        (["data-db-7"], 2, "no PVC data-db-7 in namespace shop"),
        (["mark", "--keep-for", "soon"], 2, "--keep-for: not a duration"),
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
    code, out, err = run("claims", "delete", "left", "--dry-run", "--no-backup", "-o", "json")
    assert code == 0 and json.loads(out)["state"] == "planned" and json.loads(out)["notes"][0].startswith("left: it"), (
        err
    )
    assert run("claims", "left")[0] == 0


def test_a_refusal_to_delete_has_commands_for_the_same_cluster(cluster: Cluster, run: Run) -> None:
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    meta = {"name": "kept", "namespace": NAMESPACE, "annotations": {DELETE_AFTER: "2999-01-01T00:00:00Z"}}
    cluster.apply({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "spec": spec})
    code, out, _ = run("claims", "delete", "kept", "--dry-run", "-o", "json")
    assert code == 1
    assert f"claims unmark kept -n {NAMESPACE} --kubeconfig {cluster.kubeconfig}" in json.loads(out)["result"]


def test_a_restored_member_that_crashes_is_diagnosed(cluster: Cluster) -> None:
    log = "FATAL:  database files are incompatible with server"
    notes = {f"sim.quorate.dev/{k}": v for k, v in (("fault", "CrashLoopBackOff"), ("exit-code", "1"), ("log", log))}
    meta = {"name": "restored-0", "namespace": NAMESPACE, "annotations": notes}
    spec = {"containers": [{"name": "db", "image": "postgres:17"}]}
    cluster.apply({"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": spec})
    cluster.advance("5m")
    causes = causes_of(connect(cluster.kubeconfig, None), ObjectRef("Pod", NAMESPACE, "restored-0"))
    assert "restored-0 crashes: its data is of another version" in causes


# Verbs, input, and what must not be changed.


def written(cluster: Cluster) -> list[str]:
    """Return the versions of all objects that a change writes."""
    resources = ("statefulsets.apps", "persistentvolumeclaims", "configmaps")
    objects = (obj for resource in resources for obj in cluster.world.reader.list(resource, NAMESPACE))
    return [obj["metadata"]["resourceVersion"] for obj in objects]


@pytest.fixture
def offline(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Run:
    """Run a command beside db.json, without a cluster."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "none"))
    Path("db.json").write_text(json.dumps(statefulset()))

    def run(*words: str) -> tuple[int, str, str]:
        with pytest.raises(SystemExit) as ended:
            main(list(words))
        return int(ended.value.code or 0), *capsys.readouterr()

    return run


@pytest.mark.parametrize(
    ("line", "restarted"),
    [("rollout sts/db --image db:2", ["db-2", "db-1", "db-0"]), ("resize sts/db --storage 2Gi", [])],
)
def test_a_change_of_manifests_is_only_planned(offline: Run, line: str, restarted: list[str]) -> None:
    code, out, err = offline(*line.split(), "-f", "db.json", "-o", "json")
    document = json.loads(out)
    assert (code, document["state"], document["live"], document["plan"]["restarted"]) == (
        0,
        "planned",
        False,
        restarted,
    )
    assert "not a live cluster" in document["warnings"][0] and "Plan for statefulset/db in shop" in err


@pytest.mark.parametrize(
    ("line", "answer"),
    [
        ("rollout sts/db -f db.json", "--template db.json"),
        ("rollout sts/db -f db.json --image db:2 --yes", "--yes changes a live cluster"),
        ("claims delete pvc/data-db-0 db.json --yes", "--yes changes a live cluster"),
        ("resize sts/db -f db.json --adopt old --storage 2Gi", "--adopt cannot be combined"),
        ("rollout status sts/db --canary", "--canary"),
    ],
)
def test_manifests_are_not_taken_for_the_cluster(offline: Run, line: str, answer: str) -> None:
    code, out, err = offline(*line.split())
    assert (code, out) == (2, "") and answer in " ".join(err.split())


@pytest.mark.parametrize("target", ["cluster/pg", "sts/pg", "pod/pg-1"])
def test_pods_of_an_operator_without_a_statefulset_get_its_way(cluster: Cluster, run: Run, target: str) -> None:
    owner = {"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "name": "pg", "uid": "pg", "controller": True}
    meta = {"name": "pg-1", "namespace": NAMESPACE, "labels": {"cnpg.io/cluster": "pg"}, "ownerReferences": [owner]}
    cluster.apply(
        {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": {"containers": [{"name": "c", "image": "c:1"}]}}
    )
    code, _, err = run("resize", target, "--storage", "1Gi", "--dry-run")
    assert code == 2 and "raise spec.storage.size" in " ".join(err.split())


def test_a_template_of_another_namespace_is_an_error(run: Run, tmp_path: Path) -> None:
    manifest, file = statefulset(), tmp_path / "db.json"
    manifest["spec"]["template"]["spec"]["containers"][0]["image"] = "db:7"
    file.write_text(json.dumps(manifest))
    assert "has db=db:7" in run("rollout", "sts/db", "--template", str(file), "--dry-run")[1]
    manifest["metadata"]["namespace"] = "staging"
    file.write_text(json.dumps(manifest))
    code, _, err = run("rollout", "sts/db", "--template", str(file), "--dry-run")
    assert code == 2 and "it has statefulset/db in staging" in err


def test_all_namespaces_are_searched_and_options_may_precede_the_verb(cluster: Cluster, offline: Run) -> None:
    code, out, _ = offline("resize", "--kubeconfig", str(cluster.kubeconfig), "-A", "-o", "json", "status", "sts/db")
    assert (code, json.loads(out)["objects"]) == (0, [{"kind": "StatefulSet", "namespace": NAMESPACE, "name": "db"}])


def test_an_interrupted_resize_has_a_status_and_is_aborted(
    cluster: Cluster, run: Run, monkeypatch: pytest.MonkeyPatch
) -> None:
    def interrupt(*_: object) -> None:
        raise KeyboardInterrupt

    with monkeypatch.context() as patch:
        patch.setattr(ChangePrinter, "step", interrupt)
        code, out, _ = run("resize", "sts/db", "--field", "serviceName=other", "--yes")
    assert code == 130 and "quorate resize resume statefulset/db -n shop" in out
    code, out, _ = run("resize", "status", "sts/db")
    assert code == 0 and "resizing statefulset/db to serviceName other" in out and "next step: " in out
    assert run("resize", "sts/db", "--storage", "5Gi", "--yes")[0] == run("rollout", "status", "sts/db")[0] == 1
    assert "is rolled back" in run("resize", "abort", "sts/db", "--yes")[1]


def test_the_storage_class_of_a_claim_template_is_changed(cluster: Cluster, run: Run) -> None:
    assert "StorageClass fast not found" in run("resize", "sts/db", "--field", "storageClassName=fast", "--yes")[1]
    pods = [pod["metadata"]["uid"] for pod in cluster.world.reader.list("pods", NAMESPACE)]
    code, out, _ = run("resize", "sts/db", "--set", "storageClassName=retained", "--yes")
    assert code == 0 and "no data is moved, and data-db-0, data-db-1, data-db-2 keep their class" in out
    (template,) = (cluster.get("statefulset/db", NAMESPACE) or {})["spec"]["volumeClaimTemplates"]
    assert template["spec"]["storageClassName"] == "retained"
    assert [pod["metadata"]["uid"] for pod in cluster.world.reader.list("pods", NAMESPACE)] == pods


def test_a_dry_run_of_a_verb_writes_nothing(cluster: Cluster, run: Run) -> None:
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    cluster.apply(
        {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "old"}, "spec": spec}, NAMESPACE
    )
    assert run("rollout", "sts/db", "--image", "db:4", "--canary", "--yes")[0] == 0
    cluster.advance("5m")
    before = written(cluster)
    for line in ("rollout pause sts/db", "rollout abort sts/db", "claims mark pvc/old", "claims unmark pvc/old"):
        code, out, _ = run(*line.split(), "--dry-run", "-o", "json")
        assert (code, json.loads(out)["state"]) == (0, "planned")
    assert written(cluster) == before
    assert run("rollout", "abort", "sts/db", "--yes")[0] == 0


def test_what_a_dump_lacks_is_unknown(cluster: Cluster, offline: Run) -> None:
    resources = ("statefulsets.apps", "pods", "persistentvolumeclaims", "nodes", "storageclasses.storage.k8s.io")
    items = [obj for resource in resources for obj in cluster.world.reader.list(resource)]
    Path("dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    code, _, err = offline("rollout", "status", "sts/db", "--dump", "dump.json")
    assert code == 2 and "the input has no ConfigMaps" in err
    words = ("rollout", "sts/db", "--image", "db:9", "--dump", "dump.json", "-o", "markdown")
    code, _, err = offline(*words)
    assert code == 2 and "the result is unknown" in err and "persistentvolumes" in err
    items += cluster.world.reader.list("persistentvolumes")
    Path("dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
    code, out, err = offline(*words)
    assert code == 0 and "update db-0" in out and "poddisruptionbudgets.policy" in err


def test_a_kept_restore_test_is_cleaned_up_but_not_by_a_dry_run(run: Run) -> None:
    assert run("claims", "backup", "data-db-0")[0] == 0
    words = ("claims", "restore-test", "sts/db", "-o", "json")
    steps = ("--keep --yes", "--clean-up --dry-run", "--clean-up", "--clean-up")
    states = [json.loads(run(*words, *step.split())[1])["state"] for step in steps]
    assert states == ["starts", "planned", "done", "unneeded"]


def test_a_stuck_rollout_that_kubectl_began_is_not_reported_as_none(cluster: Cluster, run: Run) -> None:
    stuck = statefulset()
    stuck["metadata"]["name"] = "stuck"
    stuck["spec"] |= {"selector": {"matchLabels": {"app": "stuck"}}, "volumeClaimTemplates": [], "replicas": 2}
    stuck["spec"]["template"] = {
        "metadata": {"labels": {"app": "stuck"}},
        "spec": {"containers": [{"name": "db", "image": "db:1"}]},
    }
    cluster.apply(stuck)
    cluster.advance("2m")
    stuck["spec"]["template"]["spec"]["containers"][0]["image"] = "Invalid"
    cluster.apply(stuck)
    cluster.advance("2m")
    results = [run("rollout", *verb.split(), "sts/stuck") for verb in ("status", "pause", "abort --yes")]
    cluster.world.client().delete("statefulsets.apps", NAMESPACE, "stuck")
    cluster.advance("2m")
    for code, out, _ in results:
        assert code == 1 and "is not fully updated" in out and "quorate diagnose statefulset/stuck" in out


def test_a_misspelt_namespace_is_not_free_of_unused_claims(cluster: Cluster, offline: Run) -> None:
    code, out, _ = offline("claims", "-n", "shpo", "--kubeconfig", str(cluster.kubeconfig), "-o", "junit")
    assert code == 2 and "<error" in out and "there is no namespace shpo" in out


def test_the_plan_has_the_switchover_and_its_command(capsys: pytest.CaptureFixture[str]) -> None:
    obj = statefulset()
    obj["metadata"]["namespace"] = "default"
    obj["spec"]["template"]["spec"]["containers"][0]["image"] = "etcd:v3.6.5"
    with stepped_cluster(nodes=3, speed=1) as cluster:
        cluster.apply(obj)
        cluster.advance("3m")

        def run(*words: str) -> tuple[int, str]:
            with pytest.raises(SystemExit) as ended:
                main(["rollout", *words, "sts/db", "--kubeconfig", str(cluster.kubeconfig)])
            return int(ended.value.code or 0), " ".join(capsys.readouterr().out.split())

        code, out = run("--image", "etcd:v3.6.6", "--dry-run")
        assert (code, out.count("switch over from")) == (0, 1) and "etcdctl move-leader" in out
        code, out = run("--image", "etcd:v3.6.6", "--dry-run", "--no-switchover")
        assert "switch over from" not in out and "is restarted without a switchover" in out
        assert run("--image", "etcd:v3.6.6", "--dry-run", "--ignore-problem", "quota-full")[0] == 0
        cluster.world.client().patch("statefulsets.apps", "default", "db", {"spec": {"replicas": 0}})
        cluster.advance("2m")
        assert run("--image", "etcd:v3.6.6", "--yes")[0] == 0
