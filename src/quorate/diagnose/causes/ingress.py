"""Causes for which traffic from outside the cluster does not arrive."""

import json
import re
from collections.abc import Iterator

from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.kind_names import custom_objects
from quorate.diagnose.network.calls import is_headless, pods_behind
from quorate.diagnose.network.complaints import complaining_callers
from quorate.diagnose.network.names import fitting_service
from quorate.diagnose.network.ports import ANNOTATIONS as NGINX
from quorate.diagnose.network.ports import is_served_by_nginx
from quorate.diagnose.pods.configuration import maker_of, maker_of_another
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.objects import annotations_of, containers_in, field_at, label_of, name_of, namespace_of
from quorate.kube.pod import node_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import VALUE, Command, describe, get, grep, kubectl, placeholder
from quorate.model.components import component_down
from quorate.model.events import created_at
from quorate.model.fix import Fix, Manual, ObjectRef, Patch, add_field, replace_field, set_annotations
from quorate.model.logs.messages import log_of
from quorate.model.operator_status import complaints
from quorate.model.unknown_fields import is_from_text
from quorate.model.wording import plural


@cause("An Ingress backend Service or port does not exist", "requests", needs=("services",))
def ingress_backend_wrong(case: Case) -> Hypothesis | None:
    """An Ingress sends requests to a Service or port that does not exist, so its clients get errors."""
    if case.kind != "Ingress":
        return None
    for field, backend in _backends(case.spec):
        name, port = str(backend.get("name") or ""), backend.get("port") or {}
        service = case.service_named(name)
        if service is None and (other := _namesake(case, name)) is not None:
            return _in_another_namespace(case, name, namespace_of(other), field)
        if service is None and not case.was_read("services"):
            continue
        if service is None:
            meant = fitting_service(case.evidence, case.namespace, name, port.get("number"))
            is_near = meant is not None and meant["metadata"].get("namespace") == case.namespace
            right, text = ([name_of(meant)] if meant is not None and is_near else [], f"there is no Service {name}")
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
        assessment = Assessment().proves(text, f"{case.label} {field}")
        advice = _advice(case, field, "port" if service else "name", right)
        sentence = f"Ingress {case.name} sends requests to {name}, but {text}"
        return assessment.finding(sentence, advice, [case, f"Service/{name}"])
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
        assessment = Assessment().proves(text, f"{case.label} spec.rules[{i}]")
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
        return assessment.finding(sentence, advice, title=title)
    return None


def _namesake(case: Case, name: str) -> Obj | None:
    """Return the only Service of this name in a text that shows it in another namespace."""
    found = [s for s in case.evidence.list("services") if name_of(s) == name] if case.evidence.text else []
    return found[0] if len(found) == 1 and found[0]["metadata"].get("namespace") else None


def _in_another_namespace(case: Case, name: str, namespace: str, field: str) -> Hypothesis | None:
    where = f"Service {name} is in namespace {namespace}"
    assessment = Assessment().proves(f"{where}, and the Ingress in {case.namespace}", f"{case.label} {field}")
    sentence = f"Ingress {case.name} sends requests to {name} of its own namespace {case.namespace}, but {where}: an Ingress leads to no other one"
    advice = Fix(
        f"Create the Ingress in namespace {namespace}, with the Secret of its certificate. The ingress controller serves those of all namespaces",
        (case.show("ingress", case.name, o="yaml"), get("services,secrets", n=namespace)),
    )
    title = "An Ingress backend Service is in another namespace"
    return assessment.finding(sentence, advice, [case, f"Service/{name}"], title=title)


