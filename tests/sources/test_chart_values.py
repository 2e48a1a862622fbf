"""Which values a chart has: those of values.yaml and of its templates, in folders, archives and subcharts."""

import tarfile
from pathlib import Path

import pytest

from quorate.model.manifests import Chart
from quorate.sources.manifests.rendering import values_of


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
