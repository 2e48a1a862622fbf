"""Values of well-known charts for manifests that were rendered elsewhere, and what their keys are chosen by."""

from pathlib import Path

import pytest
import yaml

from quorate.model.manifests import Manifest
from quorate.rehearse.chart_values.known_charts import known_charts, known_values_for, release_of
from quorate.rehearse.fixes import combine
from quorate.sources.chart_values.candidates import usual_values

ETCD = Path(__file__).parents[3] / "examples" / "etcd.yaml"
LABELS = {"helm.sh/chart": "etcd-12.0.1", "app.kubernetes.io/managed-by": "Helm", "app.kubernetes.io/instance": "db"}
TEMPLATE = "shop/charts/store/templates/statefulset.yaml"


def manifests(labels: dict[str, str], image: str = "bitnami/etcd:3.6") -> tuple[Manifest, ...]:
    """examples/etcd.yaml without its budget, as a chart of Bitnami labels it."""
    objects = [o for o in yaml.safe_load_all(ETCD.read_text()) if o["kind"] != "PodDisruptionBudget"]
    for obj in objects:
        obj["metadata"]["labels"] |= labels
        if obj["kind"] == "StatefulSet":
            obj["spec"]["template"]["spec"]["containers"][0]["image"] = image
    return tuple(Manifest("etcd.yaml", o) for o in objects)


@pytest.mark.parametrize(
    ("template", "values"),
    [
        ("", {"pdb": {"create": True, "maxUnavailable": 1}}),
        (TEMPLATE, {"store": {"pdb": {"create": True, "maxUnavailable": 1}}}),
    ],
)
def test_the_fix_of_a_known_chart_has_its_keys(template: str, values: dict) -> None:
    given = manifests(LABELS)
    position = next(i for i, m in enumerate(given) if m.obj["kind"] == "StatefulSet")
    fix, release = combine(given, "etcd"), release_of(given[position].obj, template)
    assert fix is not None and release is not None and release.name == "db"
    offered = known_values_for(fix, given[position].obj, release)
    assert offered is not None and offered.values == values and offered.ids == {"budget"}
    assert f"keys of etcd {known_charts()['etcd'][0].version}, not tested" in offered.heading
    assert ("of a subchart" in offered.heading) == (not template)
    assert offered.chart == ("shop" if template else "etcd-12.0.1")


def test_a_chart_of_another_publisher_is_not_taken_for_it() -> None:
    given = manifests(LABELS, "example.org/etcd:3.6")
    position = next(i for i, m in enumerate(given) if m.obj["kind"] == "StatefulSet")
    fix, release = combine(given, "etcd"), release_of(given[position].obj)
    assert fix is not None and release is not None
    assert known_values_for(fix, given[position].obj, release) is None


def test_manifests_without_the_labels_of_helm_are_from_no_chart() -> None:
    assert release_of(manifests({})[1].obj) is None


def test_every_known_chart_has_values_for_budgets_or_placement() -> None:
    fields = {"budget": {}, "topologySpreadConstraints": [{}]}
    for name, charts in known_charts().items():
        for chart in charts:
            found = [c for field, value in fields.items() for c in usual_values(field, value, chart.keys, ())]
            assert found, name
