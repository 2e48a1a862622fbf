"""Whether the restarts that a fix causes in a cluster would cost its quorum or its data."""

from collections.abc import Iterator, Sequence

from quorate.checks.scope import AuditedWorkload, Scope
from quorate.model.disruption import gate, restarts_pods
from quorate.model.fix import Edit, apply_actions


def restart_risk(scope: Scope, changes: Sequence[Edit]) -> str:
    """Return why these changes must not simply be applied now; "" if they may."""
    refs = dict.fromkeys(c.ref for c in changes if scope.is_live and restarts_pods(c, c.new))
    workloads = (w for ref in refs if (w := scope.workload(ref)) is not None and not w.operator)
    return next((risk for workload in workloads for risk in _risks(workload, changes)), "")


def _risks(workload: AuditedWorkload, changes: Sequence[Edit]) -> Iterator[str]:
    application = workload.application
    if application is None or not application.holds_data:
        return
    if not application.has_volumes:
        yield "it has no volumes, so a member that restarts loses its data: save them first"
    if workload.ref.kind != "StatefulSet":
        return
    own = [change for change in changes if change.ref == workload.ref]
    if not (decision := gate(workload.scope.evidence, own)):
        yield decision.reason
    spec = apply_actions([workload.obj], own)[0]["spec"]
    has_probe = any(c.get("readinessProbe") or c.get("startupProbe") for c in spec["template"]["spec"]["containers"])
    if workload.replicas > 1 and not has_probe and not spec.get("minReadySeconds"):
        yield "add a readiness probe with it or before: else the update stops each member before the last one is back"
