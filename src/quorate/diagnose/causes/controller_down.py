"""The controller manager does not run or is not the leader, so no specs are processed, no pods replaced and no claims bound."""

from quorate.diagnose.case import Case
from quorate.diagnose.controllers import (
    MANAGER,
    OBSERVE_LIMIT,
    last_controller_event,
    leader_of,
    manager_writes_after,
    peers,
    unobserved_for,
)
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.clock import MINUTE
from quorate.kube.times import human_duration
from quorate.model.command import get, kubectl
from quorate.model.components import component_down
from quorate.model.fix import Fix
from quorate.model.wording import plural, verb

ID = "controller-down"
TITLE = "The controller manager is down or not the leader"
NEEDS = ("leases.coordination.k8s.io", "statefulsets.apps", "deployments.apps", "pods")
EXPLAINS = ("claim-pending", "provisioner-silent", "on-delete-drift", "spec-rewritten")


def detect(case: Case) -> Hypothesis | None:
    if not case.unobserved and not (
        case.missing_count and not case.creation_failures and not case.waits_for_earlier_pod
    ):
        return None
    unobserved = unobserved_for(case)
    if case.unobserved and unobserved is not None and unobserved < OBSERVE_LIMIT:
        return None
    leader, assessment = leader_of(case, MANAGER), Assessment()
    if leader is not None and leader.is_healthy:
        return None
    if case.unobserved:
        assessment.supports(
            0.45 if leader is not None or case.spec_changed_at is not None else 0.6,
            f"generation {case.generation}, observed {case.observed}"
            + (f", for {human_duration(unobserved)}" if unobserved is not None else ""),
            f"{case.label} status.observedGeneration",
            case.spec_changed_at,
        )
    if leader is None:
        if not case.unobserved:
            return None
        assessment.missing("the Lease of kube-controller-manager was not read: some clusters hide it")
    elif not leader.holder:
        assessment.supports(
            0.93,
            "no instance holds the Lease kube-controller-manager",
            f"{leader.label} spec.holderIdentity",
            leader.renewed,
        )
    else:
        assessment.supports(
            0.93,
            f"{leader.holder} has not renewed the Lease for {human_duration(leader.overdue)} past its duration",
            f"{leader.label} spec.renewTime",
            leader.renewed,
        )
    other_objects = peers(case)
    if other_objects.waiting:
        assessment.supports(
            0.3,
            f"{plural(len(other_objects.waiting), 'other object')} of this kind {verb(len(other_objects.waiting), 'waits')} too: "
            f"{', '.join(other_objects.waiting[:3])}",
        )
    if other_objects.processed_after:
        assessment.contradicts(
            0.7, f"{other_objects.processed_after[0]} has been processed since", "managedFields of its status"
        )
    since = case.spec_changed_at
    event = last_controller_event(case, own=False) if leader is None else None
    if event is not None:
        ago = human_duration(case.now - event.last)
        assessment.contradicts(
            0.6,
            f"{event.source} reported an event about {event.regarding} {ago} ago, so the manager works",
            f"event on {event.regarding}",
        )
    if since is not None and leader is None:
        written = manager_writes_after(case, since)
        if written:
            assessment.contradicts(0.6, f"the controller manager has written {written[0]} since", "managedFields")
        elif case.now - since > MINUTE:
            assessment.supports(
                0.5, "the controller manager has written nothing in this namespace since then", "managedFields"
            )
    sentence = (
        f"{case.label} is not processed: the controller manager is not the leader"
        if leader is not None
        else f"the newest spec of {case.label} has not been processed, and no controller manager shows any activity"
    )
    advice = Fix(
        "Bring the controller manager back. Running pods keep running meanwhile, but failed ones are not replaced",
        (
            get("lease", "kube-controller-manager", n="kube-system", o="yaml"),
            get("pods", n="kube-system", l="component=kube-controller-manager", o="wide"),
            kubectl("logs", n="kube-system", l="component=kube-controller-manager", tail=100),
        ),
        "when it is back, it processes everything that has waited at once",
    )
    return assessment.finding(
        ID,
        TITLE,
        sentence,
        objects=[case.label, f"Lease/{MANAGER}"],
        advice=advice,
        suspect=component_down(case.evidence, MANAGER),
    )
