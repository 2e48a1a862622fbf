"""The dashboards for Grafana. Their JSON is made by `python -m tools.dashboards`; nothing here needs Grafana's SDK."""

import json
import re
from collections.abc import Iterator, Mapping
from importlib import resources

from quorate.kube import Obj
from quorate.kube.regexes import lazy_regex
from quorate.monitoring.promtool import Promtool, PromtoolError

NAMES = ("executive", "on-call", "debug")
SCHEMAS = ("classic", "v2")
LAG, LEADER = "Replication lag", "Leader"
"""Titles of the panels that take a query of the user."""
SIDECAR_LABELS = {"grafana_dashboard": "1"}
"""The labels that the Grafana sidecar of kube-prometheus-stack looks for."""

_MEMBERS = 'kube_pod_info{cluster="$cluster", namespace="$namespace", pod=~"${statefulset}-[0-9]+"}'
_VARIABLE = lazy_regex(r"\$\{?(namespace|statefulset)\b")


def dashboard(name: str, schema: str = "classic", queries: Mapping[str, str] | None = None) -> Obj:
    """Return a dashboard. `queries`: the title of a panel -> the user's query; see `member_query`."""
    document: Obj = json.loads(resources.files(__name__).joinpath(f"{name}.{schema}.json").read_bytes())
    for panel, query, defaults in _panels(document):
        if expr := (queries or {}).get(panel["title"]):
            query["expr"] = member_query(expr)
            query["legendFormat"] = "__auto" if _VARIABLE.search(expr) else "{{pod}}"
            panel["description"] = f"{panel['description'].partition('. ')[0]}. Uses your own query."
            defaults["noValue"] = "No data for this StatefulSet: is the application's exporter scraped?"
    return document


def validated(expr: str | None) -> str:
    """Return the user's query, or "" for none. Raises ValueError if it is empty, or promtool is installed and rejects it."""
    if expr is None:
        return ""
    if not expr.strip() or re.search(r'\bnamespace\s*=~?\s*""', expr):
        raise ValueError("the query or its namespace is empty: use single quotes, or the shell expands $namespace")
    try:
        promtool = Promtool()
    except PromtoolError:
        return expr
    plain = re.sub(r"\$\{?__(rate_interval|interval|range)\b\}?", "5m", expr)
    if "$__" in plain:  # Other Grafana variables can appear anywhere.
        return expr
    try:
        for text in (plain, f"abs(\n{plain}\n)"):  # The second fails unless it is an instant vector.
            promtool.check([("query", [{"name": "query", "rules": [{"record": "query", "expr": text}]}])])
    except PromtoolError as error:
        reason = str(error).rpartition("parse error: ")[2].replace(' in call to function "abs"', "")
        raise ValueError(f"invalid PromQL: {reason}") from None
    return expr


def member_query(expr: str) -> str:
    """Restrict a query to the pods of the selected StatefulSet, by namespace and pod, unless it uses the variables."""
    if _VARIABLE.search(expr):
        return expr
    return f"max by (pod) ((\n{expr}\n) and on (cluster, namespace, pod) {_MEMBERS})"


def _panels(document: Obj) -> Iterator[tuple[Obj, Obj, Obj]]:
    """Yield each panel that has a query, with its first query and the defaults of its fields."""
    for panel in document.get("panels", ()):
        if "targets" in panel:
            yield panel, panel["targets"][0], panel["fieldConfig"]["defaults"]
    for element in document.get("spec", {}).get("elements", {}).values():
        spec = element["spec"]
        if queries := spec["data"]["spec"]["queries"]:
            yield spec, queries[0]["spec"]["query"]["spec"], spec["vizConfig"]["spec"]["fieldConfig"]["defaults"]


def to_json(document: Obj) -> str:
    return json.dumps(document, indent=2) + "\n"


def file_name(name: str) -> str:
    return f"quorate-{name}.json"


def config_map(name: str, document: Obj, namespace: str = "", labels: Mapping[str, str] = SIDECAR_LABELS) -> Obj:
    """Return a ConfigMap for the sidecar. Each dashboard has its own: `kubectl apply` copies it into an annotation of 256 KiB."""
    meta = {
        "name": f"quorate-dashboard-{name}",
        **({"namespace": namespace} if namespace else {}),
        "labels": dict(labels),
    }
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": {file_name(name): to_json(document)}}


def provider(path: str) -> Obj:
    """Return the provisioning file with which Grafana reads the dashboards of the folder `path`."""
    # Grafana expands variables of its environment in these files.
    options = {"path": path.replace("$", "$$")}
    return {
        "apiVersion": 1,
        "providers": [{"name": "quorate", "type": "file", "folder": "Quorate", "options": options}],
    }
