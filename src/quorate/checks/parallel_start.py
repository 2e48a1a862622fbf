"""With podManagementPolicy: Parallel all members start at once. Most software wants or tolerates that, but some must join one by one."""

from collections.abc import Iterator

from quorate.audit.finding import AuditProof, Finding, Fix
from quorate.audit.resources import SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._member_names import running_sets
from quorate.checks._new_cluster import NewCluster
from quorate.kube.pod import condition
from quorate.kube.times import parse_time
from quorate.simulator.runtime.plan import Obj

ID = "parallel-start"
TITLE = "All members start at once"
SEVERITY = "note"
SOURCES = ("a25",)
EVIDENCE = "podManagementPolicy, the software, and the scripts that start it"
PROOF = "the first start: several members start before the first one is ready"
FIX = "none: Parallel may be on purpose, as some groups need it to come back after a full stop"
SILENT = (
    "all software but that whose members must start in order; start scripts that wait, or that treat members by their ordinal; "
    "settings that allow it; sets of an operator"
)
NEEDS = (SETS,)
ORDERS_ITSELF = r"\b(?:until|while|sleep|ordinal)\b|##\*-|pod[-_]index|peer-finder"
"""In a start script: it waits, or it knows which member it starts."""
JOINS_AFTER = "30s"


def detect(scope: Scope) -> Iterator[Finding]:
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
            ID,
            workload.ref,
            "spec.podManagementPolicy",
            f"Parallel starts all members at once, but {software.name} must join one by one",
            ("podManagementPolicy is Parallel", "no start script waits for the member before"),
            _first_start,
            Fix(
                "for a new group use OrderedReady, or add members one at a time",
                caveat="a group that exists may need Parallel to come back after all members were down",
            ),
            workload.ref,
        )


def _first_start(trial: Trial) -> AuditProof:
    pods = NewCluster(trial, trial.objects, {"ready-after": JOINS_AFTER}).require_ready().pods
    first_ready = min(_since(p, "Ready") for p in pods)
    early = sum(_since(p, "PodScheduled") < first_ready for p in pods)
    if early < 2:
        return AuditProof("refuted", "the members start one after the other", "first-start")
    return AuditProof("played", f"{early} members start before any is ready", "first-start")


def _since(pod: Obj, type: str) -> int:
    found = condition(pod, type)
    assert found is not None
    return parse_time(found["lastTransitionTime"])
