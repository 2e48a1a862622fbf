"""Causes on the way of a call through a Service. Most report one link of `network.walk`."""

from quorate.checks import misconfigurations
from quorate.diagnose.advice.steps import as_advice
from quorate.diagnose.case import Case
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.cluster.admission import full_count
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.problems import logged
from quorate.diagnose.network.complaints import logs_were_read
from quorate.diagnose.network.walk import broken_link
from quorate.kube.objects import name_of
from quorate.model.events import FORWARD_FAILED
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Fix
from quorate.model.pod_state import is_placeholder

SERVERS = ("services", "pods")


@cause("Connection to a Service that does not exist", "run", needs=(*CALLERS, "resourcequotas"))
def called_service_missing(case: Case) -> Hypothesis | None:
    """A workload is configured to call a Service that does not exist: it was never created, or has another name or namespace."""
    return broken_link(case, "called-service-missing")


@cause("Connection to a port that the Service does not expose", "run", needs=CALLERS)
def call_port_wrong(case: Case) -> Hypothesis | None:
    """A workload is configured to call a Service on a port that the Service does not have."""
    return broken_link(case, "call-port-wrong")


@cause("A Service does not select the pods", "run", needs=(*SERVERS, "endpointslices"))
def service_selector_mismatch(case: Case) -> Hypothesis | None:
    """A Service selects none of the pods that it is for: its selector does not match their labels, or matches those of other pods."""
    return broken_link(case, "service-selector-mismatch")


@cause("A Service also selects the pods of another application", "run", needs=SERVERS)
def service_selector_too_wide(case: Case) -> Hypothesis | None:
    """A Service selects the pods of another application, too, so some of its requests go to the wrong one."""
    return broken_link(case, "service-selector-too-wide")


@cause("A Service names a port that no container has", "run", needs=SERVERS)
def target_port_name_missing(case: Case) -> Hypothesis | None:
    """A Service forwards to a port by a name that no container has, so it has addresses but no port, and no connection gets through."""
    return broken_link(case, "target-port-name-missing")


@cause("Protocol mismatch between a Service and its pods", "run", needs=SERVERS)
def service_protocol_wrong(case: Case) -> Hypothesis | None:
    """A Service forwards UDP to a port on which the pods speak TCP, or the other way round."""
    return broken_link(case, "service-protocol-wrong")


@cause("A Service forwards to a port on which nothing listens", "run", needs=SERVERS)
def target_port_unserved(case: Case) -> Hypothesis | None:
    """A Service forwards to a port on which its pods do not listen, so connections are refused although all pods are ready."""
    return broken_link(case, "target-port-unserved")


@cause("The container does not listen on its Service's port", "run", needs=(*SERVERS, "replicasets"))
def port_unserved(case: Case) -> Hypothesis | None:
    """The pods behind a Service run, but do not serve its port: they run another program, or listen only for themselves."""
    if (event := case.last_event(FORWARD_FAILED)) is None:
        return broken_link(case, "port-unserved")
    sentence = f"nothing listens on port {event.message} in {case.label}: it refuses port-forward"
    advice = Fix("Forward to the port on which the program listens", (case.show_logs(case.resource),))
    return Assessment().proves(sentence, "the output of the command").finding(sentence, advice)


def _needs_names(case: Case) -> bool:
    """Whether the pods of a StatefulSet may lack the names that its governing Service is to give them."""
    if logged(case, "unresolved") is not None:
        return True
    failing, domain = case.in_stage("crashing", "unready", "init"), f".{case.spec.get('serviceName')}"
    if not logs_were_read(case.evidence, case.obj):
        return bool(failing) or (case.desired > 1 and not case.unhealthy_pods and not case.missing_count)
    texts = (*(s.value for s in case.settings), *(line.text for p in failing for line in case.log_of(p)))
    return bool(failing) and (
        any(domain in t for t in texts) or (case.desired > 1 and logged(case, "refused", "no-leader") is not None)
    )


def _without_names(case: Case, fact: str, where: str) -> Assessment:
    assessment = Assessment()
    if (problem := logged(case, "unresolved")) is None:
        return assessment.suggests(fact, where)
    return assessment.proves(fact, where).suggests(f"its log says: {problem.text[:300]}", problem.where)


@cause("The governing Service does not exist", "run", needs=("services",))
def headless_service_missing(case: Case) -> Hypothesis | None:
    """The governing Service of a StatefulSet does not exist, so its pods have no DNS names.

    The API server does not check it (kubernetes/kubernetes#69608): only the peers notice.
    """
    name, fix = case.spec.get("serviceName"), misconfigurations.headless_service_missing(case.scope, case.obj)
    if fix is None or (case.pods and all(is_placeholder(p.pod) for p in case.pods)):
        return None
    sentence = f"{case.label} names the Service {name}, which does not exist: {case.name}-0.{name}.{case.namespace}.svc cannot be resolved"
    meant = "".join(
        f". If {name_of(s)} was meant: serviceName is immutable, so re-create the StatefulSet without deleting its pods"
        for s in case.services[:1]
    )
    advice, objects = as_advice(fix, also=meant, risk="none for running pods"), [case.label, f"Service/{name}"]
    if (full := full_count(case.evidence, case.namespace, "services")) is not None:
        sentence, advice, objects = f"{sentence}, and {full.text}", full.before(advice), [full.label, *objects]
    assessment = _without_names(case, f"there is no Service {name}", f"{case.label} spec.serviceName")
    # Members that have found each other lose each other when the next one restarts.
    is_problem = _needs_names(case) or (case.desired > 1 and not case.unhealthy_pods and not case.missing_count)
    return assessment.finding(sentence, advice, objects, severity="problem" if is_problem else "notice")


@cause("The governing Service is not headless", "run", needs=("services",))
def service_not_headless(case: Case) -> Hypothesis | None:
    """The governing Service of a StatefulSet has a cluster IP, so the pods have no DNS names."""
    name, fix = str(case.spec.get("serviceName")), misconfigurations.service_not_headless(case.scope, case.obj)
    if fix is None or (service := case.service_named(name)) is None or not (ip := service["spec"].get("clusterIP")):
        return None
    if case.desired == 1 and logged(case, "unresolved") is None:
        return None  # A single member has no peers, and clients call the Service.
    if (owner := owner_of_object(case.obj, case.evidence)) is not None and not owner.gitops:
        return None  # Operators write its endpoints, and name the members in their own way.
    advice = as_advice(fix)
    if not fix.actions or case.callers_of(service):
        reason = "Clients use it" if fix.actions else f"A{fix.risk[1:]}, and clients use it"
        advice = Fix(
            f"{reason}: create another Service with clusterIP: None, and create {case.label} again with its name as serviceName, without deleting the pods",
            (case.show("service", name, o="yaml"),),
            f"do not delete Service {name}: its address may not come back",
        )
    # Charts do so on purpose for members without data, such as proxies and caches, which nobody calls by name.
    is_chart = "helm" in str(case.obj["metadata"]).lower()
    is_meant = is_chart and not case.spec.get("volumeClaimTemplates") and not case.unhealthy_pods
    sentence = f"Service {name} is not headless (clusterIP {ip}): {case.name}-0.{name}.{case.namespace}.svc has no address of its own"
    assessment = _without_names(case, f"Service {name} has the cluster IP {ip}", f"Service/{name} spec.clusterIP")
    is_problem = _needs_names(case) and not is_meant
    return assessment.finding(sentence, advice, [service, case], severity="problem" if is_problem else "notice")
