"""The workload's pods and their states."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal
from quorate.diagnose.symptoms import STAGE_WORDS

ID = "pods"


def observe(case: Case) -> Observation:
    read = (f"pods of {case.resource}",)
    lines, signals = [], []
    healthy = [p for p in case.pods if p.is_healthy]
    for pod in case.pods:
        if pod.is_healthy:
            continue
        reason = f": {pod.reason}{f' ({pod.message[:160]})' if pod.message else ''}" if pod.reason else ""
        lines.append(f"{pod.name} {STAGE_WORDS.get(pod.stage, pod.stage)}{reason}")
        if pod.since is not None:
            signals.append(Signal(pod.since, f"{pod.name} {STAGE_WORDS.get(pod.stage, pod.stage)}"))
    lines.append(
        f"{len(healthy)} of {case.desired} ready"
        + (f"; missing: {', '.join(case.missing[:4])}" if case.missing else "")
    )
    known = case.evidence.was_read("pods", case.namespace)
    return Observation(read, tuple(lines), tuple(signals), known, "" if known else "the pods were not read")
