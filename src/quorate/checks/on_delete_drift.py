"""on-delete-drift"""

from collections.abc import Iterator

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import PODS
from quorate.audit.scope import Scope, diagnose_command
from quorate.checks._updates import (
    CONFIG_MAPS,
    is_being_changed,
    is_on_delete,
    least_age,
    member_pods,
    outdated_pods,
    pod_names,
    revision_evidence,
    rollout_command,
)
from quorate.checks.check import check
from quorate.kube import Obj
from quorate.kube.ages import human_duration
from quorate.kube.pod import is_ready
from quorate.model.finding import Finding, Observed
from quorate.model.fix import Delete, Fix, ObjectRef
from quorate.model.leaders import has_leading_label


@check(
    "on-delete-drift",
    "Old pods wait to be deleted by hand",
    severity="note",
    sources=("b6",),
    reads="the update strategy, and the revision hashes of the pods",
    proof="the hashes of the pods",
    fix="delete the old pods one by one, the leader last; later updates with quorate rollout",
    silent="an operator replaces the pods; a change by quorate rollout is under way",
    live=True,
)
def on_delete_drift(scope: Scope) -> Iterator[Finding]:
    """With the strategy OnDelete a pod gets a new template only when it is deleted. Until then the manifest says what
    does not run, and the next eviction is an update that nobody has planned.
    """
    for workload in scope.stateful_sets:
        if not is_on_delete(workload) or not workload.replicas or workload.operator or is_being_changed(workload):
            continue
        old = outdated_pods(workload)
        if not scope.was_read(PODS) or (old and not scope.was_read(CONFIG_MAPS)):
            yield scope.unread(CONFIG_MAPS if scope.was_read(PODS) else PODS)
        elif old:
            age = least_age(workload)
            since = "" if age is None else f", for {human_duration(age)} or more"
            yield Finding(
                subject=workload.ref,
                field="spec.updateStrategy.type",
                message=f"OnDelete leaves {pod_names(old)} at an old revision",
                evidence=(revision_evidence(workload, old),),
                proof=Observed(
                    f"{len(old)} of {workload.replicas} members {'is' if len(old) == 1 else 'are'} behind{since}"
                ),
                fix=_fix(workload, old),
                workload=workload.ref,
            )


def _fix(workload: AuditedWorkload, old: list[Obj]) -> Fix:
    """Name one pod only: a list of deletions would go on after a bad member when it is pasted."""
    application = workload.application
    pod = min(reversed(old), key=lambda p: (is_ready(p), has_leading_label(p)))
    name = pod["metadata"]["name"]
    others_ready = sum(is_ready(p) for peer in workload.peers for p in member_pods(peer) if p is not pod)
    if others_ready < sum(peer.replicas for peer in workload.peers) - 1:
        return Fix("delete no pod until the other members are ready", (diagnose_command(workload.ref),))
    cautions = ["a deletion ignores budgets: see first that the others are in sync"]
    if application is not None and not application.are_enough_without([name]):
        cautions = [f"nothing serves in place of {name} while it restarts"]
    if application is not None and application.holds_data and not application.has_volumes:
        cautions.append("it has no volume, so its data goes with it")
    if application is not None and application.restart_needs_a_person:
        cautions.append(f"after each restart, {application.manual_step('restart')}")
    return Fix(
        "delete the old pods one by one, each when all are ready again, the leader last",
        (Delete(ObjectRef.of(pod)),),
        risk=f"{'; '.join(cautions)}. `{rollout_command(workload, f='FILE')}` does that for later updates",
    )
