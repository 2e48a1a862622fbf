"""Reads the queries of the shipped dashboards, and fills in variables and legends as Grafana does."""

import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from quorate.kube import Obj
from quorate.monitoring.dashboards import NAMES, dashboard


class Query(NamedTuple):
    """`title` is that of its panel, annotation or variable; `legend` names a series by its labels."""

    dashboard: str
    title: str
    legend: str
    expr: str


def queries() -> list[Query]:
    return [query for name in NAMES for query in queries_of(name, dashboard(name))]


def queries_of(name: str, document: Obj) -> Iterator[Query]:
    for panel in document["panels"]:
        options = panel["transformations"][-1]["options"] if panel["type"] == "table" else {}
        columns, order = options.get("renameByName", {}), options.get("indexByName", {})
        labels = " ".join(
            f"{{{{{label}}}}}" for label in sorted(columns, key=order.get) if not label.startswith("Value")
        )
        for target in panel.get("targets", ()):
            column = columns.get(f"Value #{target['refId']}", "")
            yield Query(name, panel["title"], target.get("legendFormat", f"{labels} {column}"), target["expr"])
    for annotation in document["annotations"]["list"]:
        yield Query(name, annotation["name"], annotation["titleFormat"], annotation["expr"])
    for variable in document["templating"]["list"][1:]:
        selector, label = re.findall(r"^label_values\((.*), (\w+)\)$", variable["query"])[0]
        yield Query(name, f"${variable['name']}", f"{{{{{label}}}}}", f"group by ({label}) ({selector})")


def interpolated(query: Query, cluster: str) -> str:
    """The executive dashboard shows all sets, the others default/etcd. The step is a minute."""
    values = {"cluster": cluster, "namespace": "default", "statefulset": "etcd"}
    if query.dashboard == "executive":
        values = dict.fromkeys(values, ".*")
    values |= {"__interval": "1m", "__rate_interval": "2m", "__range": "3600s"}
    return re.sub(r"\$\{?([a-z_]\w*)\}?", lambda match: values[match[1]], query.expr)


def series_name(legend: str, labels: Mapping[str, str]) -> str:
    """Return the name of a series, without its cluster."""
    text = re.sub(r"\{\{(\w+)\}\}", lambda match: labels.get(match[1], ""), legend.replace("{{cluster}}", ""))
    return " ".join(text.split())
