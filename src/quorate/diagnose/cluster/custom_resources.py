"""What custom resources refer to, and where their spec cannot work."""

import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.kind_names import custom_objects, find_custom
from quorate.kube import Obj
from quorate.kube.objects import labels_of, name_of, namespace_of, spec_of, uid_of
from quorate.kube.quantity import compare
from quorate.kube.regexes import lazy_regex
from quorate.kube.selectors import matches, text
from quorate.model.evidence import Evidence
from quorate.model.operators.status import complaints
from quorate.model.target import built_in_resource

_FIELD = lazy_regex(r"^(\w+?)(?:Refs?|References?|Name)$")
_USUAL = {"parent": "Gateway", "backend": "Service", "cert": "Certificate"}
"""What fields refer to that name no kind themselves, as in the Gateway API."""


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

    They lead from what fails to where the failure begins: from an ExternalSecret to its store.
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


def spec_errors(case: Case) -> Iterator[str]:
    """Yield the mistakes in the spec of a custom resource that its status need not show."""
    for key, value in fields_in(case.spec):
        for name in ("cpu", "memory"):
            with suppress(ValueError, KeyError, TypeError):
                request, limit = str(value["requests"][name]), str(value["limits"][name])
                if compare(request, limit) > 0:
                    yield f"{case.label} asks for more {name} ({request}) than its limit allows ({limit})"
        for kind in (
            _kinds(key, value, case.kind)[:1] if isinstance(value, dict) and (name := value.get("name", "")) else ()
        ):
            twins = map(name_of, custom_objects(case.evidence, f"cluster{kind}".lower()))
            if name in twins and not _find(case.evidence, kind, value.get("namespace") or case.namespace, name):
                yield f"{case.label} asks for {kind} {name} of its namespace, and there is only Cluster{kind}/{name}"
    for key, value in fields_in(case.spec.get("triggers")):
        if isinstance(value, str) and re.search(r"(?:^|//)(?:localhost|127\.0\.0\.1)\b", value):
            yield f"{case.label} cannot measure the load: {key} is {value}, which is the pod of KEDA itself"
    field = f"{case.kind[0].lower()}{case.kind[1:]}Selector"
    wanted = [spec_of(server).get(field) for server in custom_objects(case.evidence, "prometheus")]
    if wanted and all(isinstance(s, dict) and not matches(s, labels_of(case.obj)) for s in wanted):
        yield f"No Prometheus takes {case.label}: it takes only those with {text(wanted[0] or {})}"
