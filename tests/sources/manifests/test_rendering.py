"""Kustomizations and charts, built with the user's tools, and the values that a chart has."""

import os
import tarfile
from collections.abc import Callable
from pathlib import Path

import pytest

from quorate.model.manifests import Chart
from quorate.sources.manifests.reader import ManifestError, read_manifests
from quorate.sources.manifests.rendering import (
    RenderError,
    build_kustomization,
    helm_arguments,
    render_chart,
    values_of,
)

# Charts are rendered by the helm in PATH, kustomizations by kubectl or kustomize.

Program = Callable[[str, str], None]


@pytest.fixture
def program(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Program:
    """program(name, script) puts a program into PATH, which has no others but the system's shell."""
    folder = tmp_path / "bin"
    folder.mkdir()
    (folder / "sh").symlink_to("/bin/sh")
    (folder / "cat").symlink_to("/bin/cat")
    monkeypatch.setenv("PATH", str(folder))

    def add(name: str, script: str) -> None:
        (folder / name).write_text(f"#!/bin/sh\n{script}\n")
        (folder / name).chmod(0o755)

    return add


def test_a_chart_is_rendered_as_helm_would_install_it(program: Program, tmp_path: Path) -> None:
    program(
        "helm",
        f"""echo "$@" > {tmp_path}/arguments; cat <<'END'
---
# Source: db/templates/set.yaml
apiVersion: v1
kind: Service
metadata: {{name: a}}
---
# Source: db/charts/mq/templates/set.yaml
apiVersion: v1
kind: Service
metadata: {{name: b}}
END""",
    )
    chart = Chart("charts/db", ("prod.yaml",), ("replicas=3", "a=b"), namespace="shop")
    assert [m.source for m in read_manifests([], chart=chart)] == [
        "charts/db/templates/set.yaml",
        "charts/db/charts/mq/templates/set.yaml",
    ]
    arguments, _, served = (tmp_path / "arguments").read_text().partition(" --api-versions ")
    assert arguments == (
        "template db charts/db -f prod.yaml --set replicas=3 --set a=b --namespace shop "
        "--include-crds --kube-version 1.36.0"
    )
    assert "policy/v1/PodDisruptionBudget" in served.split(",")


@pytest.mark.parametrize(
    ("kind", "hook", "stays"),
    [
        ("StatefulSet", "post-install,post-upgrade", True),
        ("StatefulSet", "pre-install, helm.sh/hook-delete-policy: before-hook-creation", True),
        ("ConfigMap", "pre-install, helm.sh/hook-delete-policy: hook-succeeded", False),
        ("StatefulSet", "pre-upgrade", False),
        ("Job", "post-install", False),
        ("Pod", "test", False),
    ],
)
def test_hooks_that_stay_after_an_installation(program: Program, kind: str, hook: str, stays: bool) -> None:
    hook = hook if ", " in hook else f"'{hook}'"
    annotations = f"{{helm.sh/hook: {hook}}}"
    program(
        "helm", f"cat <<'END'\napiVersion: v1\nkind: {kind}\nmetadata: {{name: a, annotations: {annotations}}}\nEND"
    )
    assert len(read_manifests([], chart=Chart("db"))) == stays


@pytest.mark.parametrize(
    ("path", "release"),
    [
        ("charts/db/", "db"),
        ("kafka-3.2.1.tgz", "kafka"),
        ("oci://example.org/charts/redis-ha", "redis-ha"),
        ("my.tgz", "my"),
        ("charts/My_db+charts/", "my-db-charts"),
    ],
)
def test_the_release_is_called_like_the_chart(path: str, release: str) -> None:
    assert helm_arguments(Chart(path)) == [release, path]


def test_without_helm_the_message_has_the_command_for_elsewhere(program: Program) -> None:
    with pytest.raises(
        RenderError, match=r"helm is not in PATH.*: helm template db 'my charts/db' \| quorate rehearse -$"
    ):
        render_chart(Chart("my charts/db"))


@pytest.mark.parametrize(
    ("script", "message"),
    [
        ('echo "level=WARN old" >&2; echo "Error: no such\n  value" >&2; exit 1', "db: helm template: no such value"),
        (
            'echo "Error: found in Chart.yaml, but missing in charts/ directory: mq, sql" >&2; exit 1',
            "db: charts that it needs are missing (mq, sql): helm dependency build db",
        ),
        ("exit 3", "db: helm template: exit code 3"),
    ],
)
def test_errors_of_helm_are_one_line(program: Program, script: str, message: str) -> None:
    program("helm", script)
    with pytest.raises(RenderError) as refused:
        render_chart(Chart("db"))
    assert str(refused.value) == message


def test_kustomize_takes_the_place_of_kubectl(program: Program) -> None:
    program("kustomize", 'echo "$@"')
    assert build_kustomization("base") == "build -- base\n"
    program("kubectl", 'echo "error: must specify --enable-helm" >&2; exit 1')
    with pytest.raises(RenderError, match=r"kubectl kustomize --enable-helm base \| quorate rehearse -"):
        build_kustomization("base")


@pytest.mark.skipif(not any(Path(p, "helm").exists() for p in os.get_exec_path()), reason="helm is not installed")
def test_a_real_chart(tmp_path: Path) -> None:
    (tmp_path / "templates").mkdir()
    (tmp_path / "Chart.yaml").write_text("apiVersion: v2\nname: db\nversion: 1.0.0\n")
    template = "apiVersion: v1\nkind: Service\nmetadata: {name: %s%s}\n"
    (tmp_path / "templates" / "a.yaml").write_text(template % ("{{ .Release.Name }}-{{ .Values.a }}", ""))
    (tmp_path / "templates" / "hook.yaml").write_text(template % ("b", ", annotations: {helm.sh/hook: test}"))
    found = read_manifests([], chart=Chart(str(tmp_path), settings=("a=c",), release="r"))
    assert [(m.source, m.obj["metadata"]["name"]) for m in found] == [(f"{tmp_path}/templates/a.yaml", "r-c")]
    with pytest.raises(ManifestError, match="helm template: "):
        read_manifests([], chart=Chart(str(tmp_path / "templates")))


# Which values a chart has: those of values.yaml and of its templates, in folders, archives and subcharts.


def write_chart(folder: Path, name: str, values: str, more: str = "") -> Path:
    (folder / "templates").mkdir(parents=True)
    (folder / "Chart.yaml").write_text(f"name: {name}\nversion: 1.0.0\n{more}")
    (folder / "values.yaml").write_text(values)
    (folder / "templates" / "set.yaml").write_text(
        "replicas: {{ .Values.replicas }}\n{{ .Values.pod.affinity | toYaml }}\n"
    )
    return folder


def pack(chart: Path, archive: Path) -> None:
    with tarfile.open(archive, "w:gz") as tar:
        tar.add(chart, "packed")


@pytest.mark.parametrize("packed", [False, True])
def test_values_of_a_chart_and_of_a_subchart_by_its_alias(tmp_path: Path, packed: bool) -> None:
    dependencies = "dependencies: [{name: db, alias: store}, {name: mq}]"
    shop = write_chart(tmp_path / "shop", "shop", "replicas: 2\nstore: {replicas: 1}", dependencies)
    write_chart(shop / "charts" / "mq", "mq", "")
    pack(write_chart(tmp_path / "db", "db", "pod: {name: x}"), shop / "charts" / "db-1.0.0.tgz")
    path = shop
    if packed:
        path = tmp_path / "shop-1.0.0.tgz"
        pack(shop, path)
    chart = Chart(str(path))
    assert values_of(chart) == {"replicas": 2, "store": {"replicas": 1}, "pod": {"affinity": {}}}
    assert values_of(chart, ("store",)) == {"replicas": {}, "pod": {"name": "x", "affinity": {}}}
    assert values_of(chart, ("mq",)) == {"replicas": {}, "pod": {"affinity": {}}}
    assert values_of(chart, ("other",)) == {}


def test_an_archive_is_read_within_a_limit(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("quorate.sources.manifests.rendering.MAX_CHART", 1 << 20)
    (tmp_path / "values.yaml").write_text("#" * (2 << 20))
    with tarfile.open(tmp_path / "db.tgz", "w:gz") as archive:
        archive.add(tmp_path / "values.yaml", "db/values.yaml")
    with pytest.raises(RenderError, match="expands to more than 1 MB"):
        values_of(Chart(str(tmp_path / "db.tgz")))
