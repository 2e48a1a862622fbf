"""Causes for which traffic from outside the cluster does not arrive."""

import json
import re

from quorate.diagnose.case import Case
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.kind_names import custom_objects
from quorate.diagnose.network.walk import broken_link
from quorate.diagnose.pods.configuration import maker_of, maker_of_another
from quorate.kube.clock import MINUTE
from quorate.kube.objects import annotations_of, field_at, label_of, name_of, namespace_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import get, grep, kubectl, placeholder
from quorate.model.components import component_down
from quorate.model.events import created_at
from quorate.model.fix import Fix, Manual, ObjectRef, Patch, add_field, replace_field, set_annotations
from quorate.model.operator_status import complaints
from quorate.model.unknown_fields import is_from_text

INGRESSES, CLASSES = "ingresses.networking.k8s.io", "ingressclasses.networking.k8s.io"
NGINX = "nginx.ingress.kubernetes.io/"
LEGACY = "kubernetes.io/ingress.class"
"""With this annotation the controller compares names itself: no IngressClass is needed."""


def _class_of(case: Case) -> str:
    return str(case.spec.get("ingressClassName") or annotations_of(case.obj).get(LEGACY) or "")


def _is_of_nginx(case: Case) -> bool:
    """Whether it is an Ingress that ingress-nginx serves, by its class or else its annotations."""
    if case.kind != "Ingress":
        return False
    if (found := case.evidence.get(CLASSES, "", _class_of(case))) is not None:
        return bool(found["spec"].get("controller") == "k8s.io/ingress-nginx")
    return _class_of(case) == "nginx" or (
        not _class_of(case) and any(key.startswith(NGINX) for key in annotations_of(case.obj))
    )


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
    entries = enumerate(case.spec.get("tls") or () if case.kind == "Ingress" and case.was_read("secrets") else ())
    i, entry = next(
        ((i, e) for i, e in entries if e.get("secretName") and not case.find("secrets", e["secretName"])), (0, None)
    )
    if entry is None:
        return None
    name, hosts = entry["secretName"], ", ".join(entry.get("hosts") or ()) or "its hosts"
    maker = maker_of(case.evidence, case.namespace, name)
    made, fails = created_at(maker or case.obj), maker is not None and bool(complaints(maker))
    source = (
        label_of(maker) if maker is not None else "cert-manager" * any(map(_ISSUED.match, annotations_of(case.obj)))
    )
    assessment = Assessment(case, f"Secret/{name}").proves(
        f"there is no Secret {name} in {case.namespace}", f"{case.label} spec.tls[{i}]", made
    )
    show = (case.show("certificates,certificaterequests,orders,challenges"),)
    if source and not fails and made is not None and case.now - made < PATIENCE:
        sentence, title = (
            f"{hosts} has no certificate yet: Secret {name} does not exist",
            "The certificate of an Ingress is being issued",
        )
        return assessment.finding(
            sentence, Fix(f"Wait: {source} is about to make it", show), title=title, severity="progress"
        )
    return assessment.finding(
        f"{hosts} is served with the default certificate of the ingress controller: Secret {name} does not exist",
        Fix(f"See why {source} has not made it", show) if source else _certificate_advice(case, i, name),
        caused_by=ObjectRef.of(maker) if maker is not None and fails else None,
    )


def _certificate_advice(case: Case, entry: int, name: str) -> Fix:
    """Advise to name the Secret that was meant, to copy it from another namespace, or to create it."""
    certificates = [s for s in case.evidence.list("secrets") if s.get("type") == "kubernetes.io/tls"]
    made = maker_of_another(case.evidence, case.namespace, name, case.spec["tls"][entry].get("hosts") or ())
    for right in (
        [made[1]] if made else nearest(name, [name_of(s) for s in certificates if namespace_of(s) == case.namespace], 1)
    ):
        which = f"{label_of(made[0])} writes" if made else "exists"
        return Fix(
            f"Name the Secret that {which}: {right}", (replace_field(case.ref, f"/spec/tls/{entry}/secretName", right),)
        )
    for other in (namespace_of(s) for s in certificates if name_of(s) == name):
        moved = {
            "metadata": {"namespace": case.namespace, **dict.fromkeys(("uid", "resourceVersion", "creationTimestamp"))}
        }
        change = kubectl("patch", local=True, f="-", type="merge", p=json.dumps(moved), o="yaml")
        copy = Manual(get("secret", name, n=other, o="yaml") | change | kubectl("create", f="-"))
        return Fix(f"Copy it from namespace {other}: an Ingress takes only Secrets of its own", (copy,))
    create = kubectl(
        "create", "secret", "tls", name, n=case.namespace, cert=placeholder("path"), key=placeholder("path")
    )
    return Fix(f"Create Secret {name} from the certificate and its key", (Manual(create),))


