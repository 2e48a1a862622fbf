"""The same dashboard in schema v2, which keeps the panels apart from their layout."""

from typing import Any

from grafana_foundation_sdk.models import dashboardv2 as v2
from grafana_foundation_sdk.models import resource

Json = dict[str, Any]
SORTS = {1: v2.VariableSort.ALPHABETICAL_ASC, 3: v2.VariableSort.NUMERICAL_ASC}


def to_v2(classic: Json) -> resource.Manifest:
    """Return the resource for a classic dashboard whose first panel is a row."""
    spec = v2.Dashboard(
        title=classic["title"],
        description=classic["description"],
        tags=classic["tags"],
        cursor_sync=v2.DashboardCursorSync.CROSSHAIR,
        time_settings=v2.TimeSettingsSpec(from_val=classic["time"]["from"], auto_refresh=classic["refresh"]),
        links=[_link(link) for link in classic["links"]],
        variables=[_variable(variable) for variable in classic["templating"]["list"]],
        annotations=[_annotation(annotation) for annotation in classic["annotations"]["list"]],
        elements={_name(panel): _panel(panel) for panel in classic["panels"] if panel["type"] != "row"},
        layout=_layout(classic["panels"]),
    )
    return resource.Manifest("dashboard.grafana.app/v2", "Dashboard", resource.Metadata(classic["uid"]), spec)


def _name(panel: Json) -> str:
    return f"panel-{panel['id']}"


def _layout(panels: list[Json]) -> v2.RowsLayoutKind:
    rows: list[v2.RowsLayoutRowKind] = []
    for panel in panels:
        at = panel["gridPos"]
        if panel["type"] == "row":
            top, grid = at["y"] + 1, v2.GridLayoutKind()
            rows.append(v2.RowsLayoutRowKind(v2.RowsLayoutRowSpec(panel["title"], collapse=False, layout=grid)))
        else:
            item = v2.GridLayoutItemSpec(at["x"], at["y"] - top, at["w"], at["h"], v2.ElementReference(_name(panel)))
            grid.spec.items.append(v2.GridLayoutItemKind(item))
    return v2.RowsLayoutKind(v2.RowsLayoutSpec(rows))


def _query(spec: Json) -> v2.DataQueryKind:
    return v2.DataQueryKind("prometheus", datasource=v2.Dashboardv2DataQueryKindDatasource("${datasource}"), spec=spec)


def _panel(panel: Json) -> v2.PanelKind:
    queries = [
        v2.PanelQueryKind(v2.PanelQuerySpec(_query(_without(target, "refId", "datasource")), target["refId"]))
        for target in panel.get("targets", ())
    ]
    steps = [
        v2.TransformationKind(step["id"], v2.TransformationSpec(options=step["options"]))
        for step in panel.get("transformations", ())
    ]
    data = v2.QueryGroupSpec(queries, steps, v2.QueryOptionsSpec(max_data_points=panel.get("maxDataPoints")))
    view = v2.VizConfigKind(panel["type"], spec=v2.VizConfigSpec(panel["options"], panel.get("fieldConfig")))
    return v2.PanelKind(
        v2.PanelSpec(panel["id"], panel["title"], panel["description"], data=v2.QueryGroupKind(data), viz_config=view)
    )


def _variable(variable: Json) -> v2.DatasourceVariableKind | v2.QueryVariableKind:
    name, label = variable["name"], variable["label"]
    if variable["type"] == "datasource":
        spec = v2.DatasourceVariableSpec(name, variable["query"], v2.VariableRefresh.ON_DASHBOARD_LOAD, label=label)
        return v2.DatasourceVariableKind(spec)
    current = variable.get("current", {})
    return v2.QueryVariableKind(
        v2.QueryVariableSpec(
            name,
            v2.VariableOption(text=current.get("text", ""), value=current.get("value", "")),
            label,
            description=variable.get("description"),
            refresh=v2.VariableRefresh.ON_TIME_RANGE_CHANGED,
            query=_query({"query": variable["query"], "refId": name}),
            sort=SORTS[variable["sort"]],
            multi=variable["multi"],
            include_all=variable["includeAll"],
            all_value=variable.get("allValue"),
        )
    )


def _annotation(annotation: Json) -> v2.AnnotationQueryKind:
    query = _query({"expr": annotation["expr"], "interval": annotation["step"], "refId": "Anno"})
    texts = {key: annotation[key] for key in ("titleFormat", "textFormat", "tagKeys")}
    spec = v2.AnnotationQuerySpec(query, True, False, annotation["iconColor"], annotation["name"], legacy_options=texts)
    return v2.AnnotationQueryKind(spec)


def _link(link: Json) -> v2.DashboardLink:
    return v2.DashboardLink(
        link["title"], icon=link["icon"], url=link["url"], include_vars=link["includeVars"], keep_time=link["keepTime"]
    )


def _without(values: Json, *keys: str) -> Json:
    return {key: value for key, value in values.items() if key not in keys}
