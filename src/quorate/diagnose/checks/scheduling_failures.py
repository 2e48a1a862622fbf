"""Pods without a node, with the scheduler's messages."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal
from quorate.diagnose.scheduling import scheduling_failure

ID = "scheduling-failures"


def observe(case: Case) -> Observation:
    read = (f"pods of {case.resource}: condition PodScheduled; FailedScheduling events",)
    lines, signals = [], []
    for pod in case.in_stage("unscheduled", "gated"):
        failure = scheduling_failure(case, pod)
        lines.append(
            f"{pod.name}: {failure.text if failure is not None else pod.message or 'no scheduler has reported on it'}"
        )
        if pod.since is not None:
            signals.append(Signal(pod.since, f"{pod.name} has waited for a node", case.now))
    return Observation(read, tuple(lines) or ("every pod has a node",), tuple(signals))
