"""Read `kubectl describe ingress`, which shows behind each path whether pods are there."""

from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.sources.kubectl_text.sections import Section

_BACKEND = lazy_regex(
    r"(?P<path>/\S*)?\s*(?P<service>[a-z0-9][a-z0-9-]*):(?P<port>[\w-]+) \((?P<pods><error: .*?>|[^)]*)\)\s*$"
)
_HOST = lazy_regex(r"(?P<host>\*|[\w*-]+(?:\.[\w*-]+)+)(?:\s|$)")
_NOBODY = lazy_regex(r"<none>$|$|<error: ")


def ingress(section: Section) -> Obj:
    """Return an Ingress. Its status names the backends without pods: {"service": ..., "port": ..., "pods": what stood there}."""
    rules: list[Obj] = []
    empty: list[Obj] = []
    for line in section.lines_of("Rules"):
        text = line.strip()
        if (host := _HOST.match(text)) is not None:
            rules.append({"http": {"paths": []}, **({"host": host["host"]} if host["host"] != "*" else {})})
            text = text[host.end() :].strip()
        if not rules or (found := _BACKEND.match(text)) is None:
            continue
        port: Obj = {"number": int(found["port"])} if found["port"].isdecimal() else {"name": found["port"]}
        service = {"name": found["service"], "port": port}
        rules[-1]["http"]["paths"].append({"path": found["path"] or "/", "backend": {"service": service}})
        if _NOBODY.match(found["pods"].strip()):
            empty.append({"service": found["service"], "port": found["port"], "pods": found["pods"]})
    spec: Obj = {"rules": rules}
    terminated = (line.text.partition(" terminates ") for line in section.below("TLS"))
    if tls := [{"secretName": name, "hosts": hosts.split(",")} for name, _, hosts in terminated if hosts]:
        spec["tls"] = tls
    if name := section.get("Ingress Class"):
        spec["ingressClassName"] = name
    status: Obj = {"emptyBackends": empty} if empty else {}
    if address := section.get("Address"):
        status["loadBalancer"] = {"ingress": [{"ip": address}]}
    elif section.section("Address") is not None:
        status["loadBalancer"] = {}
    return {"spec": spec, "status": status}
