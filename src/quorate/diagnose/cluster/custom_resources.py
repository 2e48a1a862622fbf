"""What custom resources refer to or select, and where their spec contradicts that."""

import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.kind_names import custom_objects, find_custom, kinds_of_custom_resources
from quorate.diagnose.network.calls import pods_behind, service_of_host
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.names import strings_in
from quorate.kube.objects import label_of, labels_of, name_of, namespace_of, spec_of, uid_of
from quorate.kube.quantity import compare
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import matches, of_labels, text
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, Patch, Step, set_labels
from quorate.model.operator_status import complaints
from quorate.model.target import built_in_resource

_FIELD = lazy_regex(r"^(\w+?)(?:Refs?|References?|Name)$")
_USUAL = {"parent": "Gateway", "backend": "Service", "cert": "Certificate"}
"""What fields refer to that name no kind themselves, as in the Gateway API."""
_HOST = lazy_regex(r"//(?:[^\s/@]*@)?([a-z0-9][\w.-]*)|\b([a-z0-9-]+(?:\.[a-z0-9-]+)?\.svc)\b")


def fields_in(value: Any, key: str = "") -> Iterator[tuple[str, Any]]:
    """Yield the fields at any depth, maps before their content. Each item of a list has the key of the list."""
    if isinstance(value, list):
        for item in value:
            yield from fields_in(item, key)
        return
    yield key, value
    for inner, content in value.items() if isinstance(value, dict) else ():
        yield from fields_in(content, str(inner))


def references(evidence: Evidence, obj: Obj) -> list[Obj]:
    """Return what an object refers to: first what its messages name, then its spec, then what is made from it.

    They lead from what fails to where the failure begins: from an ExternalSecret to its store, and to the server at its address.
    """
    namespace, uid = namespace_of(obj), uid_of(obj)
    messages = [c.message for c in complaints(obj)] + [e.message for e in evidence.events_of(obj) if e.warning][-2:]
    found = [named for message in messages for named in _named(evidence, message, namespace)]
    for key, value in fields_in(spec_of(obj)):
        ref = {"name": value} if isinstance(value, str) and key.endswith("Name") else value
        if isinstance(ref, dict) and isinstance(ref.get("name"), str):
            group = str(ref.get("group") or ref.get("apiGroup") or str(ref.get("apiVersion") or "").rpartition("/")[0])
            place = str(ref.get("namespace") or namespace), ref["name"]
            found += [o for kind in _kinds(key, ref, obj["kind"]) if (o := _find(evidence, kind, *place, group))][:1]
    found += evidence.objects.indexed("*", "owners", uid)
    for match in _HOST.finditer(" ".join((*messages, *strings_in(obj.get("spec"))))):
        if (service := service_of_host(evidence, match[1] or match[2], namespace)) and service["spec"].get("selector"):
            found += [workload_of(evidence, pod) for pod in pods_behind(evidence, service)]
    return list({uid_of(o): o for o in found if uid_of(o) != uid}.values())


def _named(evidence: Evidence, message: str, namespace: str) -> Iterator[Obj]:
    """Yield the objects that a message names with their kind: "HelmChart 'flux/app' is not ready", "Deployment/shop/web"."""
    words = [
        w.rstrip(".") for w in re.findall(r"[A-Za-z0-9][\w.-]*", message) if w not in ("source", "named", "resource")
    ]
    for word, first, second in zip(words, words[1:], [*words[2:], ""], strict=False):
        kind = word.partition(".")[0]
        if found := _find(evidence, kind, namespace, first) or _find(evidence, kind, first, second):
            yield found


def _kinds(key: str, ref: Obj, own: str) -> list[str]:
    """Return the kinds that a field may mean: remoteClusterRef is a RemoteCluster or a Cluster, dependsOn one of its own kind."""
    field = _FIELD.match(key)
    if field is None:
        return [str(ref.get("kind") or own)] if key == "dependsOn" else []
    parts = [p[0].upper() + p[1:] for p in re.findall(r"[A-Z]?[a-z\d]+|[A-Z]+(?![a-z])", field[1])]
    guessed = [*("".join(parts[i:]) for i in range(len(parts))), *filter(None, [_USUAL.get(field[1])])]
    return [str(ref["kind"])] if ref.get("kind") else guessed


def _find(evidence: Evidence, kind: str, namespace: str, name: str, group: str = "") -> Obj | None:
    """Return the object of a built-in or custom kind, in the namespace or cluster-scoped; None if none was read."""
    resource = built_in_resource(kind)
    if resource and (not group or resource.endswith(f".{group}")):
        return evidence.get(resource, namespace, name) or evidence.get(resource, "", name)
    return find_custom(evidence, kind, namespace, name, group)


def spec_error(case: Case) -> Hypothesis | None:
    """Return the first place where the spec of a custom resource contradicts itself, or the objects that it refers to."""
    return _above_limit(case) or _wrong_reference(case) or _asks_localhost(case) or _monitor_without_targets(case)


def _wrong(case: Case, sentence: str, do: str, *steps: Step, other: str | None = None) -> Hypothesis | None:
    assessment = Assessment(case, other).proves(sentence, f"{case.label} spec")
    return assessment.finding(
        sentence,
        Fix(do, steps or (case.show(case.ref.argument, o="yaml"),)),
        title="The spec of a custom resource cannot work",
    )


