"""The shipped JSON is what the tool makes, fits the models of Grafana's SDK, and has a layout and options that Grafana can show."""

import json
import re
from collections.abc import Iterator
from enum import Enum
from functools import cache
from importlib import resources
from itertools import product
from typing import Any, Union, get_args, get_origin, get_type_hints

import pytest
from grafana_foundation_sdk.cog.plugins import register_default_plugins
from grafana_foundation_sdk.models import dashboard as classic_model
from grafana_foundation_sdk.models import dashboardv2 as v2_model
from tests.monitoring.dashboards.reading import queries_of
from tools.dashboards.files import files

from quorate.kube import Obj
from quorate.monitoring.dashboards import NAMES, dashboard

each_dashboard = pytest.mark.parametrize("name", NAMES)


def test_the_shipped_files_are_what_the_tool_makes() -> None:
    folder = resources.files("quorate.monitoring.dashboards")
    shipped = {file.name: file.read_text() for file in folder.iterdir() if file.name.endswith(".json")}
    stale = [name for name, text in files().items() if shipped.pop(name, "") != text]
    assert not stale and not shipped, "run: python -m tools.dashboards"


def violations(document: Obj) -> list[str]:
    """Return what the SDK's models do not know: fields that are lost in a round trip, and values that their type lacks."""
    register_default_plugins()
    given = document.get("spec", document)
    model = (v2_model if "spec" in document else classic_model).Dashboard.from_json(given)
    found = [*_lost(given, json.loads(json.dumps(model, default=_plain)), ""), *_mistyped(model)]
    # The SDK has no model for the query of a Prometheus variable, and reads it as that of a panel.
    return [path for path in found if path != ".variables.spec.query.spec.query"]


def _plain(model: Any) -> Any:
    """The SDK reads the group and the version of a panel in schema v2 as sets of one string."""
    return min(model) if isinstance(model, set) else model.to_json()


def _lost(given: Any, kept: Any, path: str) -> Iterator[str]:
    if isinstance(given, dict) and isinstance(kept, dict):
        for key, value in given.items():
            yield from _lost(value, kept.get(key), f"{path}.{key}")
    elif isinstance(given, list) and isinstance(kept, list):
        for a, b in zip(given, kept, strict=True):
            yield from _lost(a, b, path)
    elif given != kept:
        yield path


def _mistyped(model: Any) -> Iterator[str]:
    if isinstance(model, list | dict):
        for item in model.values() if isinstance(model, dict) else model:
            yield from _mistyped(item)
    elif hasattr(model, "to_json"):
        for field, hint in _hints(type(model)).items():
            value = getattr(model, field)
            value = _plain(value) if isinstance(value, set) else value
            if value is not None and len(hint) == 1 and isinstance(kind := hint[0], type):
                if issubclass(kind, Enum):
                    fits = value in list(kind)
                else:
                    fits = kind not in (bool, int, float, str) or isinstance(
                        value, (int, float) if kind is float else kind
                    )
                if not fits:
                    yield f"{type(model).__name__}.{field}: {value!r}"
            yield from _mistyped(value)


@cache
def _hints(model: type) -> dict[str, list[Any]]:
    """Return field -> its types, apart from None."""
    hints = get_type_hints(model)
    return {
        f: [t for t in (get_args(h) if get_origin(h) is Union else [h]) if t is not type(None)]
        for f, h in hints.items()
    }


@each_dashboard
@pytest.mark.parametrize("schema", ["classic", "v2"])
def test_a_dashboard_fits_the_models_of_the_sdk(name: str, schema: str) -> None:
    assert violations(dashboard(name, schema)) == []


@pytest.mark.parametrize(
    ("schema", "good", "bad"),
    [
        ("classic", '"gridPos"', '"gridPosition"'),
        ("classic", '"mergeValues"', '"merge"'),
        ("classic", '"expr"', '"query"'),
        ("classic", '"stepAfter"', '"steps"'),
        ("classic", '"w": 12', '"w": "12"'),
        ("v2", '"width"', '"w"'),
        ("v2", '"onTimeRangeChanged"', "2"),
    ],
)
def test_the_models_find_a_planted_mistake(schema: str, good: str, bad: str) -> None:
    assert violations(json.loads(json.dumps(dashboard("on-call", schema)).replace(good, bad)))


@each_dashboard
def test_the_panels_cover_the_grid_once(name: str) -> None:
    panels = dashboard(name)["panels"]
    places = [panel["gridPos"] for panel in panels]
    cells = [
        cell for at in places for cell in product(range(at["y"], at["y"] + at["h"]), range(at["x"], at["x"] + at["w"]))
    ]
    assert sorted(cells) == list(product(range(max(cells)[0] + 1), range(24)))
    assert places == sorted(places, key=lambda at: (at["y"], at["x"])), (
        "a panel belongs to the row before it in the list"
    )
    assert len({panel["id"] for panel in panels}) == len({panel["title"] for panel in panels}) == len(panels)


@each_dashboard
def test_each_panel_explains_itself(name: str) -> None:
    for panel in dashboard(name)["panels"]:
        assert panel["type"] == "row" or panel["description"].endswith("."), panel["title"]
        if "targets" in panel:
            defaults, is_now = panel["fieldConfig"]["defaults"], panel["type"] in ("stat", "table")
            assert "Needs" in defaults["noValue"] or re.fullmatch("No .*alert.*", defaults["noValue"]), panel["title"]
            assert all(t["instant"] == is_now != t["range"] and (is_now or t["legendFormat"]) for t in panel["targets"])
            assert panel["type"] != "state-timeline" or defaults["color"]["mode"] == "fixed"


@each_dashboard
def test_variables_and_links_lead_somewhere(name: str) -> None:
    document = dashboard(name)
    text, variables = json.dumps(document), [variable["name"] for variable in document["templating"]["list"]]
    assert variables[:4] == ["datasource", "cluster", "namespace", "statefulset"]
    assert set(re.findall(r"\$\{?([a-z]\w*)", text)) == set(variables)
    assert set(re.findall(r'"uid": "(.*?)"', text)) == {f"quorate-{name}", "${datasource}"}
    others = {dashboard(other)["uid"] for other in NAMES if other != name}
    assert {re.split(r"[/?]", link["url"])[2] for link in document["links"]} == others
    assert "inControlsMenu" not in text


@each_dashboard
def test_schema_v2_has_the_same_queries_and_places(name: str) -> None:
    classic, spec = dashboard(name), dashboard(name, "v2")["spec"]
    exprs = re.findall(r'"expr": ("(?:[^"\\]|\\.)*")', json.dumps(spec))
    assert sorted(map(json.loads, exprs)) == sorted(q.expr for q in queries_of(name, classic) if q.title[0] != "$")
    places, top = [], 0
    for row in spec["layout"]["spec"]["rows"]:
        items = [item["spec"] for item in row["spec"]["layout"]["spec"]["items"]]
        places.append((row["spec"]["title"], {"x": 0, "y": top, "w": 24, "h": 1}))
        for at in items:
            title = spec["elements"][at["element"]["name"]]["spec"]["title"]
            places.append((title, {"x": at["x"], "y": top + 1 + at["y"], "w": at["width"], "h": at["height"]}))
        top += 1 + max(at["y"] + at["height"] for at in items)
    assert places == [(panel["title"], panel["gridPos"]) for panel in classic["panels"]]