def _described_empty(case: Case) -> Hypothesis | None:
    """Find a path behind which the description of the Ingress shows no pods."""
    empty = [b for b in case.status.get("emptyBackends") or () if b["service"] != "default-http-backend"]
    if not empty:
        return None
    name, port, pods = empty[0]["service"], empty[0]["port"], empty[0]["pods"]
    is_missing = "not found" in pods
    text = f"Service {name} is not found" if is_missing else f"no pod that is ready is behind Service {name}:{port}"
    assessment = Assessment().proves(f"its description says {name}:{port} ({pods})", f"{case.label} rules")
    summary = (
        f"Create Service {name}, or correct its name in the Ingress. It has to be in the namespace of the Ingress"
        if is_missing
        else f"See whether the selector of Service {name} fits the labels of the pods, whether they are ready, and whether it has the port {port}"
    )
    command = case.show("service,endpointslices,pods", o="wide", show_labels=True)
    title = "" if is_missing else "An Ingress backend Service has no endpoints"
    sentence = f"Ingress {case.name} sends requests to {name}:{port}, but {text}"
    return assessment.finding(sentence, Fix(summary, (command,)), [case, f"Service/{name}"], title=title)


def _advice(case: Case, field: str, wrong: str, right: list[str]) -> Fix:
    """Advise to correct the name or the port of a backend: by a patch where only one value can be meant."""
    path = re.sub(r"[.\[\]]+", "/", f"/{field}/service/{wrong}")
    first = next(iter(right), VALUE)
    value = {"number": int(first)} if wrong == "port" and right else first
    command = replace_field(case.ref, path, value)
    if not right:
        listed = case.show("services")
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


ON_ITS_WAY = "The certificate of an Ingress is being issued"

ISSUED = lazy_regex(r"^(?:cert-manager\.io/(?:cluster-)?issuer|kubernetes\.io/tls-acme)$")
"""Annotations for which cert-manager makes a Certificate, and from that the Secret."""
USUAL = 10 * MINUTE
"""So long an authority may take to issue a certificate."""


@cause("The TLS certificate of an Ingress does not exist", "requests", needs=("secrets",))
def ingress_certificate_missing(case: Case) -> Hypothesis | None:
    """An Ingress names a Secret with a certificate that does not exist, so its clients get the default one of the controller."""
    if case.kind != "Ingress" or not case.was_read("secrets"):
        return None
    for i, entry in enumerate(case.spec.get("tls") or ()):
        name = str(entry.get("secretName") or "")
        if name and case.find("secrets", name) is None:
            return _finding(case, i, name, ", ".join(entry.get("hosts") or ()) or "its hosts")
    return None


def _finding(case: Case, entry: int, name: str, hosts: str) -> Hypothesis | None:
    maker = maker_of(case.evidence, case.namespace, name)
    notes = annotations_of(case.obj)
    is_issued = maker is not None or any(map(ISSUED.match, notes))
    made = created_at(maker or case.obj)
    is_busy = is_issued and made is not None and case.now - made < USUAL and not (maker and complaints(maker))
    assessment = Assessment().proves(
        f"there is no Secret {name} in {case.namespace}", f"{case.label} spec.tls[{entry}]", made
    )
    sentence = (
        f"{hosts} has no certificate yet"
        if is_busy
        else f"{hosts} is served with the default certificate of the ingress controller"
    )
    sentence += f": Secret {name} does not exist"
    if is_issued:
        source = label_of(maker) if maker is not None else "cert-manager"
        assessment.notes(f"{source} is to make it", f"{case.label} metadata.annotations")
        advice = Fix(
            f"Wait: {source} is about to make it" if is_busy else f"See why {source} has not made it",
            (case.show("certificates,certificaterequests,orders,challenges"),),
        )
    elif other := maker_of_another(case.evidence, case.namespace, name, case.spec["tls"][entry].get("hosts") or ()):
        source = label_of(other[0])
        sentence += f", and {source} writes Secret {other[1]}"
        assessment.suggests(f"{source} writes Secret {other[1]}", f"{source} spec")
        advice = Fix(f"Name the Secret that {source} writes: {other[1]}", (_rename(case, entry, other[1]),))
    else:
        advice = _certificate_advice(case, entry, name)
    return assessment.finding(
        sentence,
        advice,
        [case, f"Secret/{name}"],
        title=ON_ITS_WAY if is_busy else "",
        since=made,
        severity="progress" if is_busy else "problem",
        caused_by=ObjectRef.of(maker) if maker is not None and complaints(maker) else None,
    )


