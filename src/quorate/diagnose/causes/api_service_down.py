"""An API group is not served: the server in the cluster that its APIService names does not answer."""

from quorate.diagnose.api_services import api_service
from quorate.diagnose.autoscaling import AUTOSCALERS
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.workload import workload_of
from quorate.kube.clock import MINUTE
from quorate.kube.selectors import of_labels
from quorate.model.command import describe, get, logs
from quorate.model.fix import Fix, ObjectRef
from quorate.model.wording import plural

ID = "api-service-down"
TITLE = "The server of an API group does not answer"
NEEDS = ("apiservices.apiregistration.k8s.io", "services", "pods", "endpointslices.discovery.k8s.io")


def detect(case: Case) -> Hypothesis | None:
    service = api_service(case.obj) if case.kind == "APIService" else None
    if service is None or service.is_available or (service.since is not None and case.now - service.since < MINUTE):
        return None
    assessment = Assessment().supports(
        0.9, service.message or service.reason, f"{case.label} condition Available: {service.reason}", service.since
    )
    space, name = service.server or ("", "")
    backend = case.evidence.get("services", space, name)
    by, problem = None, "its server does not answer"
    commands = [get("service", name, n=space), get("endpointslices", n=space, l=f"kubernetes.io/service-name={name}")]
    if backend is None and case.evidence.was_read("services", space):
        problem = f"its Service {space}/{name} does not exist"
        assessment.supports(0.5, f"there is no Service {name} in {space}", f"{case.label} spec.service")
    elif backend is not None:
        picks = of_labels(backend["spec"].get("selector"))
        pods = [p for p in case.evidence.list("pods", space) if picks.matches(p["metadata"].get("labels"))]
        if pods:
            workload = workload_of(case.evidence, pods[0])
            by = ObjectRef(workload["kind"], space, workload["metadata"]["name"])
            commands = [describe(by.kind.lower(), by.name, n=space), logs(f"{by.kind.lower()}/{by.name}", space)]
        elif case.evidence.was_read("pods", space):
            problem = f"no pod runs behind its Service {space}/{name}"
            assessment.supports(0.3, f"Service {name} selects no pods", f"Service/{name} spec.selector")
    broken = _broken(case, service.group)
    for text in broken:
        assessment.supports(0.1, text)
    advice = Fix(
        f"Bring the server of {service.group} back. If it was removed for good, delete {case.name}: it blocks the deletion of every namespace",
        tuple(commands),
        "without its APIService, clients that need the group fail",
    )
    sentence = f"API group {service.group} is not served: {problem}{f'; {broken[0]}' if broken else ''}"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice, suspect=by)


def _broken(case: Case, group: str) -> list[str]:
    """Say what cannot work without the group."""
    out = []
    namespaces = [
        n["metadata"]["name"] for n in case.evidence.list("namespaces") if n["metadata"].get("deletionTimestamp")
    ]
    if namespaces:
        out.append(f"{plural(len(namespaces), 'namespace')} cannot be deleted: {', '.join(namespaces[:3])}")
    if group.endswith("metrics.k8s.io") and (found := len(case.evidence.list(AUTOSCALERS))):
        out.append(f"{plural(found, 'autoscaler')} cannot measure the load")
    return out
