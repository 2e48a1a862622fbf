"""An Ingress sends requests to a Service or port that does not exist, so its clients get errors."""

import re
from collections.abc import Iterator

from quorate.diagnose.case import Case
from quorate.diagnose.connections.missing import fitting_service
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube import Obj
from quorate.model.command import VALUE, get
from quorate.model.fix import Fix, Patch

ID = "ingress-backend-wrong"
TITLE = "An Ingress sends to a Service or port that does not exist"
NEEDS = ("services",)


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "Ingress":
        return None
    for field, backend in _backends(case.spec):
        name, port = str(backend.get("name") or ""), backend.get("port") or {}
        service = case.evidence.get("services", case.namespace, name)
        if service is None and (other := _namesake(case, name)) is not None:
            return _in_another_namespace(case, name, other["metadata"]["namespace"], field)
        if service is None and not case.evidence.was_read("services", case.namespace):
            continue
        if service is None:
            meant = fitting_service(case.evidence, case.namespace, name, port.get("number"))
            is_near = meant is not None and meant["metadata"].get("namespace") == case.namespace
            right, text = (
                [meant["metadata"]["name"]] if meant is not None and is_near else [],
                f"there is no Service {name}",
            )
        else:
            ports = service["spec"].get("ports") or []
            wanted = port.get("name") or port.get("number")
            if (
                wanted is None
                or service["spec"].get("type") == "ExternalName"
                or any(wanted in (p.get("name"), p.get("port")) for p in ports)
            ):
                continue
            # Rather the port behind which the pods listen where the Ingress sends to, or one for HTTP.
            ports = sorted(ports, key=lambda p: (p.get("targetPort") != wanted, "http" not in str(p.get("name") or "")))
            right = [str(p["port"]) for p in ports]
            text = f"Service {name} has no port {wanted}: it has {', '.join(right)}"
            if any(wanted == p.get("nodePort") for p in ports):
                text += f" ({wanted} is its node port, for clients outside of the cluster)"
        assessment = Assessment().supports(0.9, text, f"{case.label} {field}")
        advice = _advice(case, field, "port" if service else "name", right)
        sentence = f"Ingress {case.name} sends requests to {name}, but {text}"
        return assessment.finding(ID, TITLE, sentence, objects=[case.label, f"Service/{name}"], advice=advice)
    return _described_empty(case) or _split_rule(case)


def _split_rule(case: Case) -> Hypothesis | None:
    """Find a host without paths beside paths without a host: one dash too many has made two rules of one.

    A host alone is no fault: it may be there for a certificate, a redirect or the default backend.
    """
    rules = case.spec.get("rules") or ()
    ingresses = case.evidence.list("ingresses.networking.k8s.io")
    served = {r.get("host") for i in (case.obj, *ingresses) for r in i["spec"].get("rules") or () if r.get("http")}
    for i, rule in enumerate(() if case.spec.get("defaultBackend") else rules):
        beside = [
            j for j in (i + 1, i - 1) if 0 <= j < len(rules) and rules[j].get("http") and not rules[j].get("host")
        ]
        if not (host := rule.get("host")) or host in served or not beside:
            continue
        text = f"its rule for {host} has no paths: they are in a rule of their own, without a host"
        assessment = Assessment().supports(0.8, text, f"{case.label} spec.rules[{i}]")
        patch = [
            {"op": "add", "path": f"/spec/rules/{beside[0]}/host", "value": host},
            {"op": "remove", "path": f"/spec/rules/{i}"},
        ]
        advice = Fix(
            "Make one rule of the two: in the manifest, host and http belong under the same dash",
            (Patch(case.ref, patch, "json"),),
            "requests for other host names, or for the bare address, then no longer reach these paths",
        )
        title, sentence = "The rule of a host has no paths", f"Ingress {case.name} names no Service for {host}: {text}"
        return assessment.finding(ID, title, sentence, objects=[case.label], advice=advice)
    return None


