"""service-selector-mismatch"""

from collections.abc import Iterator, Mapping
from difflib import SequenceMatcher
from functools import partial

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import SERVICES, SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._member_names import member, member_name_in_use, pod_labels_in, selector_for
from quorate.checks._new_cluster import NewCluster
from quorate.checks.check import check
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.selectors import of_labels
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Fix, ObjectRef, Patch

POD_NAME, POD_INDEX = "statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index"
SET_BY_CONTROLLERS = frozenset({POD_NAME, POD_INDEX, "controller-revision-hash", "pod-template-hash"})
ROLE_KEY = lazy_regex(r"(?i)(?:role|active|leader|primary|master|state|status|ready|serving)$")
ROLES = frozenset({"master", "primary", "leader", "active", "replica", "slave", "secondary", "standby", "follower"})
SUFFIXES = ("", "-headless", "-hl", "-svc", "-service", "-client")
"""What the name of a workload's Service commonly adds to its own."""
MISSPELT = 0.85


@check(
    "service-selector-mismatch",
    "A Service does not select the pods",
    severity="error",
    sources=("p3",),
    reads="the selectors of the Services, and the labels of pod templates and pods",
    proof="with all members ready, the simulated Service has none of them as an endpoint",
    fix="correct the selector",
    silent="no selector; ExternalName; Services and pods of an operator; a Service for one pod, or for a role that is labelled at run "
    "time; a Service that selects another workload; sets scaled to 0",
    needs=(SETS, SERVICES),
)
def service_selector_mismatch(scope: Scope) -> Iterator[Finding]:
    """A Service that is meant for a stateful workload selects none of its pods: clients reach nothing, and members have
    no names.
    """
    workloads = [w for w in scope.workloads if w.replicas and not w.operator]
    selecting = {id(s) for w in workloads for s in w.services}
    for service in scope.list(SERVICES) if workloads else ():
        spec, name = service.get("spec") or {}, service["metadata"]["name"]
        wanted = {k: v for k, v in (spec.get("selector") or {}).items() if k not in SET_BY_CONTROLLERS}
        if not wanted or spec.get("type") == "ExternalName" or service["metadata"].get("ownerReferences"):
            continue
        governed = [w for w in workloads if w.obj["spec"].get("serviceName") == name]
        meant = governed or ([] if id(service) in selecting else [w for w in workloads if _is_for(service, wanted, w)])
        missed = [w for w in meant if _differences(wanted, w) and not _selects_role(wanted, w)]
        if not missed or (not governed and len(meant) > 1):
            continue
        selector = of_labels(wanted)
        if any(selector.matches(p["metadata"].get("labels")) for p in missed[0].pods):
            continue
        other = next((ref for ref, labels in pod_labels_in(scope) if selector.matches(labels)), None)
        if other is None or (governed and member_name_in_use(missed[0], name) is not None):
            yield _finding(missed[0], service, wanted, other, is_shared=len(meant) > 1)


def _differences(wanted: Mapping[str, str], workload: AuditedWorkload) -> list[str]:
    return [key for key, value in wanted.items() if workload.pod_labels.get(key) != value]


def _selects_role(wanted: Mapping[str, str], workload: AuditedWorkload) -> bool:
    """Whether it asks for a label that the software, or a sidecar, gives to some pods at run time."""
    for key in _differences(wanted, workload):
        is_new, is_role = key not in workload.pod_labels, wanted[key] in ROLES
        if (is_new and is_role) or (ROLE_KEY.search(key) and (is_new or is_role or wanted[key] in ("true", "false"))):
            return True
    return False


def _is_for(service: Obj, wanted: Mapping[str, str], workload: AuditedWorkload) -> bool:
    """Whether a Service that governs no set is meant for this workload, and not for pods that something else creates."""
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
    if service["metadata"]["name"] in (workload.ref.name + suffix for suffix in SUFFIXES):
        return True
    return len(differences) == 1 and _is_misspelt(wanted[differences[0]], labels.get(differences[0], ""))


def _is_misspelt(one: str, other: str) -> bool:
    """Whether two values are nearly the same. Those that differ in a number, like shard-1 and shard-2, are not."""
    digits = [[c for c in value if c.isdecimal()] for value in (one, other)]
    return digits[0] == digits[1] and SequenceMatcher(None, one, other).ratio() >= MISSPELT


def _finding(
    workload: AuditedWorkload, service: Obj, wanted: Mapping[str, str], other: ObjectRef | None, is_shared: bool
) -> Finding:
    ref, key = ObjectRef.of(service), _differences(wanted, workload)[0]
    has = f"{key}={workload.pod_labels[key]}" if key in workload.pod_labels else "no such label"
    evidence = [f"it selects {_text(service['spec']['selector'])}", f"the pods have {_text(workload.pod_labels)}"]
    if workload.obj["spec"].get("serviceName") == ref.name:
        evidence.append(f"it governs {workload.ref.argument}, so {member(workload)}.{ref.name} does not resolve")
    selector = selector_for(workload) | {k: v for k, v in service["spec"]["selector"].items() if k not in wanted}
    change = Patch.between(service, {**service, "spec": {**service["spec"], "selector": selector}})
    fix = Fix(f"let it select {_text(selector)}", (change,))
    if other is not None or is_shared:
        fix = Fix(
            f"let it select labels that the pods of {workload.ref.argument} have, too",
            risk=f"it must go on selecting {other.argument}" if other else "it governs several StatefulSets",
        )
    return Finding(
        subject=ref,
        field="spec.selector",
        message=f"it selects {key}={wanted[key]}, but the pods of {workload.ref.name} have {has}",
        evidence=tuple(evidence),
        simulation=partial(_count_endpoints, ref.name),
        fix=fix,
        workload=workload.ref,
    )


def _text(labels: Mapping[str, str]) -> str:
    return ",".join(f"{key}={value}" for key, value in labels.items())


def _count_endpoints(name: str, trial: Trial) -> Simulated:
    cluster = NewCluster(trial, trial.objects).require_ready()
    if found := cluster.endpoints(name):
        return refuted(f"it has {found} of the members as endpoints", "endpoints", str(found), str(found))
    after = NewCluster(trial, trial.fixed).endpoints(name) if trial.changes else 0
    text = f"{cluster.ready} ready, and none is its endpoint"
    return Simulated(text, "endpoints", "no endpoints", f"{after} ready" if after else "", fix_helps=after > 0)
