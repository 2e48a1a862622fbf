"""Kustomizations and charts, built with the user's tools, and the values that a chart has."""

import shutil
import tarfile
from pathlib import Path

import pytest

from quorate.model.manifests import Chart
from quorate.sources.manifests.programs import RenderError
from quorate.sources.manifests.reader import ManifestError, read_manifests
from quorate.sources.manifests.rendering import release_name, render, values_of

pytestmark = pytest.mark.skipif(not shutil.which("helm"), reason="helm is not installed")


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
def test_hooks_that_stay_after_an_installation(tmp_path: Path, kind: str, hook: str, stays: bool) -> None:
    hook = hook if ", " in hook else f"'{hook}'"
    annotations = f"{{helm.sh/hook: {hook}}}"
    chart = write_chart(tmp_path / "db", "db", "")
    (chart / "templates/set.yaml").write_text(
        f"apiVersion: v1\nkind: {kind}\nmetadata: {{name: a, annotations: {annotations}}}"
    )
    assert len(render(Chart(str(chart)))) == stays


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
    assert release_name(Chart(path)) == release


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
    monkeypatch.setattr("quorate.sources.manifests.chart_files.MAX_CHART", 1 << 20)
    (tmp_path / "values.yaml").write_text("#" * (2 << 20))
    with tarfile.open(tmp_path / "db.tgz", "w:gz") as archive:
        archive.add(tmp_path / "values.yaml", "db/values.yaml")
    with pytest.raises(RenderError, match="expands to more than 1 MB"):
        values_of(Chart(str(tmp_path / "db.tgz")))
