"""The kinds of panels, with the options that all three dashboards share."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from grafana_foundation_sdk.builders import (
    common,
    dashboard,
    heatmap,
    prometheus,
    stat,
    statetimeline,
    table,
    text,
    timeseries,
)
from grafana_foundation_sdk.models import common as kinds
from grafana_foundation_sdk.models import dashboard as model
from grafana_foundation_sdk.models.prometheus import PromQueryFormat, QueryEditorMode

DATASOURCE = kinds.DataSourceRef(type_val="prometheus", uid="${datasource}")

Panel = Any
"""The builder of a panel. Those of the SDK have no common type."""
Steps = Sequence[str | float]
"""Thresholds: a color, then in turn a value and the color from that value on."""


@dataclass(frozen=True)
class Column:
    """A column of values in a table."""

    title: str
    expr: str
    unit: str = "none"
    decimals: int | None = None
    steps: Steps = ()


def number(title: str, about: str, expr: str, absent: str, *, unit: str = "none", steps: Steps = ("text",)) -> Panel:
    """One number, as it is at the end of the time range. `absent` is shown if there is none."""
    # Without a mapping of its own, "no value" takes the color of the lowest threshold: green would say that all is well.
    unknown = model.DashboardSpecialValueMapOptions(
        model.SpecialValueMatch.NULL, model.ValueMappingResult(absent, "text")
    )
    return (
        _panel(stat.Panel(), title, about, absent)
        .with_target(_query(expr).instant())
        .span(4)
        .height(4)
        .unit(unit)
        .thresholds(_thresholds(steps))
        .color_scheme(_color(model.FieldColorModeId.THRESHOLDS))
        .mappings([model.SpecialValueMap(unknown)])
        .graph_mode(kinds.BigValueGraphMode.NONE)
        .reduce_options(common.ReduceDataOptions().calcs(["lastNotNull"]).fields("").values(False))
    )


def with_failure(panel: Panel, value: int, text: str) -> Panel:
    """Let a number show a red text for this value."""
    panel.build().field_config.defaults.mappings.append(
        model.ValueMap({str(value): model.ValueMappingResult(text, "red")})
    )
    return panel


def graph(
    title: str, about: str, lines: Mapping[str, str], absent: str, *, unit: str = "none", steps: Steps = ()
) -> Panel:
    """Lines over time. `lines`: legend -> query. Thresholds are dashed lines."""
    panel = (
        _panel(timeseries.Panel(), title, about, absent)
        .unit(unit)
        .axis_soft_min(0)
        .line_width(2)
        .fill_opacity(0)
        .show_points(kinds.VisibilityMode.AUTO)
        .color_scheme(_color(model.FieldColorModeId.PALETTE_CLASSIC))
        .legend(common.VizLegendOptions().show_legend(True))
        .tooltip(common.VizTooltipOptions().mode(kinds.TooltipDisplayMode.MULTI).sort(kinds.SortOrder.DESCENDING))
    )
    if steps:
        dashed = common.GraphThresholdsStyleConfig().mode(kinds.GraphThresholdsStyleMode.DASHED)
        panel.thresholds(_thresholds(steps)).thresholds_style(dashed)
    for position, (legend, expr) in enumerate(lines.items()):
        panel.with_target(_query(expr, position).range().legend_format(legend))
    return panel


def counts(title: str, about: str, lines: Mapping[str, str], absent: str, *, steps: Steps = ()) -> Panel:
    """A graph of whole numbers, which change in steps."""
    panel = graph(title, about, lines, absent, steps=steps)
    return panel.decimals(0).axis_soft_max(2).line_interpolation(kinds.LineInterpolation.STEP_AFTER)


def states(title: str, about: str, legend: str, expr: str, absent: str, names: Sequence[tuple[str, str]]) -> Panel:
    """A state timeline with a row for each series. `names`: (text, color) of the values 0, 1, ..."""
    results = {str(i): model.ValueMappingResult(name, color, index=i) for i, (name, color) in enumerate(names)}
    return (
        _panel(statetimeline.Panel(), title, about, absent)
        .with_target(_query(expr).range().legend_format(legend))
        # Colored by thresholds, which is its default, a state timeline ignores the mappings.
        .color_scheme(_color(model.FieldColorModeId.FIXED).fixed_color("gray"))
        .mappings([model.ValueMap(results)])
        .merge_values(True)
        .fill_opacity(80)
        .legend(common.VizLegendOptions().show_legend(True))
    )


def rows(
    title: str,
    about: str,
    labels: Mapping[str, str],
    columns: Sequence[Column],
    absent: str,
    *,
    sort: str,
    descending: bool = False,
) -> Panel:
    """A table with a row for each set of labels. `labels`: label -> the title of its column."""
    panel = _panel(table.Panel(), title, about, absent).show_header(True).cell_options(kinds.TableAutoCellOptions())
    panel.build().options.footer = None  # The types of Grafana 13 no longer have it.
    titles = dict(labels)
    for position, column in enumerate(columns):
        panel.with_target(_query(column.expr, position).instant().format(PromQueryFormat.TABLE))
        titles[f"Value #{_ref(position)}" if len(columns) > 1 else "Value"] = column.title
        panel.override_by_name(column.title, _properties(column))
    order = {"indexByName": {name: i for i, name in enumerate(titles)}, "renameByName": titles, "excludeByName": {}}
    steps = {"filterFieldsByName": {"exclude": {"names": ["Time"]}}, "merge": {}, "organize": order}
    return panel.transformations(
        [model.DataTransformerConfig(name, options=options) for name, options in steps.items()]
    ).sort_by([common.TableSortByFieldState().display_name(sort).desc(descending)])


def histogram(title: str, about: str, expr: str, absent: str) -> Panel:
    """A heatmap of the buckets `le` of a histogram of seconds."""
    return (
        _panel(heatmap.Panel(), title, about, absent)
        .calculate(False)
        .y_axis(heatmap.YAxisConfig().unit("s"))
        .with_target(_query(expr).range().format(PromQueryFormat.HEATMAP).legend_format("{{le}}"))
        .max_data_points(100)
    )


def markdown(title: str, about: str, content: str) -> Panel:
    return text.Panel().title(title).description(about).content(content).span(12).height(8)


def _panel(panel: Panel, title: str, about: str, absent: str) -> Panel:
    if not isinstance(panel, stat.Panel | heatmap.Panel):
        # The text for an empty panel would also stand in each empty cell, and in the tooltip of each gap.
        panel.override_by_regexp("/.*/", [model.DynamicConfigValue("noValue", "-")])
    return panel.title(title).description(about).datasource(DATASOURCE).no_value(absent).span(12).height(8)


def _ref(position: int) -> str:
    return chr(ord("A") + position)


def _query(expr: str, position: int = 0) -> prometheus.Dataquery:
    return (
        prometheus.Dataquery()
        .datasource(DATASOURCE)
        .editor_mode(QueryEditorMode.CODE)
        .ref_id(_ref(position))
        .expr(expr)
    )


def _color(mode: model.FieldColorModeId) -> dashboard.FieldColor:
    return dashboard.FieldColor().mode(mode)


def _thresholds(steps: Steps) -> dashboard.ThresholdsConfig:
    pairs: Any = zip((None, *steps[1::2]), steps[::2], strict=True)
    return dashboard.ThresholdsConfig().mode(model.ThresholdsMode.ABSOLUTE).steps([model.Threshold(*p) for p in pairs])


def _properties(column: Column) -> list[model.DynamicConfigValue]:
    values: dict[str, object] = {"unit": column.unit}
    if column.decimals is not None:
        values["decimals"] = column.decimals
    if column.steps:
        values["thresholds"] = _thresholds(column.steps).build()
        values["color"] = _color(model.FieldColorModeId.THRESHOLDS).build()
        values["custom.cellOptions"] = kinds.TableColorTextCellOptions()
    return [model.DynamicConfigValue(name, value) for name, value in values.items()]
