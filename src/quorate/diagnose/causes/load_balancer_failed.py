"""A Service of type LoadBalancer, or an Ingress, gets no address: its controller says why."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.kind_names import kinds_of_custom_resources
from quorate.diagnose.log_advice import meaning_of
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.times import human_duration
from quorate.model.command import Command, describe, get, grep
from quorate.model.components import component_down
from quorate.model.events import instant
from quorate.model.fix import Fix
from quorate.model.unseen import is_from_text
from quorate.model.wording import plural

ID = "load-balancer-failed"
TITLE = "No load balancer can be set up"
NEEDS = ("services", "events")

PATIENCE = 5 * MINUTE
"""Clouds take some minutes for a load balancer."""
_CONTROLLERS = ("metallb", "kube-vip", "cloud-controller-manager", "aws-load-balancer-controller", "cilium-operator")
_CLASS = "kubernetes.io/ingress.class"
_POOLS = ("ipaddresspool", "ciliumloadbalancerippool")


def detect(case: Case) -> Hypothesis | None:
    # An event alone tells the type, too.
    is_service = case.kind == "Service" and (
        case.spec.get("type") == "LoadBalancer"
        or any("LoadBalancer" in e.reason or "metallb" in (e.source or "") for e in case.events)
    )
    if (not is_service and case.kind != "Ingress") or (case.status.get("loadBalancer") or {}).get("ingress"):
        return None
    created = instant(case.obj["metadata"].get("creationTimestamp"))
    warnings = [e for e in case.events if e.warning]
    if created is not None and case.now - created < PATIENCE:
        return None
    if not warnings:
        if not is_from_text(case.obj) and not (is_service and case.is_asked_for):
            return None
        return _without_controller(case, created) if is_service else _without_address(case, created)
    last = warnings[-1]
    assessment = Assessment().supports(0.88, last.message, f"event on {case.label}: {last.reason}", last.first)
    if last.count > 1:
        assessment.supports(0.2, f"reported {plural(last.count, 'time')}", f"event on {case.label}", last.last)
    age = f" for {human_duration(case.now - created)}" if created is not None else ""
    assessment.supports(0.3, f"it has had no address{age}", f"{case.label} status.loadBalancer")
    pools = _pools(case) if "available IP" in last.message or "no ip" in last.message.lower() else []
    sentence = f"{case.label} has no address from outside: {last.message}"
    commands = [describe(case.resource, n=case.namespace)]
    summary = f"Correct what {last.source or 'its controller'} reports: it tries again by itself"
    title, meaning = TITLE, meaning_of(case.evidence, last.message)
    if meaning is not None:
        title = meaning.title(TITLE)
        sentence = f"{case.label} has no address from outside: {meaning.text}: {last.message}"
        summary, commands = meaning.advice or summary, [*meaning.commands, *commands]
    if pools:
        names = ", ".join(o["metadata"]["name"] for o in pools)
        sentence += f" ({pools[0]['kind']} {names})"
        summary = (
            f"Add addresses to {pools[0]['kind']} {names} that nobody else uses, or free one that is no longer needed"
        )
        commands = [get("services", A=True) | grep("LoadBalancer"), *(_describe(o) for o in pools[:1])]
    return assessment.finding(
        ID,
        title,
        sentence,
        objects=[*(f"{o['kind']}/{o['metadata']['name']}" for o in pools), case.label],
        advice=Fix(summary, tuple(commands)),
        suspect=component_down(case.evidence, *_CONTROLLERS),
    )


def _without_controller(case: Case, created: Instant | None) -> Hypothesis | None:
    """Judge a Service without events that somebody asks about: nobody seems to serve Services of this type."""
    # A manifest has no status. A description says if there were events.
    if (created is None and "status" not in case.obj) or any(
        word in pod["metadata"]["name"] for pod in case.evidence.list("pods") for word in (*_CONTROLLERS, "svclb")
    ):
        return None
    age = f" for {human_duration(case.now - created)}" if created is not None else ""
    assessment = Assessment().supports(0.75, f"it has no address{age}", f"{case.label} status.loadBalancer")
    if is_from_text(case.obj) or not case.evidence.was_read("events", case.namespace):
        assessment.missing("the events of the Service were not read: in a cloud they say why its controller fails")
    sentence = (
        f"{case.label} has no address from outside{age}: nothing in the cluster seems to provide load balancers. "
        "Outside of a cloud Kubernetes has none of its own"
    )
    advice = Fix(
        "Install a controller that provides load balancers, such as MetalLB or kube-vip, with addresses of your network that nobody else uses. Or reach "
        "the Service by its node port, or an ingress controller by the network of its host",
        (describe(case.resource, n=case.namespace),),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)


def _without_address(case: Case, created: Instant | None) -> Hypothesis | None:
    """Judge an Ingress that a table shows without an address: no controller serves it, or the one that does tells none."""
    # A manifest has no status, and what a controller speaks of it serves.
    if (created is None and "loadBalancer" not in case.status) or any(e.source != "kubectl" for e in case.events):
        return None
    name = case.spec.get("ingressClassName") or (case.obj["metadata"].get("annotations") or {}).get(_CLASS)
    has = f"has had no address for {human_duration(case.now - created)}" if created is not None else "has no address"
    assessment = Assessment().supports(0.6, f"it {has}", f"{case.label} status.loadBalancer")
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
    return assessment.finding(ID, "An Ingress gets no address", sentence, objects=[case.label], advice=advice)


def _pools(case: Case) -> list[Obj]:
    """Return the pools of addresses from which MetalLB or Cilium serve Services."""
    kinds = kinds_of_custom_resources(case.evidence)
    return [o for k in _POOLS for r in kinds.get(k, ()) for o in case.evidence.list(r)]


def _describe(pool: Obj) -> Command:
    return describe(pool["kind"].lower(), pool["metadata"]["name"], n=pool["metadata"].get("namespace"))
