"""storage-class-missing"""

from collections.abc import Iterator

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import CLAIMS, CLASSES, SETS, VOLUMES
from quorate.audit.scope import Scope, diagnose_command
from quorate.checks._attachments import CSI_NODES
from quorate.checks._storage import ClaimSource, claim_sources, class_of, names_in
from quorate.checks._storage_trial import new_class, plain_set, simulated_class
from quorate.checks._unbound_claims import NeverBound
from quorate.checks.check import check
from quorate.kube import Obj
from quorate.kube.attachments import CSI_DRIVERS
from quorate.kube.claims import PROVISIONED_BY, STORAGE_PROVISIONER, annotation, storage_class_name
from quorate.kube.clock import MINUTE
from quorate.kube.suggestions import nearest
from quorate.model.command import Command, get
from quorate.model.events import instant
from quorate.model.finding import Finding
from quorate.model.fix import Fix, ObjectRef
from quorate.model.wording import join_words

PROVISIONING_TIME = 5 * MINUTE


@check(
    "storage-class-missing",
    "The storage class, or its driver, does not exist",
    severity="error",
    sources=("a1", "p1"),
    reads="the claim templates and claims, the storage classes, volumes made by hand, CSIDrivers and CSINodes",
    proof="a first start with the classes of the cluster",
    fix="create the class or install its driver; or name a class that exists",
    silent="manifests, as the class may be in the cluster; a claim of a WaitForFirstConsumer class that has no pod yet; a name that only "
    "pairs claims with volumes made by hand. While all members have their volumes it is a warning",
    needs=(SETS, CLAIMS, CLASSES),
    live=True,
)
def storage_class_missing(scope: Scope) -> Iterator[Finding]:
    """Claims name a storage class that does not exist, or whose driver is not installed. They never get a volume."""
    for workload in scope.workloads:
        findings = (_no_class(workload, s) or _no_driver(workload, s) for s in claim_sources(workload))
        if finding := next(filter(None, findings), None):
            yield finding


def _no_class(workload: AuditedWorkload, source: ClaimSource) -> Finding | None:
    scope, name = workload.scope, storage_class_name(source.obj)
    if not name or class_of(scope, source.obj) is not None or (source.is_bound and not source.is_template):
        return None
    is_bound_by_hand = any(
        c["spec"].get("volumeName") and not annotation(c, STORAGE_PROVISIONER) for c in source.claims
    )
    if scope.was_read(VOLUMES):
        is_bound_by_hand = any(
            storage_class_name(v) == name and not annotation(v, PROVISIONED_BY) for v in scope.list(VOLUMES)
        )
    if is_bound_by_hand:
        return None
    known = names_in(scope.list(CLASSES))
    meant = [] if any(c["spec"].get("volumeName") for c in source.claims) else nearest(name, known, 1)
    classes = tuple(map(simulated_class, scope.list(CLASSES)))
    return Finding(
        subject=ObjectRef.of(source.holder),
        field=source.field("storageClassName"),
        message=f"storage class {name} does not exist{f' (is {meant[0]} meant?)' if meant else ''}",
        evidence=(f"the cluster has {join_words(known) or 'no storage class'}", _state(source)),
        simulation=NeverBound(plain_set(workload, source), classes, (*classes, new_class(name))),
        fix=Fix(
            f"create the class {name}, or name {meant[0] if meant else 'one that exists'}",
            _commands(workload, source),
            risk="the class of a claim and of a claim template is immutable; a claim that was never bound holds no data",
        ),
        workload=workload.ref,
        severity="warning" if source.is_bound else "error",
    )


def _no_driver(workload: AuditedWorkload, source: ClaimSource) -> Finding | None:
    """Provisioners need neither a CSIDriver nor a CSINode, so only a claim that waits for one shows that it is missing."""
    scope = workload.scope
    claim = next((c for c in source.claims if _waits_for_provisioner(scope, c)), None)
    storage_class = class_of(scope, claim) if claim is not None else None
    if claim is None or storage_class is None or not (scope.was_read(CSI_DRIVERS) and scope.was_read(CSI_NODES)):
        return None
    driver, name = annotation(claim, STORAGE_PROVISIONER) or "", storage_class["metadata"]["name"]
    on_nodes = (d["name"] for n in scope.list(CSI_NODES) for d in (n.get("spec") or {}).get("drivers") or ())
    if "/" in driver or "." not in driver or scope.get(CSI_DRIVERS, driver) is not None or driver in on_nodes:
        return None
    stateful_set = plain_set(workload, ClaimSource(claim, claim, (claim,), 1))
    return Finding(
        subject=ObjectRef.of(source.holder),
        field=source.field("storageClassName"),
        message=f"the driver {driver} of storage class {name} is not installed",
        evidence=(f"no CSIDriver and no CSINode has {driver}", _state(source)),
        simulation=NeverBound(
            stateful_set, (simulated_class(storage_class, provisioner=driver),), (simulated_class(storage_class),)
        ),
        fix=Fix(f"install the CSI driver {driver}: the claims then get their volumes", (get("csidrivers"),)),
        workload=workload.ref,
    )


def _waits_for_provisioner(scope: Scope, claim: Obj) -> bool:
    age = scope.now - (instant(claim["metadata"].get("creationTimestamp")) or 0)
    return (
        not claim["spec"].get("volumeName") and bool(annotation(claim, STORAGE_PROVISIONER)) and age > PROVISIONING_TIME
    )


def _state(source: ClaimSource) -> str:
    waiting = names_in(c for c in source.claims if not c["spec"].get("volumeName"))
    return (
        f"without a volume: {join_words(waiting)}"
        if waiting
        else "no claim waits now, but that of the next member will"
    )


def _commands(workload: AuditedWorkload, source: ClaimSource) -> tuple[Command, ...]:
    """The diagnosis has the commands that replace claims which were never bound."""
    diagnose = diagnose_command(workload.ref)
    return (get("storageclass"), *(() if source.is_bound or workload.is_equivalent else (diagnose,)))
