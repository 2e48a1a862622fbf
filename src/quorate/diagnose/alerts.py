"""Alerts: their playbooks and objects, and how Prometheus is asked for them."""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import TYPE_CHECKING, Any

from quorate.diagnose.detection import MALFORMED
from quorate.diagnose.playbook import Playbook, built_in, built_in_names
from quorate.diagnose.telemetry import Alert, Telemetry, kind_of, kinds, query_for, sign_of_metric, signs_of_alerts
from quorate.kube.clock import HOUR, MINUTE, SECOND, Instant
from quorate.kube.suggestions import nearest
from quorate.model.events import instant
from quorate.model.measurements import Sign
from quorate.model.target import Target, TargetError
from quorate.system.http_client import NoResponseError

if TYPE_CHECKING:
    from quorate.sources.prometheus import Prometheus  # few runs need all that it loads


def alerts_in(document: Any) -> list[Alert]:
    """Return the firing alerts, in order. Raises TargetError if there are none.

    Accepts an Alertmanager webhook, responses of Alertmanager and Prometheus (alerts, rules, a query of ALERTS), and one alert.
    """
    alerts = list(_walk(document))
    firing = [alert for alert, fires in alerts if fires]
    if firing:
        return firing
    if alerts:
        names = ", ".join(dict.fromkeys(alert.name for alert, _ in alerts))
        raise TargetError(f"none of its alerts is firing: {names}")
    raise TargetError("no alert in it: expected an Alertmanager webhook or a Prometheus alert, with labels.alertname")


NESTED_FIELDS = ("alerts", "data", "groups", "rules", "result")
"""The fields that contain alerts, from the outside in."""


def _walk(document: Any) -> Iterator[tuple[Alert, bool]]:
    """Yield each alert with whether it fires."""
    if isinstance(document, list):
        for item in document:
            yield from _walk(item)
        return
    if not isinstance(document, dict):
        return
    for field in NESTED_FIELDS:
        if isinstance(document.get(field), list | dict):
            yield from _walk(document[field])
            return
    labels = document.get("labels") or document.get("commonLabels") or document.get("metric") or {}
    name = labels.get("alertname") if isinstance(labels, dict) else None
    if not name:
        return
    state = document.get("status") if isinstance(document.get("status"), str) else document.get("state")
    state = state or labels.get("alertstate")
    started_at = instant(document.get("startsAt") or document.get("activeAt"))
    alert = Alert(str(name), {str(k): str(v) for k, v in labels.items()}, started_at)
    yield alert, state not in ("resolved", "pending", "inactive")


@lru_cache(maxsize=1)
def _rules() -> Mapping[str, Any]:
    from quorate.kube import go_yaml

    found: Mapping[str, Any] = go_yaml.load(Path(__file__).with_name("alerts.yaml").read_bytes())
    return found


def aliases() -> Mapping[str, str | None]:
    """Return the playbook name for each normalized alert name; None: the playbook follows from the symptoms."""
    found: Mapping[str, str | None] = _rules()["aliases"]
    return found


def normalized_name(name: str) -> str:
    """Normalize the name of an alert.

    KubernetesStatefulsetDown, KubeStatefulSetDown and k8s_statefulset_down are the same alert in three rule sets.
    """
    bare = re.sub(r"[-_ .:]", "", name).lower()
    return re.sub(r"^(kubernetes|kube|k8s)", "", bare)


@lru_cache(maxsize=1)
def _built_in_alerts() -> Mapping[str, str]:
    """Map normalized alert names to the built-in playbooks that list them."""
    books = [built_in(name) for name in built_in_names()]
    return {normalized_name(alert): book.name for book in books for alert in (book.name, *book.alerts)}