@cause("The TLS certificate of an Ingress matches no rule's host", "requests", needs=("ingresses",))
def ingress_certificate_unused(case: Case) -> Hypothesis | None:
    """The certificate of an Ingress is for a host that none of its rules names, so visitors get the controller's own certificate."""
    ruled = [str(rule.get("host") or "") for rule in case.spec.get("rules") or ()] if _is_of_nginx(case) else []
    # A rule for another host may be meant for others. One for all hosts was meant for this one.
    for host in (h for entry in case.spec.get("tls") or () for h in entry.get("hosts") or ()) if "" in ruled else ():
        if host not in (*ruled, *(f"*.{r.partition('.')[2]}" for r in ruled)):
            text = f"has a certificate for {host}, and rule {ruled.index('') + 1} has no host"
            step = add_field(case.ref, f"/spec/rules/{ruled.index('')}/host", host)
            advice = Fix(
                f"Name {host} in the rule",
                (step,),
                "requests for other hosts, or for the bare address, no longer find this rule",
            )
            sentence = f"Ingress {case.name} {text}: ingress-nginx shows a certificate only for hosts of rules, and its own one for all others"
            return Assessment().suggests(f"it {text}", f"{case.label} spec.rules").finding(sentence, advice)
    return None


@cause("No controller serves the Ingress", "requests", needs=("ingressclasses",))
def ingress_class_missing(case: Case) -> Hypothesis | None:
    """An Ingress names a class that does not exist, or none where there is no default, so no controller serves it."""
    known = {name_of(c): annotations_of(c) for c in case.evidence.list(CLASSES)} if case.kind == "Ingress" else {}
    name = str(case.spec.get("ingressClassName") or "")
    has_default = any(a.get("ingressclass.kubernetes.io/is-default-class") == "true" for a in known.values())
    if (
        not known
        or name in known
        or field_at(case.status, "loadBalancer").get("ingress")
        or (not name and (has_default or _class_of(case)))
    ):
        return None
    text = f"there is no IngressClass {name}" if name else "it names no class, and no IngressClass is the default"
    right = next(iter(nearest(name, known, 1)), min(known) if len(known) == 1 else "")
    step = Patch(case.ref, {"spec": {"ingressClassName": right}}) if right else get("ingressclasses")
    assessment = (
        Assessment()
        .suggests(text, f"{case.label} spec.ingressClassName")
        .notes("no controller has given it an address", case.label)
    )
    return assessment.finding(
        f"{case.label} is not served: {text}", Fix(f"Set its class to {right or 'one that exists'}", (step,))
    )


@cause("The paths of an Ingress do not match its rewrite rule", "requests", needs=())
def ingress_rewrite_wrong(case: Case) -> Hypothesis | None:
    """The paths of an Ingress and its rewriting do not fit each other, so requests arrive with a wrong path, or not at all."""
    target = str(annotations_of(case.obj).get(f"{NGINX}rewrite-target") or "")
    wanted = max(map(int, re.findall(r"\$(\d)", target)), default=0)
    for i, rule in enumerate(case.spec.get("rules") or () if _is_of_nginx(case) else ()):
        for j, path in enumerate(field_at(rule, "http").get("paths") or ()):
            text = right = str(path.get("path") or "/")
            if wanted > (has := len(re.findall(r"(?<!\\)\((?!\?)", text))):
                arrive, what = (
                    re.sub(r"\$\d", "", target),
                    f"rewrite-target is {target}, and path {text} has {has or 'no'} group{'s' * (has != 1)} in parentheses",
                )
                sentence = f"Ingress {case.name} passes all requests for {text} on as {arrive}: {what}"
                # The last group takes what follows the path.
                right, target = (
                    text if has else f"{re.sub(r'(/|[.][*])$', '', text)}(/|$)(.*)",
                    f"{target.partition('$')[0]}${has or 2}",
                )
            elif re.search(r"[*+?|()\[\]^$\\]", text) and not _takes_regexes(case, rule.get("host")):
                what = f"path {text} is a regular expression, and no annotation {NGINX}use-regex says so"
                sentence = f"Ingress {case.name} finds no request for its path: {what}"
            else:
                continue
            advice = _path_advice(case, f"/spec/rules/{i}/http/paths/{j}", right, target)
            return Assessment().suggests(what, f"{case.label} spec.rules[{i}]").finding(sentence, advice)
    return None


