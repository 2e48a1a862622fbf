"""quorate diagnose --fix, against a served cluster by its kubeconfig."""

import json
import sys
from collections.abc import Callable, Iterator
from typing import Any
from urllib.parse import urlsplit

import pytest
import urllib3
import yaml
from tests.stepped import stepped_cluster

from quorate.cli.main import main
from quorate.testing import Cluster

SET = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  serviceName: web
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: {NOTE}}
    spec: {containers: [{name: main, image: nginx}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {clusterIP: None, selector: {app: web}, ports: [{port: 80}]}
"""
BAD = '"sim.quorate.dev/fault": CrashLoopBackOff'
Run = Callable[..., tuple[int, str, str]]


@pytest.fixture
def cluster() -> Iterator[Cluster]:
    with stepped_cluster(nodes=3, speed=30) as made:
        made.apply(SET.replace("NOTE", ""))
        made.wait_for("statefulset/web", "rollout", within="5m")
        yield made


@pytest.fixture
def ill(cluster: Cluster) -> Cluster:
    cluster.apply(SET.replace("NOTE", BAD))
    cluster.advance("5m")
    return cluster


@pytest.fixture
def run(cluster: Cluster, capsys: pytest.CaptureFixture[str]) -> Run:
    def run(*words: str, target: str = "sts/web") -> tuple[int, str, str]:
        with pytest.raises(SystemExit) as ended:
            main(["diagnose", *([target] if target else []), "--kubeconfig", str(cluster.kubeconfig), *words])
        out, err = capsys.readouterr()
        code = ended.value.code
        return int(code or 0), out, err

    return run


class Requests(list[tuple[str, str, bytes]]):
    """(method, path with query, body) of all requests."""

    @property
    def writes(self) -> list[tuple[str, str, bytes]]:
        return [r for r in self if r[0] not in ("GET", "HEAD")]


@pytest.fixture
def requests(monkeypatch: pytest.MonkeyPatch) -> Requests:
    recorded = Requests()
    real = urllib3.PoolManager.request

    def request(self: Any, method: str, url: str, **more: Any) -> Any:
        at = urlsplit(url)
        recorded.append((method, f"{at.path}?{at.query}", more.get("body") or b""))
        return real(self, method, url, **more)

    monkeypatch.setattr(urllib3.PoolManager, "request", request)
    return recorded


def test_without_fix_nothing_but_reads_and_dry_runs(ill: Cluster, run: Run, requests: Requests) -> None:
    code, out, _ = run()
    assert code == 1 and "accepted by a server-side dry run" in out
    assert [(method, "dryRun=All" in path) for method, path, _ in requests.writes] == [("PATCH", True)]


def test_a_dry_run_asks_the_server_and_changes_nothing(ill: Cluster, run: Run, requests: Requests) -> None:
    before = ill.get("statefulset/web")
    code, out, _ = run("--fix", "--dry-run")
    assert code == 1
    assert all("dryRun=All" in path or b'"dryRun":["All"]' in body for _, path, body in requests.writes)
    assert len(requests.writes) == 2
    assert "-        sim.quorate.dev/fault: CrashLoopBackOff" in out
    assert "- pod/web-2" in out and "nothing was changed" in out
    after = ill.get("statefulset/web")
    assert before is not None and after is not None and before["spec"] == after["spec"]


def test_yes_applies_the_fix(ill: Cluster, run: Run) -> None:
    code, out, err = run("--fix", "--yes", "-o", "json")
    (report,) = (envelope := json.loads(out))["fixes"]
    assert (code, envelope["exitCode"], report["state"], report["after"]) == (0, 0, "fixed", "ready"), report
    assert envelope["kind"] == "FixReport"
    assert report["object"] == {"kind": "StatefulSet", "namespace": "default", "name": "web"}
    assert report["plan"]["remedy"] == "fix-then-delete" and report["plan"]["risks"]
    assert [s["verb"] for s in report["steps"]] == ["patch", "watch", "delete"]
    assert {s["state"] for s in report["steps"]} == {"done"} and report["left"] == []
    assert "Plan:" in err, "what is no answer is not on stdout"
    template = (ill.get("statefulset/web") or {})["spec"]["template"]
    assert not template["metadata"].get("annotations")
    code, out, _ = run("--fix", "--yes", "-o", "yaml")
    assert code == 0 and yaml.safe_load(out)["fixes"][0]["state"] == "needless"


@pytest.mark.parametrize(("answer", "code"), [("y", 0), ("n", 1), ("", 1)])
def test_the_user_is_asked(
    cluster: Cluster, ill: Cluster, run: Run, monkeypatch: pytest.MonkeyPatch, answer: str, code: int
) -> None:
    monkeypatch.setattr(sys.stdin, "isatty", lambda: True, raising=False)
    monkeypatch.setattr("builtins.input", lambda: answer)
    ended, out, _ = run("--fix")
    assert ended == code
    assert f"Apply this plan to {cluster.url} (context quorate)? [y/N]" in out
    assert ("Nothing was changed" in out) == bool(code)


def test_a_fix_keeps_to_its_cluster(ill: Cluster, run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """While the user reads the question, the kubeconfig gets another current context."""

    def switch_context() -> str:
        config = yaml.safe_load(ill.kubeconfig.read_text())
        config["clusters"].append({"name": "other", "cluster": {"server": "https://127.0.0.1:1"}})
        config["contexts"].append({"name": "other", "context": {"cluster": "other", "user": "other"}})
        ill.kubeconfig.write_text(yaml.safe_dump({**config, "current-context": "other"}))
        return "y"

    monkeypatch.setattr(sys.stdin, "isatty", lambda: True, raising=False)
    monkeypatch.setattr("builtins.input", switch_context)
    code, out, err = run("--fix")
    assert code == 0, (out, err)


@pytest.mark.parametrize(
    ("words", "message"),
    [
        (["--yes"], "--yes requires --fix"),
        (["--dry-run"], "--dry-run requires --fix"),
        (["--remedy", "undo"], "--remedy requires --fix"),
        (["--param", "to=1"], "--param requires --fix"),
        (["--fix"], "there is no terminal"),
        (["--fix", "--yes", "--dry-run"], "--yes cannot be used with --dry-run"),
        (["--fix", "--yes", "--dump", "."], "--fix needs a live cluster"),
        (["--fix", "--yes", "--watch"], "remove --watch"),
        (["--fix", "--yes", "--timeout", "soon"], "--timeout"),
        (["--fix", "--yes", "--param", "to"], "write it as KEY=VALUE"),
    ],
)
def test_options_that_exclude_each_other(
    words: list[str], message: str, capsys: pytest.CaptureFixture[str], tmp_path: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "none"))
    with pytest.raises(SystemExit) as ended:
        main(["diagnose", "sts/web", *words])
    assert ended.value.code == 2
    assert message in capsys.readouterr().err


def test_missing_write_permission(capsys: pytest.CaptureFixture[str]) -> None:
    with stepped_cluster(nodes=3, speed=30, authorization="rbac") as made:
        made.apply(SET.replace("NOTE", ""))
        made.wait_for("statefulset/web", "rollout", within="5m")
        made.apply(
            """
apiVersion: v1
kind: ServiceAccount
metadata: {name: reader}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: reader, namespace: default}]
"""
        )
        made.apply(SET.replace("NOTE", BAD))
        made.advance("5m")
        with pytest.raises(SystemExit) as ended:
            main(
                [
                    "diagnose",
                    "sts/web",
                    "--kubeconfig",
                    str(made.kubeconfig_of("reader")),
                    "--fix",
                    "--yes",
                    "-o",
                    "json",
                ]
            )
        (report,) = json.loads(capsys.readouterr().out)["fixes"]
        assert ended.value.code == 2 and report["state"] == "refused"
        assert "403" in report["message"] and 'cannot patch resource "statefulsets"' in report["message"]


def test_a_remedy_by_name(cluster: Cluster, run: Run) -> None:
    cluster.apply(SET.replace("NOTE", "").replace("nginx", "etcd:3"))  # of a web server one pod is enough
    cluster.wait_for("statefulset/web", "rollout", within="5m")
    code, out, _ = run("--fix", "--yes", "--remedy", "scale", "--param", "to=5")
    assert code == 0 and "scale statefulset/web from 3 to 5" in out
    scaled = cluster.get("statefulset/web") or {}
    assert scaled["spec"]["replicas"] == 5
    assert "quorate-fix" not in {m["manager"] for m in scaled["metadata"]["managedFields"]}
    code, out, _ = run("--fix", "--yes", "--remedy", "scale", "--param", "to=1")
    assert code == 2 and "would be down together, and the group can lose 2" in " ".join(out.split())
    code, out, _ = run("--fix", "--yes", "--no-exec", "--remedy", "scale", "--param", "to=1")
    assert code == 2 and "majority is 3" in out


def test_a_remedy_reads_the_lists_that_the_diagnosis_has_spared(cluster: Cluster, run: Run) -> None:
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    cluster.apply([{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "left"}, "spec": spec}])
    _, out, err = run("--fix", "--remedy", "remove-claim", "--param", "claim=left", "--dry-run")
    assert "delete PVC left" in out, err
