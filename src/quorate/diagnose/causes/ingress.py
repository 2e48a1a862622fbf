"""Causes for which traffic from outside the cluster does not arrive."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.network.walk import broken_link
from quorate.diagnose.pods.configuration import maker_of
from quorate.kube.clock import MINUTE
from quorate.kube.objects import annotations_of, field_at, label_of, name_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import get
from quorate.model.components import component_down
from quorate.model.events import created_at
from quorate.model.fix import Fix, ObjectRef, Patch
from quorate.model.operators.status import complaints
from quorate.model.unknown_fields import is_from_text

CLASSES = "ingressclasses.networking.k8s.io"
NGINX = "nginx.ingress.kubernetes.io/"
LEGACY = "kubernetes.io/ingress.class"
"""With this annotation the controller compares names itself: no IngressClass is needed."""


def _class_of(case: Case) -> str:
    return str(case.spec.get("ingressClassName") or annotations_of(case.obj).get(LEGACY) or "")


@cause("An Ingress backend Service or port does not exist", "requests", needs=("services",))
def ingress_backend_wrong(case: Case) -> Hypothesis | None:
    """An Ingress sends requests to a Service or port that does not exist, so its clients get errors."""
    if case.kind != "Ingress":
        return None
    described = [b for b in case.status.get("emptyBackends") or () if b["service"] != "default-http-backend"]
    if (found := broken_link(case, "ingress-backend-wrong")) is not None or not described:
        return found
    name, port, pods = (described[0][key] for key in ("service", "port", "pods"))
    text = (
        f"Service {name} is not found"
        if "not found" in pods
        else f"no pod that is ready is behind Service {name}:{port}"
    )
    advice = Fix(
        f"See whether Service {name} is in the namespace of the Ingress, has the port {port}, and selects ready pods",
        (case.show("service,endpointslices,pods", o="wide", show_labels=True),),
    )
    assessment = Assessment(case, f"Service/{name}").proves(f"its description says {name}:{port} ({pods})", case.label)
    return assessment.finding(f"Ingress {case.name} sends requests to {name}:{port}, but {text}", advice)


_ISSUED = lazy_regex(r"cert-manager\.io/(?:cluster-)?issuer|kubernetes\.io/tls-acme")
"""Annotations for which cert-manager makes a Certificate, and from that the Secret."""
PATIENCE = 10 * MINUTE
"""So long an authority may take to issue a certificate; a cloud needs half of it for a load balancer."""


@cause("The TLS certificate of an Ingress does not exist", "requests", needs=("secrets",))
def ingress_certificate_missing(case: Case) -> Hypothesis | None:
    """An Ingress names a Secret with a certificate that does not exist, so its clients get the default one of the controller."""
    entries = case.spec.get("tls") or () if case.kind == "Ingress" and case.was_read("secrets") else ()
    name = next((n for e in entries if (n := e.get("secretName")) and not case.find("secrets", n)), "")
    if not name:
        return None
    maker = maker_of(case.evidence, case.namespace, name)
    made, fails = created_at(maker or case.obj), maker is not None and bool(complaints(maker))
    fact = f"Secret {name} does not exist in {case.namespace}"
    seen = Assessment(case, f"Secret/{name}").proves(fact, f"{case.label} spec.tls", made)
    advice = Fix(f"Name the right Secret, or create {name} from the certificate and its key", (case.show("secrets"),))
    if maker is not None or any(map(_ISSUED.match, annotations_of(case.obj))):
        source = label_of(maker) if maker else "cert-manager"
        advice = Fix(
            f"See why {source} has not made it", (case.show("certificates,certificaterequests,orders,challenges"),)
        )
        if not fails and made is not None and case.now - made < PATIENCE:
            title, wait = (
                "The certificate of an Ingress is being issued",
                Fix(f"Wait: {source} is about to make it", advice.steps),
            )
            return seen.finding(f"{case.label} has no certificate yet: {fact}", wait, title=title, severity="progress")
    sentence = f"{case.label} is served with the default certificate of the ingress controller: {fact}"
    return seen.finding(sentence, advice, caused_by=ObjectRef.of(maker) if maker and fails else None)


@cause("No controller serves the Ingress", "requests", needs=("ingressclasses",))
def ingress_class_missing(case: Case) -> Hypothesis | None:
    """An Ingress names a class that does not exist, or none where there is no default, so no controller serves it."""
    known = {name_of(c): annotations_of(c) for c in case.evidence.list(CLASSES)} if case.kind == "Ingress" else {}
    name = str(case.spec.get("ingressClassName") or "")
    has_default = any(a.get("ingressclass.kubernetes.io/is-default-class") == "true" for a in known.values())
    has_class = name in known if name else has_default or _class_of(case)
    if not known or has_class or field_at(case.status, "loadBalancer").get("ingress"):
        return None
    text = f"there is no IngressClass {name}" if name else "it names no class, and no IngressClass is the default"
    right = next(iter(nearest(name, known, 1)), min(known) if len(known) == 1 else "")
    step = Patch(case.ref, {"spec": {"ingressClassName": right}}) if right else get("ingressclasses")
    seen = Assessment().suggests(text, f"{case.label} spec.ingressClassName")
    return seen.finding(
        f"{case.label} is not served: {text}", Fix(f"Set its class to {right or 'one that exists'}", (step,))
    )


@cause("The paths of an Ingress do not match its rewrite rule", "requests", needs=())
def ingress_rewrite_wrong(case: Case) -> Hypothesis | None:
    """The rewrite-target of an Ingress uses a group that its path does not have, so requests arrive with a wrong path."""
    target = str(annotations_of(case.obj).get(f"{NGINX}rewrite-target") or "")
    wanted = max(map(int, re.findall(r"\$(\d)", target)), default=0)
    rules = case.spec.get("rules") or () if case.kind == "Ingress" and "nginx" in (_class_of(case) or "nginx") else ()
    for path in (str(p.get("path") or "/") for rule in rules for p in field_at(rule, "http").get("paths") or ()):
        if wanted > (has := len(re.findall(r"(?<!\\)\((?!\?)", path))):
            what = (
                f"rewrite-target is {target}, and path {path} has {has or 'no'} group{'s' * (has != 1)} in parentheses"
            )
            advice = Fix(
                f"Give the path the group ${wanted}, as /app(/|$)(.*) has $2, or correct rewrite-target",
                (case.show_yaml(),),
            )
            sentence = f"Ingress {case.name} passes all requests for {path} on with a wrong path: {what}"
            return Assessment().suggests(what, f"{case.label} spec.rules").finding(sentence, advice)
    return None


_CONTROLLERS = ("metallb", "kube-vip", "cloud-controller-manager", "aws-load-balancer-controller", "cilium-operator")


@cause("Load balancer provisioning failed", "requests", needs=("services", "events"))
def load_balancer_failed(case: Case) -> Hypothesis | None:
    """A Service of type LoadBalancer, or an Ingress, gets no address: its controller says why."""
    if case.kind not in ("Service", "Ingress") or field_at(case.status, "loadBalancer").get("ingress"):
        return None
    # An event alone tells the type, too.
    is_balanced = case.spec.get("type") == "LoadBalancer" or any(
        "LoadBalancer" in e.reason or "metallb" in (e.source or "") for e in case.events
    )
    created = created_at(case.obj)
    if not (is_balanced or case.kind == "Ingress") or (created is not None and case.now - created < PATIENCE // 2):
        return None
    if (event := next((e for e in reversed(case.events) if e.warning), None)) is None:
        return _without_controller(case) if is_from_text(case.obj) or (is_balanced and case.is_asked_for) else None
    meaning, steps = case.meaning_of(event.message), (case.describe(case.resource),)
    sentence = f"{case.label} has no address from outside: {f'{meaning.text}: ' if meaning else ''}{event.message}"
    advice = Fix(f"Correct what {event.source or 'its controller'} reports: it tries again by itself", steps)
    if meaning is not None and meaning.advice:
        advice = Fix(meaning.advice, (*meaning.commands, *steps))
    seen, suspect = Assessment(case).proves(event, case.label), component_down(case.evidence, *_CONTROLLERS)
    return seen.finding(sentence, advice, title=meaning.title() if meaning else "", suspect=suspect)


def _without_controller(case: Case) -> Hypothesis | None:
    """Judge an object without warnings that somebody asks about. A manifest has no status, and what a controller speaks of it serves."""
    created, is_service = created_at(case.obj), case.kind == "Service"
    if created is None and "loadBalancer" not in case.status and not (is_service and "status" in case.obj):
        return None
    if is_service:
        is_served = any(word in name_of(pod) for pod in case.evidence.list("pods") for word in (*_CONTROLLERS, "svclb"))
        title, why = "", "nothing in the cluster seems to provide load balancers"
        summary = "Install a controller that provides them, such as MetalLB or kube-vip, or reach the Service by its node port"
    else:
        is_served = any(e.source != "kubectl" for e in case.events)
        title, why = (
            "An Ingress gets no address",
            "no controller serves its class, or that does not report its own address",
        )
        summary = "See whether spec.ingressClassName is the class of a controller that runs, and what that logs"
    fact = f"has no address{' from outside' * is_service}{case.lasting(created)}"
    seen = Assessment().suggests(f"it {fact}", f"{case.label} status.loadBalancer")
    advice = Fix(summary, (case.describe(case.resource) if is_service else get("ingressclasses"),))
    return None if is_served else seen.finding(f"{case.label} {fact}: {why}", advice, title=title)
