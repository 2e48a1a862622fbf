"""Ask Prometheus what its alerts and metrics say is wrong."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from quorate.diagnose.alerts import alerts_in
from quorate.diagnose.detection import MALFORMED
from quorate.diagnose.target import TargetError
from quorate.diagnose.telemetry import Telemetry, kinds, query_for, sign_of_metric, signs_of_alerts
from quorate.kube.clock import HOUR, MINUTE, SECOND, Instant
from quorate.model.measurements import Sign
from quorate.sources.prometheus import Prometheus
from quorate.system.http_client import NoResponseError

WINDOW, STEP = 3 * HOUR, 5 * MINUTE
"""How far back metrics are read, to know what is usual, and the time between two values."""


def read_signs(prometheus: Prometheus, namespace: str | None, now: Instant) -> tuple[tuple[Sign, ...], tuple[str, ...]]:
    """Return what was wrong at `now`, and a remark for what was not told. Raises InputError for a wrong address or login.

    It takes a request for the alerts, and one for each kind in telemetry.yaml.
    """
    found: list[Sign] = []
    remarks: list[str] = []
    try:
        with suppress(TargetError):  # none fires
            found += signs_of_alerts(alerts_in(prometheus.get("alerts")))
        for telemetry in kinds():
            fields = {
                "query": query_for(telemetry, namespace),
                "step": f"{STEP // SECOND}",
                "timeout": "10s",
                "start": f"{(now - WINDOW) / SECOND:.0f}",
                "end": f"{now / SECOND:.0f}",
            }
            answer = prometheus.get("query_range", **fields)
            if answer["status"] == "success":
                found += _signs_of(telemetry, answer["data"], now)
            else:
                remarks.append(f"{prometheus.url} does not tell {telemetry.kind}: {str(answer.get('error'))[:160]}")
    except NoResponseError as error:
        remarks.append(f"{error}; the diagnosis goes on without it")
    except MALFORMED:
        remarks.append(
            f"--prometheus {prometheus.url}: its responses are not like those of Prometheus; they are left out"
        )
    return tuple(found), tuple(remarks)


def _signs_of(telemetry: Telemetry, data: Any, now: Instant) -> Iterator[Sign]:
    for series in data["result"] or ():
        points = [(int(float(at) * SECOND), float(value)) for at, value in series.get("values") or ()]
        # Without a value at the end, the pod is gone.
        if points and points[-1][0] >= now - 2 * STEP:
            sign = sign_of_metric(telemetry, series.get("metric") or {}, points)
            if sign is not None:
                yield sign
