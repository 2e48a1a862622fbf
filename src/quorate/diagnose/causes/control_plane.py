"""Causes in the control plane."""

from quorate.diagnose.case import Case, clause
from quorate.diagnose.causes import cause
from quorate.diagnose.cluster.controllers import (
    MANAGER,
    OBSERVE_LIMIT,
    SCHEDULER,
    last_controller_event,
    leader_of,
    unobserved_for,
)
from quorate.diagnose.hypothesis import Assessment, Concerned, Hypothesis
from quorate.diagnose.nodes.scheduling import scheduling_failure
from quorate.kube.claims import SELECTED_NODE
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.objects import annotations_of, field_at
from quorate.kube.pod import condition, is_terminating
from quorate.model.command import get, grep, kubectl
from quorate.model.components import component_down, find_component
from quorate.model.events import created_at, transition_at
from quorate.model.fix import Fix, Manual, ObjectRef
from quorate.model.wording import plural, verb

CONTROLLED = ("leases", "statefulsets", "deployments", "pods", "events")


def _repair(component: str, summary: str) -> Fix:
    own = {"n": "kube-system", "l": f"component={component}"}
    return Fix(summary, (get("pods", o="wide", **own), kubectl("logs", tail=100, **own)))


def _unprocessed(case: Case) -> str:
    """Say what its controller should have done by now; "" if there is nothing."""
    if case.unobserved:
        lasting = unobserved_for(case)
        is_late = lasting is None or lasting >= OBSERVE_LIMIT
        return (
            f"generation {case.generation}, observed {case.observed}{case.lasting(case.spec_changed_at)}"
            if is_late
            else ""
        )
    # In a namespace that ends nothing is created, and no event says so.
    is_ending = is_terminating(case.evidence.get("namespaces", "", case.namespace) or {"metadata": {}})
    events = (e for name in case.missing for e in case.evidence.events_named("Pod", case.namespace, name))
    if (
        is_ending
        or case.creation_failures
        or case.waits_for_earlier_pod
        or any(case.now - e.last < MINUTE / 2 for e in events)
    ):
        return ""
    count = case.missing_count
    return f"{plural(count, 'pod')} {verb(count, 'does')} not exist, and none was refused" if count else ""


@cause("The controller manager is down or not the leader", "creation", needs=CONTROLLED)
def controller_down(case: Case) -> Hypothesis | None:
    """The controller manager does not run or is not the leader, so no specs are processed, no pods replaced and no claims bound."""
    if not (undone := _unprocessed(case)):
        return None
    leader, assessment = leader_of(case, MANAGER), Assessment(case, f"Lease/{MANAGER}")
    if leader is not None and not leader.is_healthy:
        assessment.proves(leader.text, leader.label, leader.renewed).notes(undone, case.label)
        sentence = "the controller manager is not the leader"
    elif leader or not case.unobserved or last_controller_event(case, own=False):
        return None
    else:
        assessment.suggests(undone, case.label).missing(f"the Lease of {MANAGER} was not read: some clusters hide it")
        sentence = "no controller manager shows any activity"
    fix = _repair(MANAGER, "Bring the controller manager back. Running pods keep running, but none is replaced")
    return assessment.finding(
        f"{case.label} is not processed: {sentence}", fix, suspect=component_down(case.evidence, MANAGER)
    )


@cause("The controller does not process the object", "creation", "symptom", needs=CONTROLLED)
def controller_backlogged(case: Case) -> Hypothesis | None:
    """The controller manager runs, but its controller for this kind processes nothing: it hangs, is throttled, or has a backlog."""
    if not (undone := _unprocessed(case)) or ((leader := leader_of(case, MANAGER)) and not leader.is_healthy):
        return None
    # Only events would show a refusal. Its other events show that the controller works.
    if not case.unobserved and (case.kind == "Job" or not case.pods_read or not case.listed("events")):
        return None
    if case.unobserved and last_controller_event(case, own=True):
        return None
    assessment = Assessment().suggests(undone, case.label)
    sentence = f"the {case.kind} controller does not process {case.label}: it hangs, is throttled, or has a backlog"
    summary = "Check the log of the controller manager for throttling and errors, then restart it"
    return assessment.finding(sentence, _repair(MANAGER, summary))


