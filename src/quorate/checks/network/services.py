"""Checks of the Services through which peers and clients reach a workload."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from difflib import SequenceMatcher
from functools import partial

from quorate.checks import misconfigurations
from quorate.checks.check import check
from quorate.checks.misconfigurations import headless_service, is_headless, labels_text
from quorate.checks.network.names import (
    NameUse,
    discovery_in_use,
    is_running_well,
    knows_members_by_name,
    member,
    member_name_in_use,
    one_for_each_fix,
    own_texts,
    pod_labels_in,
    running_sets,
    selector_for,
    set_immutable,
)
from quorate.checks.probes import scope_of_probe
from quorate.checks.resources import SERVICES, SETS
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.checks.trial import START_TIMEOUT, NewCluster, Simulation, Trial, built_in_drill, compared
from quorate.drills.member_sets import main_container
from quorate.kube import Obj
from quorate.kube.objects import labels_of, name_of, spec_of, without
from quorate.kube.pod import condition, is_ready
from quorate.kube.selectors import of_labels
from quorate.kube.times import parse_time
from quorate.model.finding import Finding, Observed, Severity, Simulated, refuted
from quorate.model.fix import Fix, ObjectRef
from quorate.model.wording import plural, short_duration
from quorate.software.configuration import has_pattern
from quorate.software.entry import ProbeScope

# headless-service-missing


@check(
    "headless-service-missing",
    "Headless Service is missing",
    severity="error",
    reads="serviceName, the Services, and the DNS names in pod templates and ConfigMaps",
    proof="the simulated DNS returns NXDOMAIN for a name in use, and an address with the fix. If no name is used: a "
    "note, or a warning for software that addresses its peers by name",
    fix="create the headless Service, or set serviceName to the Service whose names are in use",
    not_reported="a single replica whose name is not used; no serviceName and no names in use; StatefulSets of an "
    "operator",
    reference="concepts/workloads/controllers/statefulset/#stable-network-id",
    needs=(SETS, SERVICES),
)
def headless_service_missing(scope: Scope) -> Iterator[Finding]:
    """The Service in spec.serviceName does not exist, so the DNS names of the pods do not resolve.

    The API server does not validate it (kubernetes/kubernetes#69608): only peers and clients notice.
    """
    without = (w for w in running_sets(scope) if w.governing_service is None)
    return one_for_each_fix(filter(None, (_misnamed(w) or _missing(w) for w in without)))


def _missing(workload: AuditedWorkload) -> Finding | None:
    if (fix := misconfigurations.headless_service_missing(workload.scope, workload.obj)) is None:
        return None
    name = workload.service_name
    use = member_name_in_use(workload, name) or discovery_in_use(workload, name)
    if use is None and workload.replicas < 2:
        return None
    absent = "does not exist" if workload.scope.is_live else "is not in these manifests"
    finding = workload.finding(
        "spec.serviceName",
        f"the headless Service {name} in its serviceName {absent}",
        f"spec.serviceName is {name}",
        use.evidence if use else "no pod template or ConfigMap uses the DNS name of a pod",
        simulation=partial(_resolve, use.name if use else f"{member(workload)}.{name}"),
        fix=fix,
    )
    if use is not None:
        # A pod finds its own name in /etc/hosts.
        is_alone = len(workload.peers) == workload.replicas == 1
        return replace(finding, severity="warning" if is_alone else "error")
    if knows_members_by_name(workload):
        return replace(
            finding, severity="warning", evidence=(*finding.evidence, "its software addresses peers by DNS name")
        )
    return replace(finding, severity="note", message=f"{finding.message} (no pod's DNS name seems to be in use)")


def _misnamed(workload: AuditedWorkload) -> Finding | None:
    """Find names in use under a headless Service that selects the members, but is not the one in serviceName."""
    given = workload.service_name
    if given and member_name_in_use(workload, given) is not None:
        return None
    for name in (name_of(s) for s in workload.services if is_headless(s)):
        if (use := member_name_in_use(workload, name)) is not None:
            fix = Fix(
                f"set serviceName to {name}",
                (set_immutable(workload.scope, workload.obj, "serviceName", name),),
                risk="a running pod gets its DNS name when it restarts",
                immutable="spec.serviceName",
            )
            return workload.finding(
                "spec.serviceName",
                f"serviceName is {given or 'not set'}, but its headless Service is {name}",
                use.evidence,
                "pods have DNS names only under the Service in serviceName",
                simulation=partial(_resolve, use.name),
                fix=fix,
            )
    return None


def _resolve(name: str, trial: Trial) -> Simulated:
    if NewCluster(trial, trial.objects).require_ready().resolve(name):
        return refuted(f"{name} resolves", "dns", "an address", "an address")
    helps = bool(trial.changes and NewCluster(trial, trial.fixed).resolve(name))
    after = "an address" if helps else "NXDOMAIN"
    return Simulated(f"the DNS lookup of {name} fails with NXDOMAIN", "dns", "NXDOMAIN", after, fix_helps=helps)


# service-not-headless

MAX_NAME = 63


@check(
    "service-not-headless",
    "Service in serviceName is not headless",
    severity="error",
    reads="the Service in serviceName, and the DNS names in pod templates and ConfigMaps",
    proof="the simulated DNS returns NXDOMAIN for a pod, as kube-dns does, or one cluster IP for all. A warning if "
    "all pods are ready in a cluster; a note if no name is used",
    fix="put a new headless Service in serviceName; if the DNS names are in use, make this Service headless",
    not_reported="unused names with a single replica, without volumes, or with software that needs no names; a "
    "Service without a selector; StatefulSets of an operator",
    reference="concepts/services-networking/service/#headless-services",
    needs=(SETS, SERVICES),
)
def service_not_headless(scope: Scope) -> Iterator[Finding]:
    """The Service in spec.serviceName has a cluster IP, so its name resolves to one virtual IP instead of the pods.

    Peer discovery through this name finds no peers. Pod names such as db-0.db are guaranteed only for a headless
    Service: CoreDNS resolves them anyway, kube-dns does not.
    """
    return one_for_each_fix(_findings(scope))


def _findings(scope: Scope) -> Iterator[Finding]:
    for workload in running_sets(scope):
        service = workload.governing_service
        fix = misconfigurations.service_not_headless(scope, workload.obj)
        if service is None or fix is None or not any(s is service for s in workload.services):
            continue  # service-selector-mismatch reports a Service that selects other pods
        if finding := _not_headless(workload, service, fix):
            yield finding


def _not_headless(workload: AuditedWorkload, service: Obj, fix: Fix) -> Finding | None:
    name = name_of(service)
    discovery = discovery_in_use(workload, name)
    use = discovery or member_name_in_use(workload, name)
    by_name = knows_members_by_name(workload)
    if use is None and not by_name and not _has_distinct_members(workload):
        return None
    # Members that are all ready in a cluster probably have a DNS that resolves their names.
    works = bool(workload.pods) and all(map(is_ready, workload.pods))
    severity: Severity = "error" if discovery or (use and not works) else "warning" if use or by_name else "note"
    fix, headless = (fix, name) if use or by_name else _another_service(workload)
    used = (
        "its software addresses peers by DNS name"
        if by_name
        else "no pod template or ConfigMap uses the DNS name of a pod"
    )
    evidence = (
        f"Service {name} lacks clusterIP: None",
        use.evidence if use else used,
        f"{member(workload)}.{name} is guaranteed only for a headless Service: CoreDNS resolves it, kube-dns does not",
    )
    message = f"the Service {name} in its serviceName is not headless"
    if discovery:
        message = f"its pods discover each other through Service {name}, which is not headless"
    simulate = partial(_resolve_members, name, headless, "" if discovery else f"{member(workload)}.{name}")
    return workload.finding("spec.serviceName", message, *evidence, simulation=simulate, fix=fix, severity=severity)


def _has_distinct_members(workload: AuditedWorkload) -> bool:
    """Whether each has data of its own, so that it matters which one a client reaches."""
    application = workload.application
    if application is None or workload.replicas < 2 or not workload.templates:
        return False
    return application.holds_data and not application.software.members.any_name


def _another_service(workload: AuditedWorkload) -> tuple[Fix, str]:
    """Return (the fix that leaves the Service to its clients, the name of the headless one)."""
    name = next((name_of(s) for s in workload.services if is_headless(s)), "")
    added = []
    if not name:
        names = (f"{workload.name[: MAX_NAME - 9]}-{suffix}" for suffix in ("headless", "members", "peers"))
        name = next((n for n in names if workload.scope.get(SERVICES, n) is None), "")
        if not name:
            return Fix("set serviceName to a new headless Service", immutable="spec.serviceName"), ""
        added.append(
            headless_service(workload.namespace, name, selector_for(workload.scope, workload.obj), workload.pod_spec)
        )
    return Fix(
        f"{'add' if added else 'use'} the headless Service {name} and put it in serviceName",
        (*added, set_immutable(workload.scope, workload.obj, "serviceName", name)),
        risk="a running pod gets its new DNS name when it restarts",
        immutable="spec.serviceName",
    ), name


def _resolve_members(service: str, headless: str, member_name: str, trial: Trial) -> Simulated:
    """`headless`: the governing Service after the fix. `member_name`: "" if the Service's own name is what matters."""
    cluster = NewCluster(trial, trial.objects).require_ready()
    if cluster.addresses <= cluster.resolve(service):
        return refuted(f"{service} resolves to its pods", "dns", "their addresses", "their addresses")
    text = f"DNS returns one cluster IP for its {cluster.replicas} pods"
    if member_name and not cluster.resolve(member_name, as_specified=True):
        unless = " (CoreDNS resolves it anyway)" if cluster.resolve(member_name) else ""
        text = f"by the Kubernetes DNS specification, the lookup of {member_name} fails with NXDOMAIN{unless}"
    fixed = NewCluster(trial, trial.fixed) if trial.changes else None
    helps = fixed is not None and bool(fixed.addresses) and fixed.addresses <= fixed.resolve(headless)
    return Simulated(text, "dns", "a cluster IP", "their addresses" if helps else "", fix_helps=helps)


# service-selector-mismatch

POD_NAME, POD_INDEX = "statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index"
SET_BY_CONTROLLERS = frozenset({POD_NAME, POD_INDEX, "controller-revision-hash", "pod-template-hash"})
SUFFIXES = ("", "-headless", "-hl", "-svc", "-service", "-client")
"""Common suffixes of a workload's Service name."""
MISSPELT = 0.85


@check(
    "service-selector-mismatch",
    "Service selector does not match the pods",
    severity="error",
    reads="the selectors of the Services; the labels of pods and pod templates",
    proof="with all pods ready, none is an endpoint of the simulated Service",
    fix="correct the selector",
    not_reported="no selector; ExternalName; Services and pods of an operator; a Service for one pod, for a role "
    "labeled at run time or for another workload; workloads scaled to 0",
    reference="tasks/debug/debug-application/debug-service/",
    needs=(SETS, SERVICES),
)
def service_selector_mismatch(scope: Scope) -> Iterator[Finding]:
    """A Service that is meant for a stateful workload selects none of its pods. It has no endpoints, and the pods get
    no DNS names from it.
    """
    workloads = [w for w in scope.workloads if w.replicas and not w.operator]
    selecting = {id(s) for w in workloads for s in w.services}
    for service in scope.list(SERVICES) if workloads else ():
        spec, name = spec_of(service), name_of(service)
        wanted = without(spec.get("selector") or {}, *SET_BY_CONTROLLERS)
        if not wanted or spec.get("type") == "ExternalName" or service["metadata"].get("ownerReferences"):
            continue
        governed = [w for w in workloads if w.service_name == name]
        meant = governed or ([] if id(service) in selecting else [w for w in workloads if _is_for(service, wanted, w)])
        found = (
            (w, misconfigurations.service_selector_mismatch(scope, service, w.obj, SET_BY_CONTROLLERS)) for w in meant
        )
        missed, fix = next(((w, fix) for w, fix in found if fix is not None), (None, None))
        if missed is None or fix is None or (not governed and len(meant) > 1):
            continue
        selector = of_labels(wanted)
        if any(selector.matches(labels_of(p)) for p in missed.pods):
            continue
        other = next((ref for ref, labels in pod_labels_in(scope) if selector.matches(labels)), None)
        if other is None or (governed and member_name_in_use(missed, name) is not None):
            yield _mismatch(missed, service, wanted, fix, other, is_shared=len(meant) > 1)


def _differences(wanted: Mapping[str, str], workload: AuditedWorkload) -> list[str]:
    return [key for key, value in wanted.items() if workload.pod_labels.get(key) != value]


def _is_for(service: Obj, wanted: Mapping[str, str], workload: AuditedWorkload) -> bool:
    """Whether a Service that governs no StatefulSet is meant for this workload, and not for pods that something else creates."""
    labels, differences = workload.pod_labels, _differences(wanted, workload)
    if len(differences) < len(wanted) and not any(key in labels for key in differences):
        return False  # any further label may be set at run time
    ports = {
        v
        for c in workload.pod_spec["containers"]
        for p in c.get("ports") or ()
        for v in (p.get("name"), p.get("containerPort"))
    }
    targets = {p.get("targetPort") or p.get("port") for p in service["spec"].get("ports") or ()}
    if ports and targets and ports.isdisjoint(targets):
        return False
    if name_of(service) in (workload.name + suffix for suffix in SUFFIXES):
        return True
    return len(differences) == 1 and _is_misspelt(wanted[differences[0]], labels.get(differences[0], ""))


def _is_misspelt(one: str, other: str) -> bool:
    """Whether two values are nearly the same. Those that differ in a number, like shard-1 and shard-2, are not."""
    digits = [[c for c in value if c.isdecimal()] for value in (one, other)]
    return digits[0] == digits[1] and SequenceMatcher(None, one, other).ratio() >= MISSPELT


def _mismatch(
    workload: AuditedWorkload,
    service: Obj,
    wanted: Mapping[str, str],
    fix: Fix,
    other: ObjectRef | None,
    is_shared: bool,
) -> Finding:
    ref, key = ObjectRef.of(service), _differences(wanted, workload)[0]
    has = f"{key}={workload.pod_labels[key]}" if key in workload.pod_labels else "no such label"
    evidence = [
        f"the selector is {labels_text(service['spec']['selector'])}",
        f"the pods have {labels_text(workload.pod_labels)}",
    ]
    if workload.service_name == ref.name:
        evidence.append(
            f"it is the serviceName of {workload.ref.argument}, so {member(workload)}.{ref.name} does not resolve"
        )
    if other is not None or is_shared:
        fix = Fix(
            f"change the selector so that it also matches the pods of {workload.ref.argument}",
            risk=f"it must still select {other.argument}" if other else "it is the serviceName of several StatefulSets",
        )
    return workload.finding(
        "spec.selector",
        f"the selector has {key}={wanted[key]}, but the pods of {workload.name} have {has}",
        *evidence,
        subject=ref,
        simulation=partial(_count_endpoints, ref.name),
        fix=fix,
    )


def _count_endpoints(name: str, trial: Trial) -> Simulated:
    cluster = NewCluster(trial, trial.objects).require_ready()
    if found := cluster.endpoints(name):
        return refuted(f"{found} of the pods are its endpoints", "endpoints", str(found), str(found))
    after = NewCluster(trial, trial.fixed).endpoints(name) if trial.changes else 0
    text = f"with {plural(cluster.ready, 'pod')} ready, none is an endpoint of the Service"
    return Simulated(text, "endpoints", "no endpoints", f"{after} ready" if after else "", fix_helps=after > 0)


# Checks of the order in which members start and find each other.

# bootstrap-deadlock


@check(
    "bootstrap-deadlock",
    "Startup deadlock: the first pod waits for its peers",
    severity="error",
    reads="podManagementPolicy, what the readiness and startup probes check, the DNS names in use, "
    "publishNotReadyAddresses",
    proof="the simulated first start never finishes; if the first pod can start alone, the drill restart-all. A "
    "warning if all pods are ready now",
    fix="set publishNotReadyAddresses: true on the headless Service, and podManagementPolicy: Parallel",
    not_reported="a probe that passes without peers; unused DNS names; OrderedReady if the configuration does not "
    "list the later pods; StatefulSets of an operator",
    reference="concepts/workloads/controllers/statefulset/#pod-management-policies",
    needs=(SETS, SERVICES),
)
def bootstrap_deadlock(scope: Scope) -> Iterator[Finding]:
    """A pod becomes ready only with its peers, but Kubernetes creates the peers, or their DNS records, only after a pod
    is ready.

    OrderedReady creates the second pod when the first is ready. A headless Service publishes only ready pods, unless it
    has publishNotReadyAddresses. A running cluster hits the same deadlock when all its pods restart.
    """
    for workload in running_sets(scope):
        service = workload.governing_service
        if _waits_after_restart(workload):
            yield _restart_deadlock(workload)
            continue
        if workload.application is None or workload.replicas < 2 or service is None or not _waiting_probe(workload):
            continue
        fix = misconfigurations.bootstrap_deadlock(scope, workload.obj)
        if fix is None or not any(s is service for s in workload.services):
            continue
        name = name_of(service)
        if (together := _formed_together(workload, name)) is not None:
            quorum = max(2, workload.application.needed_for_writes)
            yield _deadlock(workload, service, fix, together, partial(_first_start, quorum))
        elif not workload.ordered and workload.service and (use := member_name_in_use(workload, name)) is not None:
            yield _deadlock(workload, service, fix, use, _restart_all)


def _waits_after_restart(workload: AuditedWorkload) -> bool:
    """Whether its first pod starts alone on an empty volume, but on its data is not ready without the later pods."""
    own = workload.own
    health, joins = own.software.health, own.software.members.grows_if
    return (
        workload.ordered
        and workload.replicas > 1
        and workload.keeps_data
        and has_pattern(own.configuration.probe or "", health.waits_for_peers)
        and bool(not joins or own.found(joins))
        and not own.found(health.waits_unless)
    )


def _restart_deadlock(workload: AuditedWorkload) -> Finding:
    """The drills do not model which member stopped last, so this is not simulated."""
    return workload.finding(
        "spec.podManagementPolicy",
        f"after a full restart {member(workload)} may wait for peers that OrderedReady creates only when it is ready",
        "podManagementPolicy is OrderedReady",
        "its readiness probe passes only on a member that has finished its start",
        proof=Observed(f"{workload.own.software.name} documents that a restarted member waits for its peers"),
        fix=Fix(
            "set podManagementPolicy: Parallel",
            risk="the field is immutable: delete the StatefulSet with --cascade=orphan, and create it again",
        ),
        severity="warning",
    )


def _waiting_probe(workload: AuditedWorkload) -> tuple[str, ProbeScope | None] | None:
    """Return the kind of the probe that needs peers, and what it checks. A pod is not ready before its startup probe passes.

    A liveness probe does not count: until it kills the container, the pod is ready and has its DNS record.
    """
    startup = scope_of_probe(workload, main_container(workload.obj), "startupProbe")
    probes = (("readiness", workload.probe_scope), ("startup", startup))
    return next((probe for probe in probes if workload.needs_peers_for(probe[1])), None)


def _formed_together(workload: AuditedWorkload, service: str) -> NameUse | None:
    """Find the list of peers with which the first member starts, if it cannot become ready without them."""
    application, probe = workload.application, _waiting_probe(workload)
    assert application is not None and probe is not None
    if len(workload.peers) > 1 or application.software.members.starts_in_order:
        return None
    if probe[1] == "member":
        # The first member of such software often bootstraps the cluster alone.
        return None if workload.ordered else discovery_in_use(workload, service)
    second = member(workload, 1)
    listed = re.compile(
        rf"(?<![-\w])(?:{re.escape(second)}|{re.escape(workload.name)}-\{{\d+\.+\d+\}})\.{re.escape(service)}(?![-\w])"
    )
    return next((NameUse(f"{second}.{service}", t.where) for t in own_texts(workload) if listed.search(t.text)), None)


def _deadlock(workload: AuditedWorkload, service: Obj, fix: Fix, use: NameUse, simulate: Simulation) -> Finding:
    probe = _waiting_probe(workload)
    assert workload.application is not None and probe is not None
    name, is_ordered = name_of(service), workload.ordered
    evidence = [f"its {probe[0]} probe passes only when {workload.application.software.name} has peers", use.evidence]
    if not service["spec"].get("publishNotReadyAddresses"):
        evidence.append(f"Service {name} lacks publishNotReadyAddresses")
    message = f"the pods need each other to become ready, but Service {name} publishes only ready pods"
    if is_ordered:
        message = f"{member(workload)} needs its peers to become ready, but OrderedReady creates them only after that"
        evidence.append("podManagementPolicy is OrderedReady")
    is_running = is_running_well(workload.obj)
    if is_running:
        evidence.append("it is running now, but may not recover from a full restart")
    return workload.finding(
        "spec.podManagementPolicy" if is_ordered else "spec.serviceName",
        message,
        *evidence,
        simulation=simulate,
        fix=fix,
        severity="warning" if is_running else "error",
    )


def _first_start(quorum: int, trial: Trial) -> Simulated:
    behaviour = {"needs-peers": str(quorum)}
    before = NewCluster(trial, trial.objects, behaviour)
    if before.ready == before.replicas:
        return refuted("all pods become ready", "first-start", "pass", "pass")
    NewCluster(trial, trial.fixed, behaviour).require_ready()
    text = f"{before.ready} of {before.replicas} pods are ready {short_duration(START_TIMEOUT)} after the first start"
    return Simulated(text, "first-start", "never ends", "pass", fix_helps=True)


def _restart_all(trial: Trial) -> Simulated:
    drill = built_in_drill("restart-all")
    before = trial.outcome(trial.objects, drill)
    after = before if before.recovery is not None else trial.outcome(trial.fixed, drill)
    if before.recovery is not None or after.recovery is None:
        return refuted("the fix does not improve the drill restart-all", drill.name, before.verdict, after.verdict)
    text = "after a restart of all pods, none becomes ready"
    return compared(text, before, after, fix_helps=True)


# parallel-start

ORDERS_ITSELF = r"\b(?:until|while|sleep|ordinal)\b|##\*-|pod[-_]index|peer-finder"
"""Matches a start script that waits, or that knows its ordinal."""
JOINS_AFTER = "30s"


@check(
    "parallel-start",
    "Pods start in parallel but must join one at a time",
    severity="note",
    reads="podManagementPolicy, the software and its start scripts",
    proof="in the simulated first start, several pods start before the first is ready",
    fix="none is applied: some clusters need Parallel to recover from a full restart",
    not_reported="software that can start in parallel, or is configured to; start scripts that wait or use the "
    "ordinal; StatefulSets of an operator",
    reference="concepts/workloads/controllers/statefulset/#pod-management-policies",
)
def parallel_start(scope: Scope) -> Iterator[Finding]:
    """With podManagementPolicy: Parallel all pods start at once. Most software tolerates that, but some must join its
    cluster one node at a time.
    """
    for workload in running_sets(scope):
        application = workload.application
        if application is None or workload.replicas < 2 or workload.ordered:
            continue
        software, found = application.software, application.recognised.found
        if not software.members.starts_in_order or found(software.members.starts_together_if) or found(ORDERS_ITSELF):
            continue
        yield workload.finding(
            "spec.podManagementPolicy",
            f"podManagementPolicy: Parallel starts all pods at once, but {software.name} must join one at a time",
            "podManagementPolicy is Parallel",
            "no start script waits for the previous pod",
            simulation=_start_at_once,
            fix=Fix(
                "for a new cluster use OrderedReady, or scale up one pod at a time",
                risk="an existing cluster may need Parallel to recover from a full restart",
            ),
        )


def _start_at_once(trial: Trial) -> Simulated:
    early = trial.measure(_started_early, int, [o for o in trial.objects if o["kind"] != "PodDisruptionBudget"])
    if early < 2:
        return refuted("the pods start one at a time", "first-start")
    return Simulated(f"{early} pods start before any is ready", "first-start")


def _started_early(trial: Trial) -> int:
    pods = NewCluster(trial, trial.objects, {"ready-after": JOINS_AFTER}).require_ready().pods
    first_ready = min(_since(p, "Ready") for p in pods)
    return sum(_since(p, "PodScheduled") < first_ready for p in pods)


def _since(pod: Obj, type: str) -> int:
    found = condition(pod, type)
    assert found is not None
    return parse_time(found["lastTransitionTime"])
