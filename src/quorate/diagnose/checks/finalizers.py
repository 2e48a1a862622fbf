"""Pods and claims that are being deleted, with their finalizers."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal
from quorate.diagnose.symptoms import overdue
from quorate.kube.pod import grace_period
from quorate.model.events import instant

ID = "finalizers"


def observe(case: Case) -> Observation:
    read = (f"pods and claims of {case.resource}: deletionTimestamp, finalizers",)
    lines, signals = [], []
    for pod in case.in_stage("terminating"):
        finalizers = pod.pod["metadata"].get("finalizers") or []
        late = "past its grace period" if overdue(case, pod) else f"within its {grace_period(pod.pod) // 1_000_000} s"
        lines.append(f"{pod.name} is Terminating, {late}; finalizers: {', '.join(finalizers) or 'none'}")
        if pod.since is not None:
            signals.append(Signal(pod.since, f"{pod.name} was asked to stop", case.now))
    for claim in case.claims:
        at = instant(claim["metadata"].get("deletionTimestamp"))
        if at is not None:
            name = claim["metadata"]["name"]
            lines.append(
                f"claim {name} is Terminating; finalizers: "
                f"{', '.join(claim['metadata'].get('finalizers') or ()) or 'none'}"
            )
            signals.append(Signal(at, f"claim {name} was deleted", case.now))
    return Observation(read, tuple(lines) or ("nothing is being deleted",), tuple(signals))