@cause("No scheduler handles the pod", "scheduling", needs=("pods", "leases", "events"))
def scheduler_silent(case: Case) -> Hypothesis | None:
    """No scheduler handles the pod: the scheduler is down, or the pod names one that does not exist."""
    # The scheduler is also silent while it waits for the claims on the node that it has chosen.
    binding = [p for c in case.pending_claims if SELECTED_NODE in annotations_of(c) for p in case.pods_using(c)]
    waiting = [p for p in case.in_stage("unscheduled") if p.in_stage_for(case.now, 20 * SECOND) and p not in binding]
    pods = [p for p in waiting if condition(p.pod, "PodScheduled") is None and scheduling_failure(case, p) is None]
    if not pods:
        return None
    name, leader = pods[0].spec.get("schedulerName") or "default-scheduler", leader_of(case, SCHEDULER)
    assessment = Assessment(*pods).suggests("no scheduler has reported on it", pods[0].label, pods[0].since)
    sentence, fix = f"scheduler {name} does not work", _repair(SCHEDULER, "Bring the scheduler back")
    if name != "default-scheduler":
        sentence = f"it names the scheduler {name}, which does not exist or does not run"
        fix = Fix(f"Start {name}, or set schedulerName to default-scheduler", (get("pods", A=True) | grep(name),))
    elif leader is not None and leader.is_healthy:
        assessment.contradicts(leader.text, leader.label)
    elif leader is not None:
        assessment.proves(leader.text, leader.label, leader.renewed)
    found = find_component(case.evidence, [SCHEDULER if name == "default-scheduler" else name])
    objects: list[Concerned] = [found.subject if found else None, *pods]
    suspect = found.subject if found and found.is_down else None
    return assessment.finding(f"{clause(pods, 'is')} not scheduled: {sentence}", fix, objects, suspect=suspect)


@cause("An aggregated APIService is unavailable", "requests", needs=("apiservices", "services", "pods"))
def api_service_down(case: Case) -> Hypothesis | None:
    """An API group is not served: the server in the cluster that its APIService names does not answer."""
    if case.kind != "APIService":
        return None
    state = condition(case.obj, "Available") or {}
    since, message = transition_at(state), str(state.get("message") or state.get("reason"))
    if state.get("status") != "False" or case.now - (since or 0) < MINUTE:
        return None
    group, (space, name) = (
        case.spec.get("group"),
        (field_at(case.spec, "service").get(k, "") for k in ("namespace", "name")),
    )
    service = case.evidence.get("services", space, name)
    suspect = next((ObjectRef.of(w) for w in (case.servers_of(service) if service else ())), None)
    fix = Fix(
        f"Bring the server of {group} back. If it was removed for good, delete {case.name}: it blocks the deletion of every namespace",
        (get("endpoints,pods", n=space) | grep(name),),
        "without its APIService, clients that need the group fail",
    )
    assessment = Assessment().proves(message, f"{case.label} condition Available", since)
    return assessment.finding(
        f"API group {group} is not served by Service {space}/{name}: {message}", fix, suspect=suspect
    )


@cause("Kubelet CSRs are pending approval", "upkeep", needs=())
def kubelet_certificate_pending(case: Case) -> Hypothesis | None:
    """Certificates of kubelets wait for approval: without them a node does not join, or the API server gets no logs from it."""
    since = created_at(case.obj)
    if (
        "kubelet" not in str(case.spec.get("signerName"))
        or case.status.get("conditions")
        or case.now - (since or 0) < MINUTE
    ):
        return None
    node = str(case.spec.get("username")).removeprefix("system:node:")
    approve = Manual(kubectl("certificate", "approve", case.name))
    fix = Fix(f"Approve it, if {node} is a machine of yours", (approve,), "with it, a machine can pose as that node")
    assessment = Assessment(f"Node/{node}", case).proves("no controller has approved or denied it", case.label, since)
    return assessment.finding(f"the kubelet of {node} waits for its certificate: it cannot join, or serve logs", fix)
