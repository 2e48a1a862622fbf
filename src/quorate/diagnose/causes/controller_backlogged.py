"""The controller manager runs, but its controller for this kind processes nothing: it hangs, is throttled, or has a backlog."""

from quorate.diagnose.case import Case
from quorate.diagnose.controllers import (
    MANAGER,
    OBSERVE_LIMIT,
    last_controller_event,
    leader_of,
    manager_writes_after,
    missing_since,
    peers,
    unobserved_for,
)
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.clock import MINUTE, SECOND
from quorate.kube.times import human_duration
from quorate.model.command import get, grep, kubectl
from quorate.model.fix import Fix
from quorate.model.wording import plural, verb

ID = "controller-backlogged"
TITLE = "The controller does not process the object"
NEEDS = ("leases.coordination.k8s.io", "statefulsets.apps", "deployments.apps", "pods", "events")
EXPLAINS = ("spec-rewritten", "on-delete-drift")


def detect(case: Case) -> Hypothesis | None:
    assessment = Assessment()
    leader = leader_of(case, MANAGER)
    if leader is not None and not leader.is_healthy:
        return None
    namespace = case.evidence.get("namespaces", "", case.namespace)
    if namespace is not None and namespace["metadata"].get("deletionTimestamp"):
        return None  # Nothing is created there any more, and no event says so.
    if case.unobserved:
        unobserved = unobserved_for(case)
        if unobserved is not None and unobserved < OBSERVE_LIMIT:
            return None
        weight = 0.75 if unobserved is not None and unobserved >= MINUTE else 0.6
        assessment.supports(
            weight,
            f"generation {case.generation}, observed {case.observed}"
            + (f", for {human_duration(unobserved)}" if unobserved is not None else ""),
            f"{case.label} status.observedGeneration",
            case.spec_changed_at,
        )
        if unobserved is None:
            assessment.missing("there are no managedFields, so the start is not known")
    elif (
        case.missing_count
        and case.pods_read
        and not case.creation_failures
        and not case.waits_for_earlier_pod
        and case.kind != "Job"
    ):
        deleted_at = missing_since(case)
        if deleted_at is not None and case.now - deleted_at < 30 * SECOND:
            return None
        detail = (
            f", the last event about {case.missing[0]} was {human_duration(case.now - deleted_at)} ago"
            if deleted_at is not None
            else ""
        )
        assessment.supports(
            0.55,
            f"{plural(case.missing_count, 'pod')} {verb(case.missing_count, 'does')} not exist, "
            f"none was refused, and none waits for an earlier pod{detail}",
            f"{case.label} spec.replicas",
            deleted_at,
        )
        if not case.evidence.list("events", case.namespace):
            assessment.contradicts(0.3, "no events are left, and only they would show a refusal")
    else:
        return None
    if leader is not None:
        assessment.supports(
            0.3, f"{leader.holder} leads and renews its Lease", f"{leader.label} spec.renewTime", leader.renewed
        )
    else:
        assessment.missing("the Lease of kube-controller-manager was not read, so it may not run")
    other_objects = peers(case)
    if other_objects.waiting:
        assessment.supports(
            0.5,
            f"{plural(len(other_objects.waiting), 'other object')} of this kind {verb(len(other_objects.waiting), 'waits')} too: "
            f"{', '.join(other_objects.waiting[:3])}",
        )
    if other_objects.processed_after and case.unobserved:
        assessment.contradicts(
            0.6,
            f"{other_objects.processed_after[0]}, of the same kind, has been processed since",
            "managedFields of its status",
        )
    event = last_controller_event(case, own=True) if case.unobserved else None
    if event is not None:
        assessment.contradicts(
            0.5,
            f"{event.source} has reported an event about {event.regarding} since",
            f"event on {event.regarding}",
            event.last,
        )
    since = case.spec_changed_at
    if case.unobserved and since is not None and not other_objects.processed_after:
        written = manager_writes_after(case, since)
        if written:
            assessment.supports(
                0.2, f"other controllers of the manager work: {written[0]} has been written since", "managedFields"
            )
        elif leader is None and case.now - since > MINUTE:
            assessment.contradicts(
                0.3, "the manager has written nothing else in this namespace since then either", "managedFields"
            )
    what = f"the newest spec of {case.label}" if case.unobserved else f"the missing pods of {case.label}"
    sentence = f"the {case.kind} controller does not process {what}: it hangs, is throttled, or has a backlog"
    advice = Fix(
        "Check the log of the controller manager for throttling and errors, then restart it: a new leader "
        "processes every object again",
        (
            kubectl("logs", n="kube-system", l="component=kube-controller-manager", tail=200)
            | grep("throttl|error|statefulset|deployment", i=True, E=True),
            get(raw="/metrics") | grep("workqueue_depth|apiserver_flowcontrol_rejected", E=True),
        ),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