def _certificate_advice(case: Case, entry: int, name: str) -> Fix:
    """Advise to name the Secret that was meant, to copy it from another namespace, or to create it."""
    certificates: list[Obj] = [s for s in case.evidence.list("secrets") if s.get("type") == "kubernetes.io/tls"]
    here = [name_of(s) for s in certificates if s["metadata"].get("namespace") == case.namespace]
    if right := nearest(name, here, 1):
        return Fix(f"Name the Secret that exists: {right[0]}", (_rename(case, entry, right[0]),))
    other = next((namespace_of(s) for s in certificates if name_of(s) == name), "")
    if other:
        moved = {
            "metadata": {"namespace": case.namespace, **dict.fromkeys(("uid", "resourceVersion", "creationTimestamp"))}
        }
        change = kubectl("patch", local=True, f="-", type="merge", p=json.dumps(moved), o="yaml")
        copy = Manual(get("secret", name, n=other, o="yaml") | change | kubectl("create", f="-"))
        return Fix(f"Copy it from namespace {other}: an Ingress takes only Secrets of its own", (copy,))
    create = Manual(
        kubectl("create", "secret", "tls", name, n=case.namespace, cert=placeholder("path"), key=placeholder("path"))
    )
    return Fix(f"Create Secret {name} from the certificate and its key", (create,))


def _rename(case: Case, entry: int, name: str) -> Patch:
    return replace_field(case.ref, f"/spec/tls/{entry}/secretName", name)


WRONG_ONE = lazy_regex(
    r"fake certificate|default certificate|self-?signed|ERR_CERT_|tls certs? (?:is |are )?(?:not|didn)", 2
)
"""How people tell that visitors get another certificate."""


@cause("The TLS certificate of an Ingress matches no rule's host", "requests", needs=("ingresses",))
def ingress_certificate_unused(case: Case) -> Hypothesis | None:
    """The certificate of an Ingress is for a host that none of its rules names, so visitors get the controller's own certificate."""
    if case.kind != "Ingress" or not is_served_by_nginx(case):
        return None
    ruled = [str(rule.get("host") or "") for rule in case.spec.get("rules") or ()]
    for entry in case.spec.get("tls") or ():
        unnamed = [str(h) for h in entry.get("hosts") or () if not any(_covers(str(h), host) for host in ruled)]
        message = WRONG_ONE.search(case.evidence.text)
        # A rule for another host may be meant for others. One for all hosts was meant for this one.
        if not unnamed or not (message or "" in ruled) or not ruled:
            continue
        number = ruled.index("") if "" in ruled else 0
        what = f"rule {number + 1} has no host" if "" in ruled else f"its rules are for {', '.join(ruled)}"
        assessment = Assessment().proves(f"tls names {unnamed[0]}, and {what}", f"{case.label} spec.rules")
        if message:
            assessment.suggests(f"the text speaks of it: {message[0]}", "the text")
        sentence = (
            f"Ingress {case.name} has a certificate for {unnamed[0]}, and {what}: ingress-nginx shows a certificate only for hosts of rules, "
            "and its own one (Kubernetes Ingress Controller Fake Certificate) for all others"
        )
        advice = Fix(
            f"Name {unnamed[0]} in the rule",
            (add_field(case.ref, f"/spec/rules/{number}/host", unnamed[0]),),
            "requests for other hosts, or for the bare address, no longer find this rule" if "" in ruled else "",
        )
        return assessment.finding(sentence, advice)
    return None


def _covers(name: str, host: str) -> bool:
    """Whether a host of the certificate, which may be a wildcard, is or covers that of a rule."""
    return name == host or (name.startswith("*.") and host.partition(".")[2] == name[2:])


DEFAULT = "ingressclass.kubernetes.io/is-default-class"
LEGACY = "kubernetes.io/ingress.class"
"""With this annotation the controller compares names itself: no IngressClass is needed."""


