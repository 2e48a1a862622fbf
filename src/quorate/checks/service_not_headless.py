"""service-not-headless"""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import SERVICES, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._member_names import (
    discovery_in_use,
    headless_service,
    is_headless,
    knows_members_by_name,
    member,
    member_name_in_use,
    one_for_each_fix,
    running_sets,
    set_immutable,
)
from quorate.checks._new_cluster import NewCluster
from quorate.checks.check import check
from quorate.kube import Obj
from quorate.kube.pod import is_ready
from quorate.model.finding import Finding, Severity, Simulated, refuted
from quorate.model.fix import Create, Fix, edit

MAX_NAME = 63
HEADLESS = {"clusterIP": "None", "clusterIPs": None}


@check(
    "service-not-headless",
    "The governing Service is not headless",
    severity="error",
    sources=("b3",),
    reads="the Service that serviceName names, and the names that pod templates and ConfigMaps use",
    proof="the simulated DNS answers NXDOMAIN for a member, as kube-dns does, or one virtual address for all",
    fix="a new headless Service in serviceName; if names are in use, which must stay, make this Service headless",
    silent="no name is used, and there is one member, or members without volumes, or software that needs no names; a Service without a "
    "selector; sets of an operator. It is a warning if members whose names are used are all ready in a cluster, and a note if no "
    "name is used",
    needs=(SETS, SERVICES),
)
def service_not_headless(scope: Scope) -> Iterator[Finding]:
    """The governing Service has a cluster IP, so its name leads to one virtual address and not to the members.

    Members that find each other through this name see no peers. Their own names, such as db-0.db, are promised only
    under a headless Service: CoreDNS answers them all the same, but kube-dns does not.
    """
    return one_for_each_fix(_findings(scope))


def _findings(scope: Scope) -> Iterator[Finding]:
    for workload in running_sets(scope):
        service = workload.governing_service
        if service is None or is_headless(service) or not any(s is service for s in workload.services):
            continue  # service-selector-mismatch speaks of a Service that selects other pods
        if service["spec"].get("type") != "ExternalName" and (finding := _finding(workload, service)):
            yield finding


def _finding(workload: AuditedWorkload, service: Obj) -> Finding | None:
    name = service["metadata"]["name"]
    discovery = discovery_in_use(workload, name)
    use = discovery or member_name_in_use(workload, name)
    by_name = knows_members_by_name(workload)
    if use is None and not by_name and not _has_distinct_members(workload):
        return None
    # Members that are all ready in a cluster probably have a DNS that answers their names.
    works = bool(workload.pods) and all(map(is_ready, workload.pods))
    severity: Severity = "error" if discovery or (use and not works) else "warning" if use or by_name else "note"
    fix, headless = (_made_headless(workload, service), name) if use or by_name else _another_service(workload)
    used = "its software knows members by name" if by_name else "no pod template or ConfigMap uses the name of a member"
    evidence = (
        f"Service {name} lacks clusterIP: None",
        use.evidence if use else used,
        f"{member(workload)}.{name} is promised only under a headless Service: CoreDNS answers it, kube-dns does not",
    )
    message = f"its governing Service {name} is not headless"
    if discovery:
        message = f"its members look for each other through Service {name}, which is not headless"
    play = partial(_resolve, name, headless, "" if discovery else f"{member(workload)}.{name}")
    return Finding(
        subject=workload.ref,
        field="spec.serviceName",
        message=message,
        evidence=evidence,
        simulation=play,
        fix=fix,
        workload=workload.ref,
        severity=severity,
    )


def _has_distinct_members(workload: AuditedWorkload) -> bool:
    """Whether each has data of its own, so that it matters which one a client reaches."""
    application = workload.application
    if application is None or workload.replicas < 2 or not workload.obj["spec"].get("volumeClaimTemplates"):
        return False
    return application.holds_data and not application.software.any_name


def _made_headless(workload: AuditedWorkload, service: Obj) -> Fix:
    """Keep the names: members that come back under other ones would be strangers to their group."""
    name, spec = service["metadata"]["name"], service["spec"]
    numbers = {
        p.get("name"): p.get("containerPort") for c in workload.pod_spec["containers"] for p in c.get("ports") or ()
    }
    targets = ((p["port"], p.get("targetPort") or p["port"]) for p in spec.get("ports") or ())
    maps_ports = any(port != numbers.get(target, target) for port, target in targets)
    if maps_ports or (spec.get("type") or "ClusterIP") != "ClusterIP":
        lost = "maps no ports" if maps_ports else f"cannot be of type {spec['type']}"
        return Fix(
            f"move its clients to a second Service, then create {name} again with clusterIP: None",
            risk=f"a headless Service {lost}",
        )
    change = replace(edit(service, {"spec": HEADLESS}), recreate="cascade")
    return Fix(
        f"make Service {name} headless",
        (change,),
        risk="the Service is deleted and created again: clients of its address lose their connections, and then connect to members "
        "directly",
        immutable="spec.clusterIP",
    )


def _another_service(workload: AuditedWorkload) -> tuple[Fix, str]:
    """Return (the fix that leaves the Service to its clients, the name of the headless one)."""
    name = next((s["metadata"]["name"] for s in workload.services if is_headless(s)), "")
    added = []
    if not name:
        names = (f"{workload.ref.name[: MAX_NAME - 9]}-{suffix}" for suffix in ("headless", "members", "peers"))
        name = next((n for n in names if workload.scope.get(SERVICES, n) is None), "")
        if not name:
            return Fix("name a new headless Service in serviceName", immutable="spec.serviceName"), ""
        added.append(headless_service(workload, name))
    return Fix(
        f"{'add' if added else 'use'} the headless Service {name}, and name it in serviceName",
        (*(Create.of(s) for s in added), set_immutable(workload, "serviceName", name)),
        risk="a running member gets its new name when it restarts",
        immutable="spec.serviceName",
    ), name


def _resolve(service: str, headless: str, member_name: str, trial: Trial) -> Simulated:
    """`headless`: the governing Service after the fix. `member_name`: "" if the Service's own name is what matters."""
    cluster = NewCluster(trial, trial.objects).require_ready()
    if cluster.addresses <= cluster.resolve(service):
        return refuted(f"{service} resolves to its members", "dns", "their addresses", "their addresses")
    text = f"DNS gives one virtual address for its {cluster.replicas} members"
    if member_name and not cluster.resolve(member_name, as_specified=True):
        unless = " (CoreDNS is more lenient)" if cluster.resolve(member_name) else ""
        text = f"DNS as Kubernetes specifies it answers NXDOMAIN for {member_name}{unless}"
    fixed = NewCluster(trial, trial.fixed) if trial.changes else None
    helps = fixed is not None and bool(fixed.addresses) and fixed.addresses <= fixed.resolve(headless)
    return Simulated(text, "dns", "a virtual address", "their addresses" if helps else "", fix_helps=helps)
