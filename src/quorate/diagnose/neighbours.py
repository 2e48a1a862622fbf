"""The objects beside a workload that can be wrong while its pods are well: its Services and autoscalers, and the Services that it calls."""

from quorate.diagnose.autoscaling import AUTOSCALERS, target_of
from quorate.diagnose.case import Case
from quorate.diagnose.concerned import unique
from quorate.diagnose.connections.calls import callers_of, calls_of
from quorate.diagnose.connections.complaints import complaints_of
from quorate.kube.owners import WORKLOADS

MAX_CALLERS = 5
"""More callers say the same."""


def neighbours_of(case: Case) -> list[Case]:
    """Return them as far as they were read. Who asks about a workload wants to know whether it does its work."""
    if case.kind not in WORKLOADS or not case.desired:
        return []
    scalers = [s for s in case.evidence.list(AUTOSCALERS, case.namespace) if target_of(s) == (case.kind, case.name)]
    called = [c.service for c in calls_of(case.evidence, case.obj) if c.service is not None and c.address.sure]
    return [Case(case.evidence, obj) for obj in unique([*case.services, *scalers, *called])]


def complaining_callers_of(case: Case) -> list[Case]:
    """Return the callers whose logs tell of trouble: that a server is full or has an old certificate shows only there."""
    callers = unique(w for service in case.services for w, _ in callers_of(case.evidence, service) if w is not case.obj)
    return [Case(case.evidence, w) for w in callers[:MAX_CALLERS] if complaints_of(case.evidence, w)]
