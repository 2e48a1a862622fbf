"""The objects that another one refers to: in its spec, in what its conditions and events say, and those made from it.

They are followed from what fails to where the failure begins: ExternalSecret to SecretStore to the server behind its address,
Certificate to Challenge, a Helm release to its chart and repository.
"""

from collections.abc import Iterator

from quorate.diagnose.connections.calls import service_named
from quorate.diagnose.kind_names import built_in_resource, find_custom, kinds_of_custom_resources
from quorate.diagnose.pods_with_labels import with_labels
from quorate.diagnose.workload import workload_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.names import strings_in
from quorate.kube.owners import WORKLOADS
from quorate.kube.selectors import of_labels
from quorate.model.evidence import Evidence
from quorate.model.operator_status import complaints

_FIELD = lazy_regex(r"^(\w+?)(?:Refs?|References?|Name)$")
_STEM = lazy_regex(r"[A-Z]?[a-z\d]+|[A-Z]+(?![a-z])")
_USUAL = {"parent": "Gateway", "backend": "Service", "cert": "Certificate"}
"""What fields refer to that name no kind themselves, as in the Gateway API."""
_WORD = lazy_regex(r"[A-Za-z0-9][\w.-]*")
_HOST = lazy_regex(r"//(?:[^\s/@]*@)?([a-z0-9][\w.-]*)|\b([a-z0-9-]+(?:\.[a-z0-9-]+)?\.svc)\b")


def references(evidence: Evidence, obj: Obj) -> list[Obj]:
    """Return what an object refers to, without itself: first what its messages name, then its spec, then what is made from it."""
    namespace, uid = obj["metadata"].get("namespace", ""), obj["metadata"]["uid"]
    messages = [c.message for c in complaints(obj)]
    messages += [e.message for e in evidence.events_of(obj) if e.warning][-2:]
    found = [o for message in messages for o in _named(evidence, message, namespace)]
    found += _in_fields(evidence, obj.get("spec"), namespace, obj["kind"])
    found += evidence.objects.indexed("*", "owners", uid)
    for text in (*messages, *strings_in(obj.get("spec"))):
        for match in _HOST.finditer(text):
            found += _behind(evidence, match[1] or match[2], namespace)
    return list({o["metadata"]["uid"]: o for o in found if o["metadata"]["uid"] != uid}.values())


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
    pods = with_labels(evidence, "pods", service["metadata"]["namespace"], of_labels(service["spec"]["selector"]))
    return [w for w in (workload_of(evidence, p) for p in pods) if w["kind"] in (*WORKLOADS, "Pod")]