NOT_FOUND = lazy_regex(r"\b404\b|\bnot found\b|default backend", 2)
SERVE_ALL = lazy_regex(r"traefik|\bk3s\b|\bGKE\b|\bgce\b|\balb\b|kong|haproxy|minikube|openshift", 2)
"""Controllers and clusters that serve an Ingress without a class."""


@cause("No controller serves the Ingress", "requests", needs=("ingressclasses",))
def ingress_class_missing(case: Case) -> Hypothesis | None:
    """An Ingress names a class that does not exist, or none where there is no default, so no controller serves it."""
    classes = case.evidence.list("ingressclasses.networking.k8s.io") if case.kind == "Ingress" else ()
    name, annotations = case.spec.get("ingressClassName"), annotations_of(case.obj)
    known = {name_of(c): annotations_of(c) for c in classes}
    is_served = bool((case.status.get("loadBalancer") or {}).get("ingress"))
    if not known and case.kind == "Ingress" and not name and LEGACY not in annotations and "status" not in case.obj:
        return _classless(case)
    if not known or name in known or is_served or (not name and LEGACY in annotations):
        return None
    if not name and any(a.get(DEFAULT) == "true" for a in known.values()):
        return None  # It was made before there was a default, and some controllers serve it all the same.
    text = f"there is no IngressClass {name}" if name else "it names no class, and no IngressClass is the default"
    right = next(iter(nearest(str(name or ""), known, 1)), "") or (next(iter(known)) if len(known) == 1 else "")
    assessment = Assessment().supports(0.85 if name else 0.6, text, f"{case.label} spec.ingressClassName")
    assessment.notes("no controller has given it an address", f"{case.label} status.loadBalancer")
    command = Patch(case.ref, {"spec": {"ingressClassName": right}}) if right else get("ingressclasses")
    advice = Fix(f"Set its class to {right}" if right else "Set its class to one that exists", (command,))
    return assessment.finding(f"{case.label} is not served: {text}", advice)


def _classless(case: Case) -> Hypothesis | None:
    """Judge the manifest of an Ingress without a class, if the text tells that its pages are not found."""
    text = case.evidence.text
    message = NOT_FOUND.search(text)
    if message is None or SERVE_ALL.search(text) or "nginx" not in text.lower():
        return None
    assessment = Assessment().suggests("it names no class", f"{case.label} spec.ingressClassName")
    assessment.missing("the classes of the cluster were not read: one may be the default")
    sentence = f"{case.label} names no class: unless one is the default, the NGINX controllers leave it alone, and answer {message[0]} for it"
    advice = Fix(
        "Name the class of the controller in spec.ingressClassName. The controller of NGINX Inc. (nginx-ingress) also needs a host in each rule",
        (get("ingressclasses"), Patch(case.ref, {"spec": {"ingressClassName": "nginx"}})),
    )
    return assessment.finding(sentence, advice)


GROUP = lazy_regex(r"\$(\d)")
REGEX = lazy_regex(r"[*+?|()\[\]^$\\]")
"""ingress-nginx takes all paths of a host as regular expressions if one of its Ingresses has rewrite-target or use-regex."""
ALL_BELOW = lazy_regex(r"(/[\w./~-]*?)/?\*")
"""How other controllers write all paths below one."""
VERSION = lazy_regex(r"(?:ingress-nginx\S*|nginx-ingress)[-/]controller\S*:v?(\d+)\.(\d+)")
STRICT = (1, 12)
"""Since this version ingress-nginx refuses regular expressions in paths of type Prefix and Exact (strict-validate-path-type)."""
UNKNOWN_PATH = lazy_regex(r"\b(?:GET|POST|PUT|PATCH|DELETE) / .{0,20}\b404\b")
TIMES = 3
MAX_PODS = 2