def _takes_regexes(case: Case, host: str | None) -> bool:
    """ingress-nginx takes all paths of a host as regular expressions if one of its Ingresses says so, or rewrites."""
    same = (
        annotations_of(i)
        for i in case.evidence.list(INGRESSES)
        if any(r.get("host") == host for r in i["spec"].get("rules") or ())
    )
    return any(a.get(f"{NGINX}use-regex") == "true" or a.get(f"{NGINX}rewrite-target") for a in same)


def _path_advice(case: Case, at: str, path: str, target: str) -> Fix:
    below = re.fullmatch(r"(/[\w./~-]*?)/?\*", path)  # as other controllers write all paths below one
    path, kind = (below[1], "Prefix") if below else (path, "ImplementationSpecific")
    patch = Patch(
        case.ref,
        [{"op": "add", "path": f"{at}/{k}", "value": v} for k, v in (("path", path), ("pathType", kind))],
        "json",
    )
    if below:
        return Fix(f"Let its path be {path}, with pathType Prefix: that is all below it, without an asterisk", (patch,))
    notes = set_annotations(
        case.ref, {f"{NGINX}use-regex": "true", **({f"{NGINX}rewrite-target": target} if "$" in target else {})}
    )
    risk = "with use-regex all paths of this host are regular expressions, those of other Ingresses, too"
    return Fix(f"Let its path be {path}, with pathType {kind} and use-regex", (notes, patch), risk)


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
    pools = (
        custom_objects(case.evidence, "ipaddresspool", "ciliumloadbalancerippool")
        if re.search("(?i)available IP|no ip", event.message)
        else []
    )
    if pools:
        named = f"{pools[0]['kind']} {', '.join(map(name_of, pools))}"
        summary = f"Add addresses to {named} that nobody else uses, or free one that is no longer needed"
        sentence, advice = f"{sentence} ({named})", Fix(summary, (get("services", A=True) | grep("LoadBalancer"),))
    suspect = component_down(case.evidence, *_CONTROLLERS)
    return (
        Assessment(*pools, case)
        .proves(event, case.label)
        .finding(sentence, advice, title=meaning.title() if meaning else "", suspect=suspect)
    )


def _without_controller(case: Case) -> Hypothesis | None:
    """Judge an object without warnings that somebody asks about. A manifest has no status, and what a controller speaks of it serves."""
    created, is_service = created_at(case.obj), case.kind == "Service"
    if created is None and "loadBalancer" not in case.status and not (is_service and "status" in case.obj):
        return None
    assessment = Assessment().suggests(f"it has no address{case.lasting(created)}", f"{case.label} status.loadBalancer")
    if is_service and not any(
        word in name_of(pod) for pod in case.evidence.list("pods") for word in (*_CONTROLLERS, "svclb")
    ):
        why = (
            "nothing in the cluster seems to provide load balancers. Outside of a cloud Kubernetes has none of its own"
        )
        summary = "Install a controller that provides load balancers, such as MetalLB or kube-vip, or reach the Service by its node port"
        return assessment.finding(
            f"{case.label} has no address from outside{case.lasting(created)}: {why}",
            Fix(summary, (case.describe(case.resource),)),
        )
    if is_service or any(e.source != "kubectl" for e in case.events):
        return None
    why = (
        f"the controller of its class {_class_of(case)} does not serve it"
        if _class_of(case)
        else "no controller serves it, as if it named no class that one has"
    )
    advice = Fix(
        "If requests to it fail: see whether spec.ingressClassName is the class of a controller that runs, and what that logs. If they work, let the "
        "controller report its address (--publish-service for ingress-nginx)",
        (get("ingressclasses"), get("pods,services", A=True) | grep("ingress", "traefik", i=True)),
    )
    sentence = (
        f"{case.label} has no address{case.lasting(created)}: {why}, or the controller does not report its own address"
    )
    return assessment.finding(sentence, advice, title="An Ingress gets no address")
