"""quorate rehearse --write-fixes: a kustomization that kubectl builds."""

import shutil
import subprocess
from io import BytesIO, TextIOWrapper
from pathlib import Path

import pytest
import yaml

from quorate.cli.main import main

EXAMPLES = Path(__file__).parents[2] / "examples"
KUBECTL = shutil.which("kubectl")


def run(*arguments: str) -> int:
    with pytest.raises(SystemExit) as end:
        main(["rehearse", "--drill", "node-drain", *arguments])
    return int(end.value.code or 0)


@pytest.mark.kubectl
@pytest.mark.skipif(KUBECTL is None, reason="no kubectl here")
@pytest.mark.parametrize("overlay", [False, True])
def test_kubectl_builds_the_manifests_with_all_fixes(tmp_path: Path, capsys, overlay: bool) -> None:
    text = (EXAMPLES / "etcd.yaml").read_text().replace("maxUnavailable: 1", "minAvailable: 3")
    base, fixed = tmp_path / "base", tmp_path / "new" / "fixed"
    base.mkdir()
    (base / "etcd.yaml").write_text(text)
    (base / "kustomization.yaml").write_text("resources: [etcd.yaml]")
    assert run(*(("-k", str(base)) if overlay else (str(base / "etcd.yaml"),)), "--write-fixes", str(fixed)) == 1
    assert capsys.readouterr().err.endswith(f"kubectl diff -k {fixed}\n")
    assert (fixed / "manifests.yaml").exists() != overlay
    assert KUBECTL is not None
    built = subprocess.run([KUBECTL, "kustomize", str(fixed)], capture_output=True, text=True, check=True).stdout
    objects = {o["kind"]: o for o in yaml.safe_load_all(built)}
    budget = objects["PodDisruptionBudget"]["spec"]
    assert budget["maxUnavailable"] == 1 and "minAvailable" not in budget
    assert len(objects) == len(list(yaml.safe_load_all(text)))


@pytest.mark.kubectl
@pytest.mark.skipif(KUBECTL is None, reason="no kubectl here")
def test_a_preferred_spread_becomes_a_required_one(tmp_path: Path) -> None:
    text = (EXAMPLES / "etcd.yaml").read_text()
    (tmp_path / "etcd.yaml").write_text(
        text.replace("DoNotSchedule", "ScheduleAnyway").replace("maxSkew: 1", "maxSkew: 2")
    )
    assert run(str(tmp_path / "etcd.yaml"), "--drill", "zone-loss", "--write-fixes", str(tmp_path / "fixed")) == 1
    assert KUBECTL is not None
    built = subprocess.run([KUBECTL, "kustomize", str(tmp_path / "fixed")], capture_output=True, text=True, check=True)
    (stateful_set,) = (o for o in yaml.safe_load_all(built.stdout) if o["kind"] == "StatefulSet")
    (constraint,) = stateful_set["spec"]["template"]["spec"]["topologySpreadConstraints"]
    assert (constraint["maxSkew"], constraint["whenUnsatisfiable"]) == (1, "DoNotSchedule")


def test_a_release_of_a_chart_gets_a_file_of_values(tmp_path: Path, capsys) -> None:
    labels = "labels: {helm.sh/chart: etcd-12.0.1, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/instance: db, "
    text = (EXAMPLES / "spoiled" / "etcd-no-budget.yaml").read_text().replace("labels: {", labels)
    (tmp_path / "etcd.yaml").write_text(text.replace("registry.k8s.io/etcd", "bitnami/etcd"))
    assert run(str(tmp_path / "etcd.yaml"), "--write-fixes", str(tmp_path / "fixed")) == 1
    written = (tmp_path / "fixed" / "values-db.yaml").read_text()
    assert yaml.safe_load(written) == {"pdb": {"create": True, "maxUnavailable": 1}}
    assert "# Fixes as values of chart etcd-12.0.1 (keys of etcd" in written
    output = capsys.readouterr()
    assert f"as values of a chart: {tmp_path / 'fixed' / 'values-db.yaml'}\n" in output.err
    assert "pdb: {create: true, maxUnavailable: 1}" in output.out and "or a new object:" in output.out


@pytest.mark.skipif(shutil.which("helm") is None, reason="no helm here")
def test_the_drills_pass_with_the_written_values(tmp_path: Path, capsys, monkeypatch) -> None:
    (tmp_path / "db" / "templates").mkdir(parents=True)
    (tmp_path / "db" / "Chart.yaml").write_text("apiVersion: v2\nname: db\nversion: 1.2.3\n")
    (tmp_path / "db" / "values.yaml").write_text("podDisruptionBudget: {maxUnavailable: 1}\n")
    monkeypatch.setattr("sys.stdin", TextIOWrapper(BytesIO(b"podDisruptionBudget: {maxUnavailable: 3}")))
    text = (EXAMPLES / "etcd.yaml").read_text()
    template = text.replace("maxUnavailable: 1", "maxUnavailable: {{ .Values.podDisruptionBudget.maxUnavailable }}")
    (tmp_path / "db" / "templates" / "etcd.yaml").write_text(template)
    chart = ("--chart", str(tmp_path / "db"))
    assert run(*chart, "--values", "-", "--write-fixes", str(tmp_path / "fixed")) == 1
    assert "as values of chart db:\n     podDisruptionBudget: {maxUnavailable: 1}\n" in capsys.readouterr().out
    assert run(*chart, "--values", str(tmp_path / "fixed" / "values-db.yaml")) == 0


@pytest.mark.skipif(shutil.which("helm") is None, reason="no helm here")
def test_a_fix_that_only_the_chart_can_make_is_a_file_of_values(tmp_path: Path, capsys) -> None:
    (tmp_path / "qdrant" / "templates").mkdir(parents=True)
    (tmp_path / "qdrant" / "Chart.yaml").write_text("apiVersion: v2\nname: qdrant\nversion: 1.2.3\n")
    (tmp_path / "qdrant" / "values.yaml").write_text("config: {storage: {collection: {replication_factor: 1}}}\n")
    text = (EXAMPLES / "etcd.yaml").read_text().replace("registry.k8s.io/etcd", "qdrant/qdrant")
    settings = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata: {c: '{{ toJson .Values.config }}'}\n---\n"
    (tmp_path / "qdrant" / "templates" / "all.yaml").write_text(settings + text)
    given = ("--chart", str(tmp_path / "qdrant"), "--drill", "pod-delete")
    assert run(*given, "--write-fixes", str(tmp_path / "fixed")) == 1
    assert [f.name for f in (tmp_path / "fixed").iterdir()] == ["values-qdrant.yaml"]
    assert "kubectl diff" not in capsys.readouterr().err
    assert run(*given, "--values", str(tmp_path / "fixed" / "values-qdrant.yaml")) == 0


def test_nothing_is_overwritten(tmp_path: Path, capsys) -> None:
    (tmp_path / "mine").write_text("")
    assert run(str(EXAMPLES / "etcd.yaml"), "--write-fixes", str(tmp_path)) == 2
    assert "it already exists, and is not overwritten" in capsys.readouterr().err
    assert [f.name for f in tmp_path.iterdir()] == ["mine"]


def test_nothing_is_written_without_a_fix(tmp_path: Path, capsys) -> None:
    assert run(str(EXAMPLES / "etcd.yaml"), "--write-fixes", str(tmp_path / "fixed")) == 0
    assert "no fix improves a verdict" in capsys.readouterr().err and not (tmp_path / "fixed").exists()
