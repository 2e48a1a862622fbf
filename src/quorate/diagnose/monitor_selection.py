"""A monitor of the Prometheus operator without effect: no Prometheus takes it, or no Service has the labels or the port that it names."""

from collections.abc import Iterator
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.kind_names import kinds_of_custom_resources
from quorate.kube import Obj
from quorate.kube.selectors import matches, of_labels, text
from quorate.model.command import get
from quorate.model.fix import Fix, set_labels
from quorate.model.unseen import is_from_text

TITLE = "Prometheus does not measure what a monitor names"
GROUP = "monitoring.coreos.com/"
FIELDS = {"ServiceMonitor": "serviceMonitorSelector", "PodMonitor": "podMonitorSelector"}
"""The field of a Prometheus that says which monitors it takes."""


def without_targets(case: Case) -> Hypothesis | None:
    """Return why a monitor leads to no targets, as a finding of the cause."""
    if case.kind not in FIELDS or not str(case.obj.get("apiVersion")).startswith(GROUP):
        return None
    found = _not_taken(case)
    return found or (_no_service(case) if case.kind == "ServiceMonitor" else None)


def _not_taken(case: Case) -> Hypothesis | None:
    """Find a monitor without the labels that every Prometheus asks for."""
    field, labels = FIELDS[case.kind], _labels(case.obj)
    resources = kinds_of_custom_resources(case.evidence).get("prometheus", ())
    servers = [o for r in resources for o in case.evidence.list(r) if str(o["apiVersion"]).startswith(GROUP)]
    selectors = [s for o in servers if isinstance(s := (o.get("spec") or {}).get(field), dict)]
    # A part of a Prometheus may have been pasted without the field.
    if not servers or len(selectors) < len(servers) or any(matches(s, labels) for s in selectors):
        return None
    server, wanted = f"Prometheus/{servers[0]['metadata']['name']}", text(selectors[0])
    assessment = Assessment().supports(0.9, f"{field}: {wanted}", f"{server} spec.{field}")
    assessment.supports(0.4, f"its labels: {_shown(labels)}", f"{case.label} metadata.labels")
    sentence = f"No Prometheus takes {case.label}: {server} takes only those with {wanted}, and it has {_shown(labels)}"
    missing = {k: v for k, v in (selectors[0].get("matchLabels") or {}).items() if labels.get(k) != v}
    advice = Fix(
        f"Give it the labels that {server} asks for, in the values of its chart if Helm made it. To have kube-prometheus-stack take every one, set {field}NilUsesHelmValues: false",
        (set_labels(case.ref, missing),) if missing else (),
    )
    return assessment.finding(sentence, title=TITLE, objects=[case.label, server], advice=advice)


def _no_service(case: Case) -> Hypothesis | None:
    """Find a monitor that selects a Service by labels which only its pods have, or names a port that the Service does not have."""
    wanted = case.spec.get("selector")
    # Tables tell no names of ports, and most of them no labels.
    services = [s for s in _services(case) if _labels(s) or _ports(s) or not is_from_text(s)]
    if not isinstance(wanted, dict) or not services:
        return None
    selected = [s for s in services if matches(wanted, _labels(s))]
    if not selected:
        meant = next((s for s in services if _is_meant(s, case, wanted)), None)
        return None if meant is None else _other_labels(case, meant, text(wanted))
    names = {name for s in selected for name in _ports(s)}
    if not names and any(is_from_text(s) for s in selected):
        return None
    ports = [str(e.get("port") or "") for e in case.spec.get("endpoints") or () if isinstance(e, dict)]
    # Charts also name ports that only some settings open.
    is_wrong = ports and not any(p in names or not p for p in ports)
    return _other_port(case, selected[0], ports[0]) if is_wrong else None


def _services(case: Case) -> Iterator[Obj]:
    """Yield the Services of the namespaces in which a monitor looks."""
    where = case.spec.get("namespaceSelector") or {}
    if where.get("any"):
        yield from case.evidence.list("services")
        return
    for namespace in where.get("matchNames") or [case.namespace]:
        yield from case.evidence.list("services", str(namespace))


def _is_meant(service: Obj, case: Case, wanted: dict[str, Any]) -> bool:
    """Whether a monitor seems to mean a Service that it does not select: by its name, or by the labels of its pods."""
    name = service["metadata"]["name"]
    pods = service["spec"].get("selector")
    return (
        name == case.name
        or name in (wanted.get("matchLabels") or {}).values()
        or (bool(pods) and matches(wanted, pods))
    )


def _other_labels(case: Case, service: Obj, wanted: str) -> Hypothesis | None:
    label, has = f"Service/{service['metadata']['name']}", _shown(_labels(service))
    assessment = Assessment().supports(0.88, f"it selects Services with {wanted}", f"{case.label} spec.selector")
    assessment.supports(0.4, f"its labels: {has}", f"{label} metadata.labels")
    sentence = f"{case.label} finds no Service: it selects those with {wanted}, and {label} has {has}"
    advice = Fix(
        f"Give {label} itself these labels (metadata.labels, not spec.selector, which is about its pods), or select by the labels that it has",
        (get("service", n=service["metadata"].get("namespace", case.namespace), show_labels=True),),
    )
    return assessment.finding(sentence, title=TITLE, objects=[case.label, label], advice=advice)


def _other_port(case: Case, service: Obj, port: str) -> Hypothesis | None:
    label = f"Service/{service['metadata']['name']}"
    names = _ports(service)
    has = f"only {', '.join(names)}" if names else "no names for its ports"
    assessment = Assessment().supports(0.88, f"port: {port}", f"{case.label} spec.endpoints")
    assessment.supports(0.4, f"it has {has}", f"{label} spec.ports")
    sentence = f"{case.label} asks for the port {port}, and {label} has {has}"
    right = f"Write port: {names[0]} in {case.label}" if len(names) == 1 else f"Name the port of {label} {port}"
    advice = Fix(
        f"{right}: a monitor knows ports by the name that the Service gives them, not by number",
        (get("service", service["metadata"]["name"], n=case.namespace, o="jsonpath={.spec.ports}"),),
    )
    return assessment.finding(sentence, title=TITLE, objects=[case.label, label], advice=advice)


def _ports(service: Obj) -> list[str]:
    return [str(p["name"]) for p in service["spec"].get("ports") or () if p.get("name")]


def _labels(obj: Obj) -> dict[str, str]:
    return obj["metadata"].get("labels") or {}


def _shown(labels: dict[str, str]) -> str:
    return of_labels(labels).text() if labels else "no labels"
