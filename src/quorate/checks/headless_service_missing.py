"""headless-service-missing"""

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
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Create, Fix


@check(
    "headless-service-missing",
    "The governing Service does not exist",
    severity="error",
    sources=("b3", "p3"),
    reads="serviceName, the Services, and the names that pod templates and ConfigMaps use",
    proof="the simulated DNS answers NXDOMAIN for a name in use, and an address with the fix",
    fix="create the headless Service; if the names in use are those of another one, name that in serviceName",
    silent="one member whose name is not used; no serviceName and no names in use; sets of an operator. If no name is used it is a "
    "note, and a warning for software whose members know each other by name",
    needs=(SETS, SERVICES),
)
def headless_service_missing(scope: Scope) -> Iterator[Finding]:
    """The Service that spec.serviceName names does not exist, so the names of the members do not resolve.

    The API server does not check it (kubernetes/kubernetes#69608): only peers and clients notice.
    """
    without = (w for w in running_sets(scope) if w.governing_service is None)
    return one_for_each_fix(filter(None, (_misnamed(w) or _missing(w) for w in without)))


def _missing(workload: AuditedWorkload) -> Finding | None:
    name = workload.obj["spec"].get("serviceName")
    if not name:
        return None
    use = member_name_in_use(workload, name) or discovery_in_use(workload, name)
    if use is None and workload.replicas < 2:
        return None
    service = headless_service(workload, name)
    sharing = [w for w in running_sets(workload.scope) if w.obj["spec"].get("serviceName") == name]
    if len(sharing) > 1:
        shared = {k: v for k, v in workload.pod_labels.items() if all(w.pod_labels.get(k) == v for w in sharing)}
        service["spec"]["selector"] = shared
    fix = Fix(f"create the headless Service {name}")
    if service["spec"]["selector"]:
        fix = Fix(fix.title, (Create.of(service),))
    absent = "does not exist" if workload.scope.is_live else "is not in these manifests"
    finding = Finding(
        subject=workload.ref,
        field="spec.serviceName",
        message=f"its governing Service {name} {absent}",
        evidence=(
            f"spec.serviceName is {name}",
            use.evidence if use else "no pod template or ConfigMap uses the name of a member",
        ),
        simulation=partial(_resolve, use.name if use else f"{member(workload)}.{name}"),
        fix=fix,
        workload=workload.ref,
    )
    if use is not None:
        # A pod finds its own name in /etc/hosts.
        is_alone = len(workload.peers) == workload.replicas == 1
        return replace(finding, severity="warning" if is_alone else "error")
    if knows_members_by_name(workload):
        return replace(finding, severity="warning", evidence=(*finding.evidence, "its software knows members by name"))
    return replace(finding, severity="note", message=f"{finding.message} (no name seems in use)")


def _misnamed(workload: AuditedWorkload) -> Finding | None:
    """Find names in use under a headless Service that selects the members, but is not the one in serviceName."""
    given = workload.obj["spec"].get("serviceName")
    if given and member_name_in_use(workload, given) is not None:
        return None
    for name in (s["metadata"]["name"] for s in workload.services if is_headless(s)):
        if (use := member_name_in_use(workload, name)) is not None:
            fix = Fix(
                f"set serviceName to {name}",
                (set_immutable(workload, "serviceName", name),),
                risk="a running member gets its name when it restarts",
                immutable="spec.serviceName",
            )
            return Finding(
                subject=workload.ref,
                field="spec.serviceName",
                message=f"serviceName is {given or 'not set'}, but its headless Service is {name}",
                evidence=(use.evidence, "members have names only under the Service that serviceName names"),
                simulation=partial(_resolve, use.name),
                fix=fix,
                workload=workload.ref,
            )
    return None


def _resolve(name: str, trial: Trial) -> Simulated:
    if NewCluster(trial, trial.objects).require_ready().resolve(name):
        return refuted(f"{name} resolves", "dns", "an address", "an address")
    helps = bool(trial.changes and NewCluster(trial, trial.fixed).resolve(name))
    after = "an address" if helps else "NXDOMAIN"
    return Simulated(f"DNS answers NXDOMAIN for {name}", "dns", "NXDOMAIN", after, fix_helps=helps)