def _above_limit(case: Case) -> Hypothesis | None:
    """Find a request above its limit: the API server checks that only in the pods that the operator then cannot create."""
    for _, value in fields_in(case.spec):
        for name in ("cpu", "memory"):
            with suppress(ValueError, KeyError, TypeError):
                request, limit = str(value["requests"][name]), str(value["limits"][name])
                if compare(request, limit) > 0:
                    sentence = f"{case.label} asks for more {name} ({request}) than its limit allows ({limit}), so the API server refuses its pods"
                    return _wrong(case, sentence, f"Set limits.{name} to at least {request}, or lower the request")
    return None


def _wrong_reference(case: Case) -> Hypothesis | None:
    """Find a reference such as issuerRef to an object that does not exist, or only as the cluster-scoped twin of its kind."""
    for key, ref in case.spec.items():
        if not (isinstance(ref, dict) and ref.get("name") and (kinds := _kinds(key, ref, case.kind))):
            continue
        kind, name = kinds[0], str(ref["name"])
        if built_in_resource(kind) or any(
            _find(case.evidence, k, str(ref.get("namespace") or case.namespace), name) for k in kinds
        ):
            continue
        if name in map(name_of, custom_objects(case.evidence, f"cluster{kind}".lower())):
            sentence = f"{case.label} asks for {kind} {name} of its namespace, and there is only Cluster{kind}/{name}"
            patch = Patch(case.ref, {"spec": {key: {"kind": f"Cluster{kind}"}}})
            return _wrong(case, sentence, f"Write kind: Cluster{kind} in {key}", patch, other=f"Cluster{kind}/{name}")
        present = [
            name_of(o) for r in kinds_of_custom_resources(case.evidence).get(kind.lower(), ()) for o in case.listed(r)
        ]
        if present and name not in present and complaints(case.obj) and not case.evidence.text:
            sentence = f"{case.label} asks for {kind} {name}, which does not exist; there is {', '.join(present[:3])}"
            return _wrong(case, sentence, f"Correct the name in spec.{key}, or create {kind} {name}")
    return None


def _asks_localhost(case: Case) -> Hypothesis | None:
    """Find a trigger of an autoscaler that asks localhost, which is the pod of its operator."""
    for key, value in fields_in(case.spec.get("triggers")):
        if isinstance(value, str) and re.search(r"(?:^|//|@)(?:localhost|127\.0\.0\.1)\b", value):
            sentence = f"{case.label} cannot measure the load: {key} is {value}, which is the pod of KEDA itself"
            return _wrong(case, sentence, "Give it the address of the server in the cluster: <service>.<namespace>.svc")
    return None


def _monitor_without_targets(case: Case) -> Hypothesis | None:
    """Find a monitor that no Prometheus takes, or whose Service lacks the labels or the port. It has no status that would tell."""
    if case.kind not in ("ServiceMonitor", "PodMonitor"):
        return None
    field, servers = f"{case.kind[0].lower()}{case.kind[1:]}Selector", list(custom_objects(case.evidence, "prometheus"))
    selectors = [spec_of(server).get(field) for server in servers]
    if selectors and all(isinstance(s, dict) and not matches(s, labels_of(case.obj)) for s in selectors):
        server, wanted = f"Prometheus/{name_of(servers[0])}", spec_of(servers[0])[field]
        sentence = f"No Prometheus takes {case.label}: {server} takes only those with {text(wanted)}, and it has {_labels(case.obj)}"
        return _wrong(
            case,
            sentence,
            f"Give it the labels that {server} asks for",
            set_labels(case.ref, wanted.get("matchLabels") or {}),
            other=server,
        )
    wanted, where = case.spec.get("selector"), case.spec.get("namespaceSelector") or {}
    if case.kind != "ServiceMonitor" or not isinstance(wanted, dict):
        return None
    services = [
        s
        for s in case.evidence.list("services")
        if where.get("any") or namespace_of(s) in (where.get("matchNames") or [case.namespace])
    ]
    selected = [s for s in services if matches(wanted, labels_of(s))]
    meant = next((s for s in services if s["spec"].get("selector") and matches(wanted, s["spec"]["selector"])), None)
    if meant and not selected:
        sentence = f"{case.label} finds no Service: it selects those with {text(wanted)}, and {label_of(meant)} has {_labels(meant)}"
        return _wrong(
            case,
            sentence,
            f"Give {label_of(meant)} itself these labels (metadata.labels, not spec.selector)",
            other=label_of(meant),
        )
    names = [p["name"] for s in selected for p in s["spec"].get("ports") or () if p.get("name")]
    ports = [endpoint.get("port") for endpoint in case.spec.get("endpoints") or ()]
    if names and ports and all(port and port not in names for port in ports):
        sentence = f"{case.label} asks for the port {ports[0]}, and {label_of(selected[0])} has only {', '.join(names)}"
        return _wrong(
            case, sentence, "Write the name that the Service gives its port, not a number", other=label_of(selected[0])
        )
    return None


def _labels(obj: Obj) -> str:
    return of_labels(labels_of(obj)).text() or "no labels"
