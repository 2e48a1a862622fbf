"""Read alerts and metrics from Prometheus, or a server with its API, for a diagnosis or an audit. It only reads."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any

from quorate.model.evidence import Evidence
from quorate.model.measurements import ClaimKey, Monitoring, VolumeStats
from quorate.sources.alertmanager import Alertmanager
from quorate.sources.alerts import InputError
from quorate.sources.cluster.reader import nodes_with_claims
from quorate.sources.monitoring_server import MonitoringServer
from quorate.system.http_client import NoResponseError

MALFORMED = (AttributeError, KeyError, TypeError, ValueError)
"""The errors that parsing an unexpected response raises."""


class Prometheus(MonitoringServer):
    """`url` is that of the server, with a path if it has one.

    $PROMETHEUS_TOKEN or the file $PROMETHEUS_TOKEN_FILE holds a bearer token; $PROMETHEUS_USER and $PROMETHEUS_PASSWORD
    are for basic auth.
    """

    NAME, KEY = "Prometheus", "status"

    def get(self, path: str, **fields: str) -> Any:
        """Return the response for a path below /api/v1, also for a rejected query. Raises InputError, NoResponseError."""
        return self._get(f"/api/v1/{path}", fields)

    def objection(self, query: str) -> str:
        """Return why a condition such as `rate(errors[5m]) < 0.1` does not hold; "" if it has a result. Raises InputError."""
        try:
            answer = self.get("query", query=query, timeout="10s")
        except NoResponseError as error:
            return str(error)
        if answer["status"] != "success":
            raise InputError(f"--check {query}: {answer.get('error')}")
        result = (answer.get("data") or {}).get("result")
        return "" if result else f"{query} does not hold"

    def vector(self, query: str) -> list[Any]:
        """Return the current series of a query. Raises InputError, NoResponseError."""
        answer = self.get("query", query=query, timeout="10s")
        try:
            return list(answer["data"]["result"] or ())
        except MALFORMED:
            raise NoResponseError(f"{self.label} rejected a query: {str(answer.get('error'))[:160]}") from None

    def matrix(self, query: str) -> list[Any]:
        """Return the series of a range selector, each with `metric` and `values`. Raises InputError, NoResponseError."""
        series = self.vector(query)
        try:
            return [
                {"metric": {**one["metric"]}, "values": [(float(time), float(value)) for time, value in one["values"]]}
                for one in series
            ]
        except MALFORMED:
            raise NoResponseError(f"{self.label} returned no valid samples") from None

    def rule_groups(self) -> tuple[dict[str, Any], ...]:
        """Return the rules that it has loaded, as in a rule file. Raises InputError, NoResponseError."""
        answer = self.get("rules", exclude_alerts="true")
        try:
            groups = answer["data"]["groups"] or ()
            return tuple({"name": g["name"], "rules": list(map(_as_written, g["rules"] or ()))} for g in groups)
        except MALFORMED:
            raise NoResponseError(f"{self.label} returned no valid rules: {str(answer.get('error'))[:160]}") from None


def _as_written(loaded: dict[str, Any]) -> dict[str, Any]:
    rule = {"expr": loaded["query"], "labels": loaded.get("labels") or {}}
    if loaded["type"] == "recording":
        return {"record": loaded["name"], **rule}
    hold = f"{int(loaded.get('duration') or 0)}s"
    return {"alert": loaded["name"], **rule, "for": hold, "annotations": loaded.get("annotations") or {}}


def with_monitoring(evidence: Evidence, prometheus: str | None, alertmanager: str | None) -> Evidence:
    """Add the loaded configuration of these servers; for a cluster also its volume usage.

    Raises InputError for a wrong URL or credentials.
    """
    monitoring = Monitoring()
    try:
        monitoring = replace(monitoring, groups=Prometheus(prometheus).rule_groups() if prometheus else None)
    except NoResponseError as error:
        monitoring = replace(monitoring, rules_error=str(error))
    try:
        monitoring = replace(
            monitoring, configuration=Alertmanager(alertmanager).configuration() if alertmanager else None
        )
    except NoResponseError as error:
        monitoring = replace(monitoring, routes_error=str(error))
    if prometheus and evidence.kind == "cluster":
        evidence = with_prometheus_stats(evidence, prometheus)
    return replace(evidence, monitoring=monitoring)


def with_prometheus_stats(evidence: Evidence, url: str) -> Evidence:
    """Add the volume usage that Prometheus knows, and its growth. A kubelet's own report is newer. Raises InputError."""
    prometheus = Prometheus(url)
    namespace = evidence.namespaces[0] if evidence.namespaces and len(evidence.namespaces) == 1 else None
    try:
        found = stats_of_series({field: prometheus.vector(query) for field, query in stats_queries(namespace).items()})
    except NoResponseError as error:
        return replace(evidence, unread_stats=dict.fromkeys(nodes_with_claims(evidence), str(error)))
    direct = {key: replace(own, growth=found.get(key, own).growth) for key, own in evidence.volume_stats.items()}
    unread = dict.fromkeys(evidence.unread_stats, "Prometheus has no kubelet_volume_stats of them")
    return replace(evidence, volume_stats=found | direct, unread_stats=unread)


def stats_queries(namespace: str | None) -> dict[str, str]:
    """Return the PromQL for each field of VolumeStats."""

    def metric(name: str, offset: str = "") -> str:
        labels = f'{{namespace="{namespace}"}}' if namespace else ""
        return f"max by (namespace, persistentvolumeclaim) (kubelet_volume_stats_{name}{labels}{offset})"

    return {
        "used": metric("used_bytes"),
        "available": metric("available_bytes"),
        "capacity": f"{metric('capacity_bytes')} > 0",
        "inode_share": f"{metric('inodes_used')} / ({metric('inodes')} > 0)",
        "growth": f"{metric('used_bytes')} - {metric('used_bytes', ' offset 1d')}",
    }


def stats_of_series(results: Mapping[str, Any]) -> dict[ClaimKey, VolumeStats]:
    """Return the PVCs in the instant vectors of `stats_queries`, by field."""
    fields: dict[ClaimKey, dict[str, float]] = {}
    for field, vector in results.items():
        for series in vector:
            with suppress(IndexError, KeyError, TypeError, ValueError):
                key = series["metric"]["namespace"], series["metric"]["persistentvolumeclaim"]
                fields.setdefault(key, {})[field] = float(series["value"][1])
    return {key: VolumeStats(**own) for key, own in fields.items() if own.keys() >= {"used", "available", "capacity"}}
