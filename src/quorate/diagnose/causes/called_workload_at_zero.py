"""The workload behind a Service is scaled to 0 while others still call it, so their connections are refused."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import callers_of
from quorate.diagnose.connections.complaints import complaining_callers, complaints_naming
from quorate.diagnose.connections.listening import ready_behind
from quorate.diagnose.connections.missing import is_unserved
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.kind_names import custom_resources
from quorate.diagnose.logged_problems import logged
from quorate.diagnose.placement import selector_text
from quorate.diagnose.pods_with_labels import labels_of_pods
from quorate.diagnose.stopped_consumers import full_broker
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import desired_pods
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import condition
from quorate.model.command import get
from quorate.model.fix import Fix, Patch, Remedy, scale
from quorate.model.wording import plural, verb

ID = "called-workload-at-zero"
TITLE = "A workload that others need is scaled to 0"
NEEDS = ("services", "pods", "endpointslices.discovery.k8s.io")

_SCALED = lazy_regex(r"\bto 0 from (\d+)|\bfrom (\d+) to 0\b")
_DOWN = lazy_regex(r"\bfrom (\d+) to 0$")
TRACING = lazy_regex(r"jaeger|zipkin|otel|telemetry|statsd", re.I)
"""Images of servers for traces and statistics."""
RELEASE = lazy_regex(r"colou?r|version|slot|track|variant", re.I)
"""Labels that tell releases of one application apart."""
SCALABLE = ("Deployment", "StatefulSet", "ReplicaSet", "ReplicationController")


def detect(case: Case) -> Hypothesis | None:
    if case.kind == "DaemonSet" and case.status.get("desiredNumberScheduled") == 0:
        return _on_no_node(case)
    if case.kind not in SCALABLE or case.desired or case.obj["metadata"].get("deletionTimestamp"):
        return None
    if (broker := full_broker(case)) is not None:
        return _missed(case, broker)
    services = [s for s in case.services if not ready_behind(case.evidence, s)]
    if not services:
        return _stopped(case) if not case.services else None
    service = services[0]["metadata"]["name"]
    callers = {
        w["metadata"]["uid"]: w
        for s in services
        for w, _ in callers_of(case.evidence, s)
        if w is not case.obj and _needs_servers(w)
    }
    complaints = [c for s in services for _, c in complaining_callers(case.evidence, s)]
    if not callers:
        running = [w for w in workloads(case.evidence, case.namespace) if desired_pods(w)]
        by_log = [found for s in services for found in complaints_naming(case.evidence, running, s)]
        callers, complaints = {w["metadata"]["uid"]: w for w, _ in by_log}, [c for _, c in by_log]
    routes = _routes_to(case, services)
    assessment = Assessment().supports(
        0.4,
        f"Service {service} has no endpoint, as only pods of {case.label} could be its own",
        f"{case.label} spec.replicas",
    )
    if callers:
        named = ", ".join(w["metadata"]["name"] for w in list(callers.values())[:3])
        assessment.supports(
            0.7,
            f"{plural(len(callers), 'workload')} still {verb(len(callers), 'calls')} it: {named}",
            f"Service/{service}",
        )
    for route in routes[:1]:
        assessment.supports(0.6, f"{route} sends requests to it", route)
    for complaint in complaints[:1]:
        assessment.supports(0.6, complaint.text, complaint.where, complaint.message.since)
    containers = pod_spec(case.obj).get("containers") or ()
    if not complaints and any(TRACING.search(str(c.get("image"))) for c in containers):
        return None  # Applications do without their traces and statistics.
    scaler = _scaler(case)
    if scaler:
        assessment.contradicts(0.7, f"{scaler} scales it, and starts it when it is needed")
    sentence = f"{case.label} is scaled to 0, so Service {service} has no endpoint" + (
        f", and {named} {verb(len(callers), 'calls')} it"
        if callers
        else f", and {routes[0]} sends requests to it"
        if routes
        else ""
    )
    replicas = _earlier_replicas(case)
    advice = Fix(
        f"Scale it up again{'' if replicas else ', to as many replicas as it had'}; if it was stopped on purpose, its callers must do without it",
        (scale(case.ref, replicas or 1),),
        remedies=(Remedy("scale", case.label, (("to", replicas or 1),)),),
    )
    objects = [case.label, f"Service/{service}"]
    if (successor := _successor(case, services[0])) is not None:
        label, key, value = successor
        sentence += f"; {label} runs, but has {key}={value}, which the Service does not select"
        switch = Patch(case.ref_to("Service", service), {"spec": {"selector": {key: value}}})
        advice, objects = (
            Fix(
                f"If {label} has taken its place, let the Service select that. Else scale {case.label} up again",
                (switch,),
            ),
            objects[::-1],
        )
    stopped = [e for e in case.events if _SCALED.search(e.message)]
    if stopped:
        assessment.supports(0.3, stopped[-1].message, case.label, stopped[-1].last)
    severity: Severity = "problem" if callers or routes or stopped else "notice"
    title = TITLE if callers or routes else "A workload is scaled to 0"
    return assessment.finding(ID, title, sentence, objects=objects, advice=advice, severity=severity)


def _needs_servers(caller: Obj) -> bool:
    """Whether it runs, will run, or has failed."""
    if caller["kind"] == "CronJob":
        return not caller["spec"].get("suspend")
    return bool(desired_pods(caller) or (condition(caller, "Failed") or {}).get("status") == "True")


def _on_no_node(case: Case) -> Hypothesis | None:
    """Assess a DaemonSet that is meant for no node. Many are, for other systems or devices: only a complaint makes it a problem."""
    services = [s for s in case.services if not ready_behind(case.evidence, s)]
    found = next(((s, *c) for s in services for c in complaining_callers(case.evidence, s)), None)
    if found is None:
        return None
    service, caller, complaint = found
    wanted = selector_text(case.template)
    why = f"no node fits its {f'nodeSelector {wanted}' if wanted else 'affinity'} and tolerations"
    assessment = Assessment().supports(0.7, why, f"{case.label} status.desiredNumberScheduled")
    assessment.supports(0.6, complaint.text, complaint.where, complaint.message.since)
    name = service["metadata"]["name"]
    sentence = f"{case.label} has no pods, as {why}, so Service {name} has no endpoint, and {caller['metadata']['name']} calls it"
    advice = Fix(
        "Label the nodes on which it is to run, or correct what it asks of them", (get("nodes", show_labels=True),)
    )
    title = "A DaemonSet that others need runs on no node"
    return assessment.finding(ID, title, sentence, objects=[case.label, f"Service/{name}"], advice=advice)


def _routes_to(case: Case, services: list[Obj]) -> list[str]:
    """Return the Ingresses that send requests to one of these Services."""
    names, found = {s["metadata"]["name"] for s in services}, []
    for ingress in case.evidence.list("ingresses.networking.k8s.io", case.namespace):
        paths = [p for rule in ingress["spec"].get("rules") or () for p in (rule.get("http") or {}).get("paths") or ()]
        backends = [ingress["spec"].get("defaultBackend") or {}, *(p.get("backend") or {} for p in paths)]
        if any((b.get("service") or {}).get("name") in names for b in backends):
            found.append(f"Ingress/{ingress['metadata']['name']}")
    return found


def _successor(case: Case, service: Obj) -> tuple[str, str, str] | None:
    """Return the other colour or version of a Deployment that runs and has no Service, with the label in which it differs."""
    selector = service["spec"].get("selector") or {}
    for other in case.evidence.list("deployments.apps", case.namespace) if len(selector) > 1 else ():
        labels = labels_of_pods(other)
        differing = [k for k, v in selector.items() if labels.get(k) != v]
        is_release = len(differing) == 1 and differing[0] in labels and RELEASE.search(differing[0])
        if is_release and (other.get("status") or {}).get("readyReplicas") and is_unserved(case.evidence, other):
            return f"Deployment/{other['metadata']['name']}", differing[0], labels[differing[0]]
    return None


def _missed(case: Case, broker: Case) -> Hypothesis | None:
    """Assess a consumer without pods whose broker has become full meanwhile."""
    problem = logged(broker, "full")
    assessment = Assessment().supports(0.5, f"{case.label} is scaled to 0", f"{case.label} spec.replicas")
    if problem is not None:
        text = f"{broker.label} is full: {problem.message.text[:200]}"
        assessment.supports(0.6, text, problem.where, problem.message.since)
    replicas = _earlier_replicas(case) or 1
    return assessment.finding(
        ID,
        "The consumer of a full queue is scaled to 0",
        f"{case.label}, which takes messages out of {broker.label}, as its name says, is scaled to 0, and {broker.label} is full",
        objects=[case.label, broker.label],
        advice=Fix(
            "Scale it up again: it then works off what has piled up. Delete no queue, its messages would be lost",
            (scale(case.ref, replicas),),
            remedies=(Remedy("scale", case.label, (("to", replicas),)),),
        ),
    )


def _stopped(case: Case) -> Hypothesis | None:
    """Assess a workload that nobody calls, such as a consumer of a queue: only the event of its scaling tells that it ran."""
    stopped = [e for e in case.events if _SCALED.search(e.message) or _DOWN.search(e.message)]
    if not stopped or _scaler(case):
        return None
    assessment = Assessment().supports(0.55, stopped[-1].message, case.label, stopped[-1].last)
    replicas = _earlier_replicas(case) or 1
    advice = Fix(
        "If it was not stopped on purpose, scale it up again",
        (scale(case.ref, replicas),),
        remedies=(Remedy("scale", case.label, (("to", replicas),)),),
    )
    sentence = f"{case.label} was scaled to 0, so nobody does its work"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)


def _earlier_replicas(case: Case) -> int:
    """Return how many replicas it had, as the event of its scaling says; 0 if it is gone."""
    # An update stops the pods of the old revision one by one, so the largest step is that of the scaling.
    return max((int(m[1] or m[2]) for e in case.events if (m := _SCALED.search(e.message))), default=0)


def _scaler(case: Case) -> str:
    """Return the custom resource that scales it to 0 on purpose, such as KEDA's ScaledObject; "" if there is none."""
    for resource in custom_resources(case.evidence):
        for obj in case.evidence.list(resource, case.namespace):
            if (obj["spec"].get("scaleTargetRef") or {}).get("name") == case.name:
                return f"{obj['kind']}/{obj['metadata']['name']}"
    return ""
