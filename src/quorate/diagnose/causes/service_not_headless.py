"""The governing Service of a StatefulSet has a cluster IP, so the pods have no DNS names."""

from quorate.checks.mistakes import HEADLESS, hides_members, why_not_headless
from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import callers_of
from quorate.diagnose.connections.complaints import logs_were_read
from quorate.diagnose.connections.settings import settings_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.logged_problems import logged, misses_no_name
from quorate.model.command import get
from quorate.model.external_owners import HELM_RELEASE, owner_of_object
from quorate.model.fix import Fix, ObjectRef, Patch

ID = "service-not-headless"
TITLE = "The governing Service is not headless"
NEEDS = ("services",)
EXPLAINS = ("dns-not-ready",)


def _needs_no_names(case: Case) -> bool:
    """Whether neither its settings nor its logs, which were read, have the name of a member: then its trouble is another one."""
    if not logs_were_read(case.evidence, case.obj) or logged(case, "unresolved", "refused", "no-leader") is not None:
        return False
    domain = f".{case.spec['serviceName']}"
    lines = (
        line for p in case.pods for c in p.pod["spec"]["containers"] for line in case.evidence.log(p.pod, c["name"])
    )
    return not any(domain in text for text in (*(s.value for s in settings_of(case.evidence, case.obj)), *lines))


def detect(case: Case) -> Hypothesis | None:
    name = case.spec.get("serviceName") if case.kind == "StatefulSet" else None
    service = case.evidence.get("services", case.namespace, str(name)) if name else None
    if service is None or not service["spec"].get("clusterIP") or not hides_members(service):
        return None
    if case.desired == 1 and logged(case, "unresolved") is None:
        return None  # A single member has no peers, and clients call the Service.
    if (owner := owner_of_object(case.obj, case.evidence)) is not None and not owner.gitops:
        return None  # Patroni and other operators write its endpoints, and name the members in their own way.
    ip = service["spec"]["clusterIP"]
    assessment = Assessment().supports(0.8, f"Service {name} has the cluster IP {ip}", f"Service/{name} spec.clusterIP")
    sentence = (
        f"Service {name} is not headless (clusterIP {ip}): {case.name}-0.{name}.{case.namespace}.svc has no "
        "address of its own"
    )

    obstacle = why_not_headless(service, case.template.get("spec") or {})
    if obstacle or callers_of(case.evidence, service):
        reason = f"A{obstacle[1:]}, and clients use it" if obstacle else "Clients use it"
        advice = Fix(
            f"{reason}: create another Service with clusterIP: None, and "
            f"create {case.label} again with its name as serviceName, without deleting the pods",
            (get("service", str(name), n=case.namespace, o="yaml"),),
            f"do not delete Service {name}: its address may not come back",
        )
    else:
        advice = Fix(
            f"Make it headless: clusterIP is immutable, so Service {name} is deleted and created again with clusterIP: None; "
            "clients that load-balance need a second Service",
            (Patch(ObjectRef.of(service), HEADLESS, recreate="cascade"),),
            "the Service is gone for a moment: clients of its address lose their connection",
        )
    # Charts do so on purpose for members without data, such as proxies and caches, which nobody calls by name. Members that
    # are all ready and miss no name do without.
    meta = case.obj["metadata"]
    from_chart = HELM_RELEASE in (meta.get("annotations") or {}) or "Helm" in (meta.get("labels") or {}).values()
    is_alike = not case.spec.get("volumeClaimTemplates") and not case.unhealthy_pods and not case.missing_count
    severity: Severity = (
        "notice" if misses_no_name(case) or _needs_no_names(case) or (from_chart and is_alike) else "problem"
    )
    objects = [f"Service/{name}", case.label]
    return assessment.finding(ID, TITLE, sentence, objects=objects, severity=severity, advice=advice)
