"""parallel-start"""

from collections.abc import Iterator

from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._member_names import running_sets
from quorate.checks._new_cluster import NewCluster
from quorate.checks.check import check
from quorate.kube import Obj
from quorate.kube.pod import condition
from quorate.kube.times import parse_time
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Fix

ORDERS_ITSELF = r"\b(?:until|while|sleep|ordinal)\b|##\*-|pod[-_]index|peer-finder"
"""In a start script: it waits, or it knows which member it starts."""
JOINS_AFTER = "30s"


@check(
    "parallel-start",
    "All members start at once",
    severity="note",
    sources=("a25",),
    reads="podManagementPolicy, the software, and the scripts that start it",
    proof="the first start: several members start before the first one is ready",
    fix="none: Parallel may be on purpose, as some groups need it to come back after a full stop",
    silent="all software but that whose members must start in order; start scripts that wait, or that treat members by their ordinal; "
    "settings that allow it; sets of an operator",
)
def parallel_start(scope: Scope) -> Iterator[Finding]:
    """With podManagementPolicy: Parallel all members start at once. Most software wants or tolerates that, but some
    must join one by one.
    """
    for workload in running_sets(scope):
        application = workload.application
        if (
            application is None
            or workload.replicas < 2
            or workload.obj["spec"].get("podManagementPolicy") != "Parallel"
        ):
            continue
        software, found = application.software, application.recognised.found
        if not software.starts_in_order or found(software.starts_together_if) or found(ORDERS_ITSELF):
            continue
        yield Finding(
            subject=workload.ref,
            field="spec.podManagementPolicy",
            message=f"Parallel starts all members at once, but {software.name} must join one by one",
            evidence=("podManagementPolicy is Parallel", "no start script waits for the member before"),
            simulation=_first_start,
            fix=Fix(
                "for a new group use OrderedReady, or add members one at a time",
                risk="a group that exists may need Parallel to come back after all members were down",
            ),
            workload=workload.ref,
        )


def _first_start(trial: Trial) -> Simulated:
    pods = NewCluster(trial, trial.objects, {"ready-after": JOINS_AFTER}).require_ready().pods
    first_ready = min(_since(p, "Ready") for p in pods)
    early = sum(_since(p, "PodScheduled") < first_ready for p in pods)
    if early < 2:
        return refuted("the members start one after the other", "first-start")
    return Simulated(f"{early} members start before any is ready", "first-start")


def _since(pod: Obj, type: str) -> int:
    found = condition(pod, type)
    assert found is not None
    return parse_time(found["lastTransitionTime"])