def _namesake(case: Case, name: str) -> Obj | None:
    """Return the only Service of this name in a text that shows it in another namespace."""
    found = [s for s in case.evidence.list("services") if s["metadata"]["name"] == name] if case.evidence.text else []
    return found[0] if len(found) == 1 and found[0]["metadata"].get("namespace") else None


def _in_another_namespace(case: Case, name: str, namespace: str, field: str) -> Hypothesis | None:
    where = f"Service {name} is in namespace {namespace}"
    assessment = Assessment().supports(0.8, f"{where}, and the Ingress in {case.namespace}", f"{case.label} {field}")
    sentence = f"Ingress {case.name} sends requests to {name} of its own namespace {case.namespace}, but {where}: an Ingress leads to no other one"
    advice = Fix(
        f"Create the Ingress in namespace {namespace}, with the Secret of its certificate. The ingress controller serves those of all namespaces",
        (get("ingress", case.name, n=case.namespace, o="yaml"), get("services,secrets", n=namespace)),
    )
    title = "An Ingress sends to a Service of another namespace"
    return assessment.finding(ID, title, sentence, objects=[case.label, f"Service/{name}"], advice=advice)


def _described_empty(case: Case) -> Hypothesis | None:
    """Find a path behind which the description of the Ingress shows no pods."""
    empty = [b for b in case.status.get("emptyBackends") or () if b["service"] != "default-http-backend"]
    if not empty:
        return None
    name, port, pods = empty[0]["service"], empty[0]["port"], empty[0]["pods"]
    is_missing = "not found" in pods
    text = f"Service {name} is not found" if is_missing else f"no pod that is ready is behind Service {name}:{port}"
    assessment = Assessment().supports(0.85, f"its description says {name}:{port} ({pods})", f"{case.label} rules")
    summary = (
        f"Create Service {name}, or correct its name in the Ingress. It has to be in the namespace of the Ingress"
        if is_missing
        else f"See whether the selector of Service {name} fits the labels of the pods, whether they are ready, and whether it has the port {port}"
    )
    command = get("service,endpointslices,pods", n=case.namespace, o="wide", show_labels=True)
    title = TITLE if is_missing else "No pods are behind the Service of an Ingress"
    sentence = f"Ingress {case.name} sends requests to {name}:{port}, but {text}"
    objects = [case.label, f"Service/{name}"]
    return assessment.finding(ID, title, sentence, objects=objects, advice=Fix(summary, (command,)))


def _advice(case: Case, field: str, wrong: str, right: list[str]) -> Fix:
    """Advise to correct the name or the port of a backend: by a patch where only one value can be meant."""
    path = re.sub(r"[.\[\]]+", "/", f"/{field}/service/{wrong}")
    first = next(iter(right), VALUE)
    value = {"number": int(first)} if wrong == "port" and right else first
    command = Patch(case.ref, [{"op": "replace", "path": path, "value": value}], "json")
    if not right:
        listed = get("services", n=case.namespace)
        return Fix(f"Correct {field} of the Ingress, or create what it names", (listed, command))
    which = f"{first} exists" if len(right) == 1 else f"{' and '.join(right)} exist, and {first} is the most likely one"
    return Fix(f"Correct {field} of the Ingress: {which}", (command,))


def _backends(spec: Obj) -> Iterator[tuple[str, Obj]]:
    """Yield the Services to which an Ingress sends, each with its field."""
    if service := (spec.get("defaultBackend") or {}).get("service"):
        yield "spec.defaultBackend", service
    for i, rule in enumerate(spec.get("rules") or ()):
        for j, path in enumerate((rule.get("http") or {}).get("paths") or ()):
            backend = path.get("backend") or {}
            if backend.get("serviceName"):  # until networking.k8s.io/v1
                port = backend.get("servicePort")
                of_port = {"number" if isinstance(port, int) else "name": port}
                backend = {"service": {"name": backend["serviceName"], "port": of_port}}
            if service := backend.get("service"):
                yield f"spec.rules[{i}].http.paths[{j}].backend", service