def playbook_for(alert: Alert, own_playbooks: tuple[Playbook, ...] = ()) -> Playbook | None:
    """Return the playbook for the alert, by its name in any known rule set. Users' playbooks take precedence.

    None means that the playbook follows from the symptoms.

    Raises TargetError if no playbook handles the alert.
    """
    for book in own_playbooks:
        if alert.name == book.name or alert.name in book.alerts:
            return book
    if alert.name in built_in_names():
        return built_in(alert.name)
    known = {**aliases(), **_built_in_alerts()}
    normalized = normalized_name(alert.name)
    if normalized in known:
        name = known[normalized]
        return built_in(name) if name else None
    if kind_of(alert.name):
        return None
    suggestions = nearest(alert.name, [a for n in built_in_names() for a in built_in(n).alerts], 3)
    hint = f"did you mean {', '.join(suggestions)}?" if suggestions else "add your own with --playbooks DIR"
    raise TargetError(f"no playbook handles the alert {alert.name} ({hint})")


def target_of(alert: Alert, book: Playbook | None) -> Target | None:
    """Return the object of the alert: the most specific label whose kind the playbook applies to, if there is one.

    None if the alert names no object: then it concerns its namespace or the cluster.
    """
    targets = [(kind, name) for label, kind in _rules()["labels"] if (name := alert.label(label))]
    # The labels may also name the pod and Service of kube-state-metrics, so workloads come first.
    preferred = [f for f in targets if book is not None and f[0] in book.kinds] or targets
    return Target(*preferred[0], alert.namespace) if preferred else None


@dataclass(frozen=True, slots=True)
class AlertTargets:
    """What to diagnose for some alerts: objects with their playbooks; if there are none, a namespace or the whole cluster.

    `left_out` has a message for each alert that no playbook handles.
    """

    targets: tuple[tuple[Target, Playbook | None], ...]
    namespace: str | None
    everywhere: bool
    left_out: tuple[str, ...]


def targets_of_alerts(
    alerts: Sequence[Alert], books: tuple[Playbook, ...] = (), book: Playbook | None = None
) -> AlertTargets:
    """Return what to diagnose for the alerts, all with the playbook `book` if given. Raises TargetError if none can be handled."""
    targets: dict[Target, Playbook | None] = {}
    namespaces: dict[str | None, None] = {}
    left_out = []
    for alert in alerts:
        try:
            playbook = book or playbook_for(alert, books)
        except TargetError as error:
            left_out.append(str(error))
            continue
        # A slow workload may only be waiting for others, so such an alert concerns the whole namespace.
        is_sign = playbook is None and normalized_name(alert.name) not in aliases() and kind_of(alert.name)
        target = None if is_sign else target_of(alert, playbook)
        if target is None:
            # An alert about a controller's Lease concerns all objects of the controller, not the namespace of the Lease.
            namespaces[None if "lease" in alert.labels else alert.namespace] = None
        else:
            targets.setdefault(target, playbook)
    if left_out and not targets and not namespaces:
        raise TargetError("; ".join(dict.fromkeys(left_out)))
    namespace = next(iter(namespaces)) if len(namespaces) == 1 and not targets else None
    return AlertTargets(
        tuple(targets.items()), namespace, not targets and namespace is None, tuple(dict.fromkeys(left_out))
    )


WINDOW, STEP = 3 * HOUR, 5 * MINUTE
"""How far back metrics are read, to know what is usual, and the time between two values."""


def read_signs(
    prometheus: "Prometheus", namespace: str | None, now: Instant
) -> tuple[tuple[Sign, ...], tuple[str, ...]]:
    """Return what was wrong at `now`, and a remark for each failed query. Raises InputError for a wrong address or login.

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
                remarks.append(f"{prometheus.url} failed to query {telemetry.kind}: {str(answer.get('error'))[:160]}")
    except NoResponseError as error:
        remarks.append(f"{error}; the diagnosis continues without it")
    except MALFORMED:
        remarks.append(f"--prometheus {prometheus.url}: the responses are not in Prometheus' format, and are ignored")
    return tuple(found), tuple(remarks)


def _signs_of(telemetry: Telemetry, data: Any, now: Instant) -> Iterator[Sign]:
    for series in data["result"] or ():
        points = [(int(float(at) * SECOND), float(value)) for at, value in series.get("values") or ()]
        # Without a value at the end, the pod is gone.
        if points and points[-1][0] >= now - 2 * STEP:
            sign = sign_of_metric(telemetry, series.get("metric") or {}, points)
            if sign is not None:
                yield sign