@cause("The paths of an Ingress do not match its rewrite rule", "requests", needs=())
def ingress_rewrite_wrong(case: Case) -> Hypothesis | None:
    """The paths of an Ingress and its rewriting do not fit each other, so requests arrive with a wrong path, or not at all."""
    if case.kind != "Ingress" or not is_served_by_nginx(case):
        return None
    target = str(annotations_of(case.obj).get(f"{NGINX}rewrite-target") or "")
    for i, rule in enumerate(case.spec.get("rules") or ()):
        for j, path in enumerate((rule.get("http") or {}).get("paths") or ()):
            text, kind = str(path.get("path") or "/"), str(path.get("pathType") or "")
            wanted, has = max((int(n) for n in GROUP.findall(target)), default=0), _groups(text)
            at, right = f"/spec/rules/{i}/http/paths/{j}", text
            lost = _not_found_at_root(case, path) if target and text != "/" else 0
            if wanted > has or (lost and target == "/" and kind != "Exact" and not has):
                arrive = GROUP.sub("", target)
                what = f"rewrite-target is {target}, and path {text} has {has or 'no'} group{'s' if has != 1 else ''} in parentheses"
                sentence = f"Ingress {case.name} passes all requests for {text} on as {arrive}: {what}"
                # The last group takes what follows the path.
                right = text if has else f"{re.sub(r'(/|[.][*])$', '', text)}(/|$)(.*)"
                target = f"{target.partition('$')[0]}${has or 2}"
            elif not REGEX.search(text):
                continue
            elif kind in ("Prefix", "Exact") and _is_strict(case):
                what = f"path {text} is a regular expression, and its pathType is {kind}"
                sentence = f"Ingress {case.name} is not served by ingress-nginx: {what}"
            elif not _takes_regexes(case, str(rule.get("host") or "")):
                what = f"path {text} is a regular expression, and no annotation {NGINX}use-regex says so"
                sentence = f"Ingress {case.name} finds no request for its path: {what}"
            else:
                continue
            assessment = Assessment().proves(what, f"{case.label} {at}")
            if lost:
                assessment.suggests(f"the application has answered {lost} requests for / with 404", "its log")
            advice = _rewrite_advice(case, at, right, target)
            return assessment.finding(sentence, advice)
    return None


def _groups(path: str) -> int:
    """Return how many groups a path has; as many as there can be if Python does not understand it."""
    try:
        return re.compile(path).groups
    except re.error:
        return 9


def _takes_regexes(case: Case, host: str) -> bool:
    for other in case.evidence.list("ingresses.networking.k8s.io"):
        notes = annotations_of(other)
        is_regex = notes.get(f"{NGINX}use-regex") == "true" or notes.get(f"{NGINX}rewrite-target")
        if is_regex and any(str(r.get("host") or "") == host for r in other["spec"].get("rules") or ()):
            return True
    return False


def _is_strict(case: Case) -> bool:
    images = (c.get("image") or "" for p in case.evidence.list("pods") for c in containers_in(p["spec"]))
    versions = [(int(m[1]), int(m[2])) for image in images if (m := VERSION.search(image))]
    settings = ((c.get("data") or {}).get("strict-validate-path-type") for c in case.evidence.list("configmaps"))
    return bool(versions) and min(versions) >= STRICT and "false" not in settings


def _not_found_at_root(case: Case, path: Obj) -> int:
    """Return how often the application behind a path has answered requests for / with 404; 0 if only now and then."""
    name = field_at(path, "backend", "service").get("name") or ""
    service = case.service_named(name)
    if service is None or not service["spec"].get("selector"):
        return 0
    pods = pods_behind(case.evidence, service)[:MAX_PODS]
    logs = (log_of(case.evidence, p, c["name"]) for p in pods for c in containers_in(p["spec"]))
    count = sum(UNKNOWN_PATH.search(line.text) is not None for log in logs for line in log)
    return count if count >= TIMES else 0


