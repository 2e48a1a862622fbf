"""What custom resources refer to or select, and why that is not there."""

import re
from collections.abc import Iterator
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.kind_names import custom_objects, find_custom, kinds_of_custom_resources
from quorate.diagnose.network.calls import pods_behind, service_named
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.names import strings_in
from quorate.kube.objects import WORKLOADS, annotations_of, labels_of, name_of, namespace_of, spec_of, uid_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import matches, of_labels, text
from quorate.model.command import get
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, Patch, set_labels
from quorate.model.operator_status import complaints, is_custom
from quorate.model.target import built_in_resource
from quorate.model.unknown_fields import is_from_text

# The objects that another one refers to: in its spec, in what its conditions and events say, and those made from it.
#
# They are followed from what fails to where the failure begins: ExternalSecret to SecretStore to the server behind its address,
# Certificate to Challenge, a Helm release to its chart and repository.

_FIELD = lazy_regex(r"^(\w+?)(?:Refs?|References?|Name)$")
_STEM = lazy_regex(r"[A-Z]?[a-z\d]+|[A-Z]+(?![a-z])")
_USUAL = {"parent": "Gateway", "backend": "Service", "cert": "Certificate"}
"""What fields refer to that name no kind themselves, as in the Gateway API."""
_WORD = lazy_regex(r"[A-Za-z0-9][\w.-]*")
_HOST = lazy_regex(r"//(?:[^\s/@]*@)?([a-z0-9][\w.-]*)|\b([a-z0-9-]+(?:\.[a-z0-9-]+)?\.svc)\b")


def references(evidence: Evidence, obj: Obj) -> list[Obj]:
    """Return what an object refers to, without itself: first what its messages name, then its spec, then what is made from it."""
    namespace, uid = namespace_of(obj), uid_of(obj)
    messages = [c.message for c in complaints(obj)]
    messages += [e.message for e in evidence.events_of(obj) if e.warning][-2:]
    found = [o for message in messages for o in _named(evidence, message, namespace)]
    found += _in_fields(evidence, obj.get("spec"), namespace, obj["kind"])
    found += evidence.objects.indexed("*", "owners", uid)
    for wording in (*messages, *strings_in(obj.get("spec"))):
        for match in _HOST.finditer(wording):
            found += _behind(evidence, match[1] or match[2], namespace)
    return list({uid_of(o): o for o in found if uid_of(o) != uid}.values())


def _named(evidence: Evidence, message: str, namespace: str) -> Iterator[Obj]:
    """Yield the objects that a message names with their kind: "HelmChart 'flux/app' is not ready", "Deployment/shop/web"."""
    words = [w.rstrip(".") for w in _WORD.findall(message)]
    for i, word in enumerate(words[:-1]):
        kind = word.partition(".")[0]
        if kind.lower() not in kinds_of_custom_resources(evidence) and not built_in_resource(kind):
            continue
        names = [w for w in words[i + 1 : i + 4] if w not in ("source", "named", "resource")]
        for place in ((namespace, names[0]), tuple(names[:2])) if names else ():
            if len(place) == 2 and (found := find(evidence, kind, *place)) is not None:
                yield found
                break


def _in_fields(evidence: Evidence, value: object, namespace: str, own: str) -> Iterator[Obj]:
    """Yield what fields refer to: `secretStoreRef: {name: vault}`, `dependsOn: [{name: infra}]`, `clusterName: main`."""
    if isinstance(value, list):
        for item in value:
            yield from _in_fields(evidence, item, namespace, own)
    if not isinstance(value, dict):
        return
    for key, inside in value.items():
        field = _FIELD.match(key)
        for item in inside if isinstance(inside, list) else [inside]:
            ref = {"name": item} if isinstance(item, str) and key.endswith("Name") else item
            if isinstance(ref, dict) and isinstance(ref.get("name"), str) and (field or key == "dependsOn"):
                kinds = [str(ref["kind"])] if ref.get("kind") else _kinds(field[1]) if field else [own]
                group = str(
                    ref.get("group") or ref.get("apiGroup") or str(ref.get("apiVersion") or "").rpartition("/")[0]
                )
                found = (find(evidence, k, str(ref.get("namespace") or namespace), ref["name"], group) for k in kinds)
                if (first := next((o for o in found if o is not None), None)) is not None:
                    yield first
        yield from _in_fields(evidence, inside, namespace, own)


def _kinds(stem: str) -> list[str]:
    """Return the kinds that a field may mean: "remoteCluster" is a RemoteCluster or a Cluster."""
    parts = [p[0].upper() + p[1:] for p in _STEM.findall(stem)]
    return [*("".join(parts[i:]) for i in range(len(parts))), *([_USUAL[stem]] if stem in _USUAL else [])]


