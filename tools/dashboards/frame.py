"""What surrounds the panels: variables, annotations, links and the grid."""

from collections.abc import Mapping, Sequence
from itertools import count

from grafana_foundation_sdk.builders import dashboard
from grafana_foundation_sdk.models import dashboard as model
from tools.dashboards.panels import DATASOURCE, Panel
from tools.dashboards.queries import SET

TITLES = {"executive": "Executive", "on-call": "On call", "debug": "Debug"}
LABELS = {"cluster": "Cluster", "namespace": "Namespace", "statefulset": "StatefulSet"}


def framed(
    name: str,
    about: str,
    sections: Mapping[str, Sequence[Panel]],
    *,
    since: str,
    refresh: str,
    more_variables: Sequence[dashboard.QueryVariable] = (),
) -> model.Dashboard:
    """Return the dashboard. `sections`: the title of a row -> its panels, which fill lines of 24 columns from the left."""
    several = name == "executive"
    source = dashboard.DatasourceVariable("datasource").label("Data source").type("prometheus")
    builder = (
        dashboard.Dashboard(f"StatefulSets / {TITLES[name]}")
        .uid(f"quorate-{name}")
        .description(about)
        .tags(["quorate", "kubernetes", "statefulset"])
        .time(f"now-{since}", "now")
        .refresh(refresh)
        .tooltip(model.DashboardCursorSync.CROSSHAIR)
        .variables([source, *_variables(several), *more_variables])
        .annotations(_annotations("=~" if several else "="))
        .links([_link(name, other) for other in TITLES if other != name])
    )
    ids = count(1)
    for title, panels in sections.items():
        row = dashboard.Row(title)
        row.build().id_val = next(ids)
        builder.with_row(row)
        for panel in panels:
            builder.with_panel(panel.id(next(ids)))
    built = builder.build()
    # The SDK puts every link and annotation into a menu. They belong where they are seen.
    for control in (*built.links, *built.annotations.list_val):
        control.placement = None
    for each in built.templating.list_val:  # It also gives every variable the fields of an interval.
        each.auto = each.auto_min = each.auto_count = None
    built.templating.list_val[0].refresh = model.VariableRefresh.ON_DASHBOARD_LOAD
    return built


def variable(name: str, label: str, selector: str) -> dashboard.QueryVariable:
    """A choice among the values of the label `name`."""
    query = f"label_values({selector}, {name})"
    return (
        dashboard.QueryVariable(name)
        .label(label)
        .datasource(DATASOURCE)
        .query(query)
        .refresh(model.VariableRefresh.ON_TIME_RANGE_CHANGED)
        .sort(model.VariableSort.ALPHABETICAL_ASC)
    )


def _variables(several: bool) -> list[dashboard.QueryVariable]:
    out, matchers = [], []
    for name, label in LABELS.items():
        selector = f"kube_statefulset_replicas{{{', '.join(matchers)}}}".removesuffix("{}")
        out.append(variable(name, label, selector))
        matchers.append(f'{name}{"=~" if several else "="}"${name}"')
        if several:
            out[-1].multi(True).include_all(True).all_value(".*").current(model.VariableOption(True, "All", "$__all"))
    out[0].description("Empty if the metrics have no cluster label.")
    return out


def _link(source: str, target: str) -> dashboard.DashboardLink:
    """The executive dashboard has another time range, and several StatefulSets."""
    alike = "executive" not in (source, target)
    url = f"/d/quorate-{target}" + ("" if alike else "?${datasource:queryparam}")
    return dashboard.DashboardLink(TITLES[target]).url(url).icon("dashboard").include_vars(alike).keep_time(alike)


def _annotations(sign: str) -> list[dashboard.AnnotationQuery]:
    """Ranges of $__interval keep short events from falling between two steps of a long time range."""
    cluster = f'cluster{sign}"$cluster"'
    namespace = f'{cluster}, namespace{sign}"$namespace"'
    sets = f'{namespace}, statefulset{sign}"$statefulset"'
    update, current = (f"kube_statefulset_status_{which}_revision{{{sets}}}" for which in ("update", "current"))
    # The revisions differ forever under a partition or OnDelete, so a rollout lasts only while it makes progress.
    rollouts = f"""\
(max by ({SET}, revision) ({update}) unless on ({SET}, revision) {update} offset $__interval)
  and on ({SET}) {update} offset $__interval
or
(max by ({SET}, revision) ({update}) unless on ({SET}, revision) {current})
  and on ({SET}) changes(kube_statefulset_status_replicas_updated{{{sets}}}[10m]) > 0"""
    members = f'kube_pod_info{{{namespace}, created_by_kind="StatefulSet", created_by_name{sign}"$statefulset"}}'
    drains = f"""\
max by (cluster, node) (max_over_time(kube_node_spec_unschedulable{{{cluster}}}[$__interval])) == 1
and on (cluster, node) max_over_time({members}[1h])"""
    drills = f"max by ({SET}) (max_over_time(quorate_restore_drill_running{{{sets}}}[$__interval])) == 1"
    planned = f"max by ({SET}, kind) (max_over_time(quorate_planned_change{{{sets}}}[$__interval])) == 1"
    name = "{{namespace}}/{{statefulset}}"
    return [
        _annotation("Rollouts", "blue", rollouts, f"Rollout of {name}", "To revision {{revision}}"),
        _annotation("Drains", "orange", drains, "Node {{node}} is cordoned", "It ran one of the pods in the last hour"),
        _annotation("Restore tests", "purple", drills, f"Restore test of {name}", "By quorate claims restore-test"),
        _annotation("Planned changes", "green", planned, f"Planned change of {name}", "By quorate {{kind}}"),
    ]


def _annotation(name: str, color: str, expr: str, title: str, text: str) -> dashboard.AnnotationQuery:
    return (
        dashboard.AnnotationQuery()
        .name(name)
        .datasource(DATASOURCE)
        .enable(True)
        .icon_color(color)
        .expr(expr)
        .step("1m")
        .title_format(title)
        .text_format(text)
        .tag_keys("cluster")
    )
