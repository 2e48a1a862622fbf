"""Whether the restarts that a fix causes in a cluster would cost its quorum or its data."""

from collections.abc import Iterator, Sequence

from quorate.checks.resources import PODS
from quorate.checks.scope import AuditedWorkload, Scope
from quorate.kube import Obj
from quorate.kube.pod import is_ready, is_terminating
from quorate.model.application import who_must_serve
from quorate.model.disruption import restarts_pods
from quorate.model.fix import Edit, apply_actions
from quorate.model.wording import join_words


def restart_risk(scope: Scope, changes: Sequence[Edit]) -> str:
    """Return why these changes must not simply be applied now; "" if they may."""
    refs = dict.fromkeys(c.ref for c in changes if scope.is_live and restarts_pods(c, c.new))
    workloads = (w for ref in refs if (w := scope.workload(ref)) is not None and not w.operator)
    return next((risk for w in workloads for risk in _risks(w, apply_actions([w.obj], changes)[0]["spec"])), "")


def _risks(workload: AuditedWorkload, spec: Obj) -> Iterator[str]:
    application = workload.application
    if application is None or not application.holds_data:
        return
    if not application.has_volumes:
        yield "it has no volumes, so a member that restarts loses its data: save them first"
    if workload.ref.kind != "StatefulSet":
        return
    if workload.scope.was_read(PODS) and (ill := _not_waited_for(workload)):
        yield f"wait for {join_words(ill)} to be ready: the update would not, and would stop a further member"
    needs_all = application.is_known and application.replicas > 1 and not application.has_copies_to_promote
    if needs_all and not any(application.are_enough_without([member.name]) for member in application.members):
        yield f"each restart stops writes until the member is back, as {who_must_serve(application)}: choose a time for it"
    has_probe = any(c.get("readinessProbe") or c.get("startupProbe") for c in spec["template"]["spec"]["containers"])
    if workload.replicas > 1 and not has_probe and not spec.get("minReadySeconds"):
        yield "add a readiness probe with it or before: else the update stops each member before the last one is back"


def _not_waited_for(workload: AuditedWorkload) -> list[str]:
    """Return the members that are away while an update of this set stops one that serves.

    With Parallel the controller waits only for the higher ordinals; and it never looks at other sets.
    """
    own = _readiness(workload)
    highest = max((position for position, (_, serves) in enumerate(own) if serves), default=None)
    if highest is None:
        return []
    lower = own[:highest] if workload.obj["spec"].get("podManagementPolicy") == "Parallel" else []
    others = (member for peer in workload.peers if peer is not workload for member in _readiness(peer))
    return [name for name, serves in (*lower, *others) if not serves]


def _readiness(workload: AuditedWorkload) -> list[tuple[str, bool]]:
    """Return (name, whether it serves) for the members of a StatefulSet, the lowest ordinal first."""
    rehearsed = workload.rehearsed
    if rehearsed is None or workload.ref.kind != "StatefulSet":
        return []
    serving = {name for name, pod in workload.pods_by_member.items() if is_ready(pod) and not is_terminating(pod)}
    return [(name, name in serving) for name in map(rehearsed.pod_name, rehearsed.ordinals)]