def _rewrite_advice(case: Case, at: str, path: str, target: str) -> Fix:
    if (below := ALL_BELOW.fullmatch(path)) is not None:
        prefix = [
            {"op": "replace", "path": f"{at}/path", "value": below[1]},
            {"op": "add", "path": f"{at}/pathType", "value": "Prefix"},
        ]
        return Fix(
            f"Let its path be {below[1]}, with pathType Prefix: that is all below it, without an asterisk",
            (Patch(case.ref, prefix, "json"),),
        )
    values = {"path": path, "pathType": "ImplementationSpecific"}
    patch = [{"op": "replace", "path": f"{at}/{k}", "value": v} for k, v in values.items()]
    notes = {f"{NGINX}use-regex": "true", **({f"{NGINX}rewrite-target": target} if "$" in target else {})}
    return Fix(
        f"Let its path be {path}, with pathType ImplementationSpecific and use-regex",
        (set_annotations(case.ref, notes), Patch(case.ref, patch, "json")),
        "with use-regex all paths of this host are regular expressions, those of other Ingresses, too",
    )


PATIENCE = 5 * MINUTE
"""Clouds take some minutes for a load balancer."""
_CONTROLLERS = ("metallb", "kube-vip", "cloud-controller-manager", "aws-load-balancer-controller", "cilium-operator")
_POOLS = ("ipaddresspool", "ciliumloadbalancerippool")
"""The pools of addresses from which MetalLB or Cilium serve Services."""


@cause("Load balancer provisioning failed", "requests", needs=("services", "events"))
def load_balancer_failed(case: Case) -> Hypothesis | None:
    """A Service of type LoadBalancer, or an Ingress, gets no address: its controller says why."""
    # An event alone tells the type, too.
    is_service = case.kind == "Service" and (
        case.spec.get("type") == "LoadBalancer"
        or any("LoadBalancer" in e.reason or "metallb" in (e.source or "") for e in case.events)
    )
    if (not is_service and case.kind != "Ingress") or (case.status.get("loadBalancer") or {}).get("ingress"):
        return None
    created = created_at(case.obj)
    warnings = [e for e in case.events if e.warning]
    if created is not None and case.now - created < PATIENCE:
        return None
    if not warnings:
        if not is_from_text(case.obj) and not (is_service and case.is_asked_for):
            return None
        return _without_controller(case, created) if is_service else _without_address(case, created)
    last = warnings[-1]
    assessment = Assessment().proves(last.message, f"event on {case.label}: {last.reason}", last.first)
    if last.count > 1:
        assessment.notes(f"reported {plural(last.count, 'time')}", f"event on {case.label}", last.last)
    age = case.lasting(created)
    assessment.notes(f"it has had no address{age}", f"{case.label} status.loadBalancer")
    pools = (
        custom_objects(case.evidence, *_POOLS)
        if "available IP" in last.message or "no ip" in last.message.lower()
        else []
    )
    sentence = f"{case.label} has no address from outside: {last.message}"
    commands = [case.describe(case.resource)]
    summary = f"Correct what {last.source or 'its controller'} reports: it tries again by itself"
    title, meaning = "", case.meaning_of(last.message)
    if meaning is not None:
        title = meaning.title()
        sentence = f"{case.label} has no address from outside: {meaning.text}: {last.message}"
        summary, commands = meaning.advice or summary, [*meaning.commands, *commands]
    if pools:
        names = ", ".join(name_of(o) for o in pools)
        sentence += f" ({pools[0]['kind']} {names})"
        summary = (
            f"Add addresses to {pools[0]['kind']} {names} that nobody else uses, or free one that is no longer needed"
        )
        commands = [get("services", A=True) | grep("LoadBalancer"), *(_describe(o) for o in pools[:1])]
    return assessment.finding(
        sentence,
        Fix(summary, tuple(commands)),
        [*pools, case],
        title=title,
        suspect=component_down(case.evidence, *_CONTROLLERS),
    )


