"""The controller's own writes are refused: a ControllerRevision or a ReplicaSet cannot be created, so nothing can start."""

from quorate.diagnose.case import Case
from quorate.diagnose.controllers import MANAGER, OBSERVE_LIMIT, last_controller_event, leader_of, peers, unobserved_for
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.workload import REVISION_RESOURCES
from quorate.kube.quantity import compare
from quorate.model.command import describe, get, grep, kubectl
from quorate.model.fix import Fix

ID = "writes-rejected"
TITLE = "The controller's own writes are refused"
NEEDS = ("resourcequotas", "controllerrevisions.apps", "replicasets.apps", "events", "leases.coordination.k8s.io")
EXPLAINS = ("controller-backlogged", "controller-down", "progress-deadline")


def detect(case: Case) -> Hypothesis | None:
    if case.kind not in REVISION_RESOURCES:
        return None
    for failure in case.creation_failures:
        if failure.what in ("replicaset", "revision"):
            assessment = Assessment().supports(0.95, failure.message.strip(), failure.where, failure.first)
            if case.unobserved:
                assessment.supports(
                    0.3,
                    f"generation {case.generation}, observed {case.observed}: the controller fails before it marks the spec "
                    "as observed",
                    f"{case.label} status.observedGeneration",
                )
            return _found(case, assessment, f"its ReplicaSet {failure.name} is refused: {failure.message.strip()}")
    if not case.unobserved:
        return None
    unobserved = unobserved_for(case)
    if unobserved is not None and unobserved < OBSERVE_LIMIT:
        return None
    assessment, detail = Assessment(), ""
    for quota in case.evidence.list("resourcequotas", case.namespace):
        status = quota.get("status") or {}
        name = f"count/{REVISION_RESOURCES[case.kind]}"
        hard, used = (status.get("hard") or {}).get(name), (status.get("used") or {}).get(name, "0")
        if hard is not None and compare(used, hard) >= 0:
            detail = f"quota {quota['metadata']['name']} allows {hard} {name.removeprefix('count/')}, and {used} exist"
            assessment.supports(0.9, detail, f"ResourceQuota/{quota['metadata']['name']} status.used")
    leader = leader_of(case, MANAGER)
    if leader is not None and not leader.is_healthy:
        return None
    processed, event = peers(case).processed_after, last_controller_event(case, own=True)
    if (processed or event is not None) and not detail:
        if processed:
            message = f"the controller works: it processed {processed[0]} since, but not this one"
            assessment.supports(0.7, message, "managedFields of its status")
        elif event is not None:
            message = (
                f"the controller works: it has reported an event about {event.regarding} since, but none about this one"
            )
            assessment.supports(0.6, message, f"event on {event.regarding}", event.last)
        assessment.missing(
            "the error is only in the log of the controller manager: it emits no event for a revision that it cannot create"
        )
    if not assessment.supporting:
        return None
    assessment.supports(
        0.3,
        f"generation {case.generation}, observed {case.observed}",
        f"{case.label} status.observedGeneration",
        case.spec_changed_at,
    )
    what = "ReplicaSet" if case.kind == "Deployment" else "ControllerRevision"
    return _found(
        case,
        assessment,
        detail or f"the controller works, but cannot process {case.label}: most likely its {what} is refused",
    )


def _found(case: Case, assessment: Assessment, message: str) -> Hypothesis | None:
    resource = REVISION_RESOURCES[case.kind].partition(".")[0]
    advice = Fix(
        f"Let the controller create {resource} again: raise the quota, or correct the webhook or policy that refuses them",
        (
            describe("resourcequota", n=case.namespace),
            get("validatingwebhookconfigurations,mutatingwebhookconfigurations,validatingadmissionpolicies"),
            kubectl("logs", n="kube-system", l="component=kube-controller-manager", tail=200) | grep(case.name),
        ),
    )
    return assessment.finding(
        ID,
        TITLE,
        f"the newest spec of {case.label} cannot be processed: {message}",
        objects=[case.label],
        advice=advice,
    )
