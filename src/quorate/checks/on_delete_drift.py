"""With the strategy OnDelete a pod gets a new template only when it is deleted. Until then the manifest says what does not run, and the next eviction is an update that nobody has planned."""

from collections.abc import Iterator

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.finding import AuditProof, Finding, Fix, Undecided
from quorate.audit.resources import PODS, SETS
from quorate.audit.scope import Scope
from quorate.change.leadership import has_leading_label
from quorate.checks._updates import (
    CONFIG_MAPS,
    is_being_changed,
    is_on_delete,
    least_age,
    member_pods,
    outdated_pods,
    pod_names,
    revision_evidence,
    target_of,
)
from quorate.kube.ages import human_duration
from quorate.kube.pod import is_ready
from quorate.simulator.runtime.plan import Obj

ID = "on-delete-drift"
TITLE = "Old pods wait to be deleted by hand"
SEVERITY = "note"
SOURCES = ("b6",)
EVIDENCE = "the update strategy, and the revision hashes of the pods"
PROOF = "the hashes of the pods"
FIX = "delete the old pods one by one, the leader last; later updates with quorate rollout"
SILENT = "an operator replaces the pods; a change by quorate rollout is under way"
NEEDS = (SETS,)
LIVE = True


def detect(scope: Scope) -> Iterator[Finding | Undecided]:
    for workload in scope.stateful_sets:
        if not is_on_delete(workload) or not workload.replicas or workload.operator or is_being_changed(workload):
            continue
        old = outdated_pods(workload)
        if not scope.was_read(PODS) or (old and not scope.was_read(CONFIG_MAPS)):
            yield scope.unread(ID, CONFIG_MAPS if scope.was_read(PODS) else PODS)
        elif old:
            age = least_age(workload)
            since = "" if age is None else f", for {human_duration(age)} or more"
            yield Finding(
                ID,
                workload.ref,
                "spec.updateStrategy.type",
                f"OnDelete leaves {pod_names(old)} at an old revision",
                (revision_evidence(workload, old),),
                AuditProof(
                    "observed",
                    f"{len(old)} of {workload.replicas} members {'is' if len(old) == 1 else 'are'} behind{since}",
                ),
                _fix(workload, old),
                workload.ref,
            )


def _fix(workload: AuditedWorkload, old: list[Obj]) -> Fix:
    """Name one pod only: a list of deletions would go on after a bad member when it is pasted."""
    target, application = target_of(workload), workload.application
    pod = min(reversed(old), key=lambda p: (is_ready(p), has_leading_label(p)))
    name = pod["metadata"]["name"]
    others_ready = sum(is_ready(p) for peer in workload.peers for p in member_pods(peer) if p is not pod)
    if others_ready < sum(peer.replicas for peer in workload.peers) - 1:
        return Fix("delete no pod until the other members are ready", commands=(f"quorate diagnose {target}",))
    cautions = ["a deletion ignores budgets: see first that the others are in sync"]
    if application is not None and not application.are_enough_without([name]):
        cautions = [f"nothing serves in place of {name} while it restarts"]
    if application is not None and application.holds_data and not application.has_volumes:
        cautions.append("it has no volume, so its data goes with it")
    if application is not None and application.restart_needs_a_person:
        cautions.append(f"after each restart, {application.manual_step('restart')}")
    return Fix(
        "delete the old pods one by one, each when all are ready again, the leader last",
        (),
        (f"kubectl delete pod {name} -n {workload.ref.namespace}",),
        f"{'; '.join(cautions)}. `quorate rollout {target} -f FILE` does that for later updates",
    )