def _without_controller(case: Case, created: Instant | None) -> Hypothesis | None:
    """Judge a Service without events that somebody asks about: nobody seems to serve Services of this type."""
    # A manifest has no status. A description says if there were events.
    if (created is None and "status" not in case.obj) or any(
        word in name_of(pod) for pod in case.evidence.list("pods") for word in (*_CONTROLLERS, "svclb")
    ):
        return None
    age = case.lasting(created)
    assessment = Assessment().suggests(f"it has no address{age}", f"{case.label} status.loadBalancer")
    if is_from_text(case.obj) or not case.was_read("events"):
        assessment.missing("the events of the Service were not read: in a cloud they say why its controller fails")
    sentence = (
        f"{case.label} has no address from outside{age}: nothing in the cluster seems to provide load balancers. "
        "Outside of a cloud Kubernetes has none of its own"
    )
    advice = Fix(
        "Install a controller that provides load balancers, such as MetalLB or kube-vip, with addresses of your network that nobody else uses. Or reach "
        "the Service by its node port, or an ingress controller by the network of its host",
        (case.describe(case.resource),),
    )
    return assessment.finding(sentence, advice)


def _without_address(case: Case, created: Instant | None) -> Hypothesis | None:
    """Judge an Ingress that a table shows without an address: no controller serves it, or the one that does tells none."""
    # A manifest has no status, and what a controller speaks of it serves.
    if (created is None and "loadBalancer" not in case.status) or any(e.source != "kubectl" for e in case.events):
        return None
    name = case.spec.get("ingressClassName") or annotations_of(case.obj).get(LEGACY)
    has = f"has had no address for {case.age(created)}" if created is not None else "has no address"
    assessment = Assessment().suggests(f"it {has}", f"{case.label} status.loadBalancer")
    by = f"the controller of its class {name}" if name else "an ingress controller"
    unserved = f"{by} does not serve it" if name else "no controller serves it, as if it named no class that one has"
    sentence = f"{case.label} {has}: {unserved}, or the controller does not report its own address. Until it has one, Argo CD shows it as Progressing"
    if "default-http-backend" in case.evidence.text:
        sentence += ". That there is no default-http-backend is harmless"
    first = "" if name else "Set spec.ingressClassName to the class of the controller if it has none. "
    advice = Fix(
        f"{first}If requests to it fail: see whether {by} runs, and what it logs about this Ingress. If they work, let the controller report its address: "
        "--publish-service for ingress-nginx, reportIngressStatus for that of NGINX, publishedService for Traefik; its own Service needs an address for that",
        (get("ingressclasses"), get("pods,services", A=True) | grep("ingress", "traefik", i=True)),
    )
    return assessment.finding(sentence, advice, title="An Ingress gets no address")


def _describe(pool: Obj) -> Command:
    return describe(pool["kind"].lower(), name_of(pool), n=pool["metadata"].get("namespace"))


@cause("A Service's Local traffic policy routes only within a node", "requests", needs=("services", "pods"))
def traffic_policy_local(case: Case) -> Hypothesis | None:
    """A Service leads only to pods on the node of its caller (internalTrafficPolicy: Local), and callers run where it has none."""
    if case.kind != "Service" or case.spec.get("internalTrafficPolicy") != "Local" or is_headless(case.obj):
        return None
    nodes = {node_of(p) for p in case.ready_behind(case.obj)}
    if not nodes or "" in nodes:
        return None
    for workload, complaint in complaining_callers(case.evidence, case.obj):
        pod = case.evidence.get("pods", namespace_of(workload), complaint.pod)
        node = pod["spec"].get("nodeName") if pod is not None else None
        if not node or node in nodes or complaint.message.kind != "refused":
            continue
        text = f"{complaint.pod} calls it from {node}, and its pods run on {', '.join(sorted(nodes)[:3])}"
        assessment = Assessment().proves(text, f"{case.label} spec.internalTrafficPolicy")
        assessment.suggests(complaint)
        advice = Fix(
            "Set internalTrafficPolicy to Cluster. If each node is meant to have a server of its own, see why this one has none",
            (Patch(case.ref, {"spec": {"internalTrafficPolicy": "Cluster"}}),),
            "callers then reach its pods on all nodes",
        )
        sentence = f"Service {case.name} has internalTrafficPolicy Local, so it leads nowhere on nodes without one of its pods: {text}"
        return assessment.finding(sentence, advice)
    return None