def find(evidence: Evidence, kind: str, namespace: str, name: str, group: str = "") -> Obj | None:
    """Return the object of a built-in or custom kind, in the namespace or cluster-scoped; None if none was read."""
    resource = built_in_resource(kind)
    if resource and (not group or resource.endswith(f".{group}")):
        return evidence.get(resource, namespace, name) or evidence.get(resource, "", name)
    return find_custom(evidence, kind, namespace, name, group)


def _behind(evidence: Evidence, host: str, namespace: str) -> list[Obj]:
    """Return the workloads behind a host name of the cluster."""
    place = service_named(evidence, host, namespace) if "." in host or namespace else None
    service = evidence.get("services", *place) if place is not None else None
    if service is None or not service["spec"].get("selector"):
        return []
    pods = pods_behind(evidence, service)
    return [w for w in (workload_of(evidence, p) for p in pods) if w["kind"] in (*WORKLOADS, "Pod")]


# A custom resource asks for something that is not there as it is written: an issuer or store of the other scope, or a server in
# another pod.

TITLE = "An object's spec refers to something that does not exist"

REFERENCES = {"issuerRef": "Issuer", "secretStoreRef": "SecretStore"}
"""Fields that mean an object of the own namespace unless they say kind: Cluster..."""
ANNOTATION = "cert-manager.io/issuer"
LOCAL = lazy_regex(r"(?:^|//|@)(?:localhost|127\.0\.0\.1)(?::\d+)?(?:[/,]|$)")


def wrong_reference(case: Case) -> Hypothesis | None:
    """Return what is wrong with what an object refers to, as a finding of the cause."""
    return _other_scope(case) or _own_pod(case)


def _references(obj: Obj) -> Iterator[tuple[str, str, str, str]]:
    """Yield the field, the kind and the name of what an object refers to, and how the other scope is written."""
    spec = obj.get("spec") if isinstance(obj.get("spec"), dict) else {}
    for field, default in REFERENCES.items():
        found = (spec or {}).get(field)
        if isinstance(found, dict) and found.get("name"):
            kind = str(found.get("kind") or default)
            yield f"spec.{field}", kind, str(found["name"]), f"kind: Cluster{default} in {field}"
    name = annotations_of(obj).get(ANNOTATION)
    if name and obj["kind"] == "Ingress":
        right = "the annotation cert-manager.io/cluster-issuer"
        yield f"annotation {ANNOTATION}", "Issuer", str(name), right


def _other_scope(case: Case) -> Hypothesis | None:
    """Find a reference to an object of the namespace where only one for the whole cluster has this name."""
    for field, kind, name, right in _references(case.obj):
        if kind.startswith("Cluster") or find_custom(case.evidence, kind, case.namespace, name) is not None:
            continue
        # Pasted text does not say that these have no namespace.
        if name not in map(name_of, custom_objects(case.evidence, f"cluster{kind}".lower())):
            if (finding := _other_name(case, field, kind, name)) is not None:
                return finding
            continue
        label = f"Cluster{kind}/{name}"
        assessment = Assessment().proves(f"{field} means {kind} {name}", f"{case.label} {field}")
        assessment.notes(f"{label} exists, and no {kind} of this name", label)
        sentence = f"{case.label} asks for {kind} {name} of its namespace, and there is only {label}"
        commands = []
        if field.startswith("spec."):
            commands.append(Patch(case.ref, {"spec": {field[5:]: {"kind": f"Cluster{kind}"}}}))
        advice = Fix(f"Write {right}", tuple(commands))
        return assessment.finding(sentence, advice, [case, label], title=TITLE)
    return None


def _other_name(case: Case, field: str, kind: str, name: str) -> Hypothesis | None:
    """Find a reference of a failing object to one that does not exist, while others of that kind were read."""
    resources = list(kinds_of_custom_resources(case.evidence).get(kind.lower(), ()))
    present = [name_of(o) for r in resources for o in case.listed(r)]
    if not present or case.evidence.text or not complaints(case.obj):
        return None
    assessment = Assessment().proves(f"{field} means {kind} {name}", f"{case.label} {field}")
    sentence = f"{case.label} asks for {kind} {name}, which does not exist; there is {', '.join(present[:3])}"
    advice = Fix(f"Correct the name in {field}, or create {kind} {name}", (case.show(resources[0]),))
    return assessment.finding(sentence, advice, title="A custom resource refers to one that does not exist")


