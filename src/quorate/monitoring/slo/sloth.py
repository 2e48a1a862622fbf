"""Read Sloth's prometheus/v1, and its custom resource PrometheusServiceLevel, which has the same fields in camel case."""

import re
from collections.abc import Callable, Iterator
from dataclasses import replace

from quorate.kube.clock import Duration
from quorate.kube.config import Field
from quorate.monitoring.slo.limits import target_problem
from quorate.monitoring.slo.objective import BURN_ALERT, AlertText, Events, Objective, Ratio
from quorate.monitoring.slo.queries import Name, Number, availability_of, events_of, label_pairs, read_query

Spelling = Callable[[str], str]
"""From the name of a field in prometheus/v1 to its name in the document."""


def read_sloth(document: Field, period: Duration) -> Iterator[tuple[Field, Objective]]:
    """Yield each SLO with its place. It is named SERVICE-NAME, like Sloth's `sloth_id`. Raises ConfigError."""
    spelled: Spelling = str
    if document["apiVersion"].is_set:
        document["apiVersion"].choice("sloth.slok.dev/v1")
        document.only("apiVersion", "kind", "metadata", "spec", "status")["kind"].choice("PrometheusServiceLevel")
        spec, spelled = document["spec"].only("service", "labels", "sloPlugins", "slos"), _camel_case
    else:
        document["version"].choice("prometheus/v1")
        spec = document.only("version", "service", "labels", "slo_plugins", "slos")
    _refuse_plugins(spec[spelled("slo_plugins")])
    for slo in spec["slos"].items():
        yield slo, _objective(spec, slo, period, spelled)


def _camel_case(name: str) -> str:
    return re.sub(r"_(.)", lambda match: match[1].upper(), name)


def _refuse_plugins(plugins: Field) -> None:
    if plugins.value:
        raise plugins.error("plugins are Go code that only Sloth runs: remove them, or let Sloth write these rules")


def _objective(spec: Field, slo: Field, period: Duration, spelled: Spelling) -> Objective:
    slo.only("name", "description", "objective", "plugins", "labels", "sli", "alerting")
    _refuse_plugins(slo["plugins"])
    indicator = _indicator(slo["sli"], spelled)
    page_key, ticket_key = spelled("page_alert"), spelled("ticket_alert")
    alerting = slo["alerting"].only("name", "labels", "annotations", page_key, ticket_key)
    page, ticket = (alerting[key].only("disable", "labels", "annotations") for key in (page_key, ticket_key))
    objective = Objective(
        f"{spec['service'].read(Name)}-{slo['name'].read(Name)}",
        slo["objective"].read(Number),
        period,
        pages=not page["disable"].read(bool | None),
        tickets=not ticket["disable"].read(bool | None),
        indicator=indicator,
        labels=tuple((label_pairs(spec["labels"]) | label_pairs(slo["labels"])).items()),
        alert=alerting["name"].read(str | None) or BURN_ALERT,
        page=_alert_text(alerting, page),
        ticket=_alert_text(alerting, ticket),
    )
    if problem := target_problem(objective, *(f"set alerting.{key}.disable: true" for key in (page_key, ticket_key))):
        raise slo["objective"].error(problem)
    if isinstance(indicator, Ratio) and (availability := availability_of(indicator.query)):
        return replace(objective, availability=availability, indicator=None)
    return objective


def _indicator(sli: Field, spelled: Spelling) -> Events | Ratio:
    if sli.only("events", "raw", "plugin")["plugin"].is_set:
        raise sli["plugin"].error(
            "SLI plugins are Go code that only Sloth runs: copy the query from the output of `sloth generate` into sli.raw"
        )
    if sli.one_of("events", "raw") == "raw":
        key = spelled("error_ratio_query")
        return Ratio(read_query(sli["raw"].only(key)[key]))
    keys = spelled("error_query"), spelled("total_query")
    events = sli["events"].only(*keys)
    errors, total = (read_query(events[key]) for key in keys)
    if errors == total:
        raise events.error("both queries are the same, so every event would be an error")
    return events_of(events, errors, total)


def _alert_text(shared: Field, own: Field) -> AlertText:
    labels, annotations = (
        tuple((label_pairs(shared[key]) | label_pairs(own[key])).items()) for key in ("labels", "annotations")
    )
    return AlertText(labels, annotations)
