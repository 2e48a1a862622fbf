"""Reads alerts and metrics from Prometheus, or a server with its API, for a diagnosis or an audit. It only reads."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from quorate.diagnose.alerts import alerts_in
from quorate.diagnose.detection import MALFORMED
from quorate.diagnose.target import TargetError
from quorate.diagnose.telemetry import Sign, Telemetry, kinds, query_for, sign_of_metric, signs_of_alerts
from quorate.kube.clock import HOUR, MINUTE, SECOND, Instant
from quorate.sources.alerts import InputError
from quorate.sources.monitoring_server import MonitoringServer, NoResponseError

WINDOW, STEP = 3 * HOUR, 5 * MINUTE
"""How far back metrics are read, to know what is usual, and the time between two values."""


class Prometheus(MonitoringServer):
    """`url` is that of the server, with a path if it has one.

    $PROMETHEUS_TOKEN or the file $PROMETHEUS_TOKEN_FILE has a bearer token, $PROMETHEUS_USER and $PROMETHEUS_PASSWORD a login.
    """

    NAME, KEY = "Prometheus", "status"

    def signs(self, namespace: str | None, now: Instant) -> tuple[tuple[Sign, ...], tuple[str, ...]]:
        """Return what was wrong at `now`, and a remark for what was not told. Raises InputError for a wrong address or login.

        It takes a request for the alerts, and one for each kind in telemetry.yaml.
        """
        found: list[Sign] = []
        remarks: list[str] = []
        try:
            with suppress(TargetError):  # none fires
                found += signs_of_alerts(alerts_in(self._get("/api/v1/alerts", {})))
            for telemetry in kinds():
                fields = {
                    "query": query_for(telemetry, namespace),
                    "step": f"{STEP // SECOND}",
                    "timeout": "10s",
                    "start": f"{(now - WINDOW) / SECOND:.0f}",
                    "end": f"{now / SECOND:.0f}",
                }
                answer = self._get("/api/v1/query_range", fields)
                if answer["status"] == "success":
                    found += _signs_of(telemetry, answer["data"], now)
                else:
                    remarks.append(f"{self.url} does not tell {telemetry.kind}: {str(answer.get('error'))[:160]}")
        except NoResponseError as error:
            remarks.append(f"{error}; the diagnosis goes on without it")
        except MALFORMED:
            remarks.append(
                f"--prometheus {self.url}: its responses are not like those of Prometheus; they are left out"
            )
        return tuple(found), tuple(remarks)

    def objection(self, query: str) -> str:
        """Return why a condition such as `rate(errors[5m]) < 0.1` does not hold; "" if it has a result. Raises InputError."""
        try:
            answer = self._get("/api/v1/query", {"query": query, "timeout": "10s"})
        except NoResponseError as error:
            return str(error)
        if answer["status"] != "success":
            raise InputError(f"--check {query}: {answer.get('error')}")
        result = (answer.get("data") or {}).get("result")
        return "" if result else f"{query} does not hold"

    def vector(self, query: str) -> list[Any]:
        """Return the present series of a query. Raises InputError, NoResponseError."""
        answer = self._get("/api/v1/query", {"query": query, "timeout": "10s"})
        try:
            return list(answer["data"]["result"] or ())
        except MALFORMED:
            raise NoResponseError(f"{self.label} refuses a query: {str(answer.get('error'))[:160]}") from None

    def rule_groups(self) -> tuple[dict[str, Any], ...]:
        """Return the rules that it has loaded, as in a rule file. Raises InputError, NoResponseError."""
        answer = self._get("/api/v1/rules", {"exclude_alerts": "true"})
        try:
            groups = answer["data"]["groups"] or ()
            return tuple({"name": g["name"], "rules": list(map(_as_written, g["rules"] or ()))} for g in groups)
        except MALFORMED:
            raise NoResponseError(f"{self.label} does not tell its rules: {str(answer.get('error'))[:160]}") from None


def _as_written(loaded: dict[str, Any]) -> dict[str, Any]:
    rule = {"expr": loaded["query"], "labels": loaded.get("labels") or {}}
    if loaded["type"] == "recording":
        return {"record": loaded["name"], **rule}
    hold = f"{int(loaded.get('duration') or 0)}s"
    return {"alert": loaded["name"], **rule, "for": hold, "annotations": loaded.get("annotations") or {}}


def _signs_of(telemetry: Telemetry, data: Any, now: Instant) -> Iterator[Sign]:
    for series in data["result"] or ():
        points = [(int(float(at) * SECOND), float(value)) for at, value in series.get("values") or ()]
        # Without a value at the end, the pod is gone.
        if points and points[-1][0] >= now - 2 * STEP:
            sign = sign_of_metric(telemetry, series.get("metric") or {}, points)
            if sign is not None:
                yield sign