def _own_pod(case: Case) -> Hypothesis | None:
    """Find a trigger of KEDA that asks localhost, which is the pod of KEDA's operator."""
    if not is_custom(case.obj) or "keda.sh" not in str(case.obj["apiVersion"]):
        return None
    for trigger in spec_of(case.obj).get("triggers") or ():
        settings = trigger.get("metadata") if isinstance(trigger, dict) else None
        for key, value in (settings or {}).items():
            if isinstance(value, str) and LOCAL.search(value):
                port = re.search(r":(\d+)", value.rpartition("//")[2])
                right = f"<service>.<namespace>.svc{f':{port[1]}' if port else ''}"
                place = f"{key} of its trigger {trigger.get('type')}"
                assessment = Assessment().proves(f"{place} is {value}", f"{case.label} spec.triggers")
                sentence = f"{case.label} cannot measure the load: {place} is {value}, which is the pod of KEDA itself"
                advice = Fix(f"Give it the address of the server in the cluster: {right}", (get("svc", A=True),))
                return assessment.finding(sentence, advice, title=TITLE)
    return None


# A monitor of the Prometheus operator without effect: no Prometheus takes it, or no Service has the labels or the port that it
# names.

MONITOR_TITLE = "Prometheus does not measure what a monitor names"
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
    field, labels = FIELDS[case.kind], labels_of(case.obj)
    servers = [o for o in custom_objects(case.evidence, "prometheus") if str(o["apiVersion"]).startswith(GROUP)]
    selectors = [s for o in servers if isinstance(s := spec_of(o).get(field), dict)]
    # A part of a Prometheus may have been pasted without the field.
    if not servers or len(selectors) < len(servers) or any(matches(s, labels) for s in selectors):
        return None
    server, wanted = f"Prometheus/{name_of(servers[0])}", text(selectors[0])
    assessment = Assessment().proves(f"{field}: {wanted}", f"{server} spec.{field}")
    assessment.notes(f"its labels: {_shown(labels)}", f"{case.label} metadata.labels")
    sentence = f"No Prometheus takes {case.label}: {server} takes only those with {wanted}, and it has {_shown(labels)}"
    missing = {k: v for k, v in (selectors[0].get("matchLabels") or {}).items() if labels.get(k) != v}
    advice = Fix(
        f"Give it the labels that {server} asks for, in the values of its chart if Helm made it. To have kube-prometheus-stack take every one, set {field}NilUsesHelmValues: false",
        (set_labels(case.ref, missing),) if missing else (),
    )
    return assessment.finding(sentence, advice, [case, server], title=MONITOR_TITLE)


def _no_service(case: Case) -> Hypothesis | None:
    """Find a monitor that selects a Service by labels which only its pods have, or names a port that the Service does not have."""
    wanted = case.spec.get("selector")
    # Tables tell no names of ports, and most of them no labels.
    services = [s for s in _services(case) if labels_of(s) or _ports(s) or not is_from_text(s)]
    if not isinstance(wanted, dict) or not services:
        return None
    selected = [s for s in services if matches(wanted, labels_of(s))]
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
    name = name_of(service)
    pods = service["spec"].get("selector")
    return (
        name == case.name
        or name in (wanted.get("matchLabels") or {}).values()
        or (bool(pods) and matches(wanted, pods))
    )


def _other_labels(case: Case, service: Obj, wanted: str) -> Hypothesis | None:
    label, has = f"Service/{name_of(service)}", _shown(labels_of(service))
    assessment = Assessment().proves(f"it selects Services with {wanted}", f"{case.label} spec.selector")
    assessment.notes(f"its labels: {has}", f"{label} metadata.labels")
    sentence = f"{case.label} finds no Service: it selects those with {wanted}, and {label} has {has}"
    advice = Fix(
        f"Give {label} itself these labels (metadata.labels, not spec.selector, which is about its pods), or select by the labels that it has",
        (get("service", n=service["metadata"].get("namespace", case.namespace), show_labels=True),),
    )
    return assessment.finding(sentence, advice, [case, label], title=MONITOR_TITLE)


def _other_port(case: Case, service: Obj, port: str) -> Hypothesis | None:
    label = f"Service/{name_of(service)}"
    names = _ports(service)
    has = f"only {', '.join(names)}" if names else "no names for its ports"
    assessment = Assessment().proves(f"port: {port}", f"{case.label} spec.endpoints")
    assessment.notes(f"it has {has}", f"{label} spec.ports")
    sentence = f"{case.label} asks for the port {port}, and {label} has {has}"
    right = f"Write port: {names[0]} in {case.label}" if len(names) == 1 else f"Name the port of {label} {port}"
    advice = Fix(
        f"{right}: a monitor knows ports by the name that the Service gives them, not by number",
        (case.show("service", name_of(service), o="jsonpath={.spec.ports}"),),
    )
    return assessment.finding(sentence, advice, [case, label], title=MONITOR_TITLE)


def _ports(service: Obj) -> list[str]:
    return [str(p["name"]) for p in service["spec"].get("ports") or () if p.get("name")]


def _shown(labels: dict[str, str]) -> str:
    return of_labels(labels).text() if labels else "no labels"
