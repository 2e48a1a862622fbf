"""The probes of pods that are not ready, with their targets and results."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal
from quorate.diagnose.probing import probe_of

ID = "probes"


def observe(case: Case) -> Observation:
    read = (f"pods of {case.resource}: probes, Unhealthy events",)
    lines, signals = [], []
    for pod in case.in_stage("unready", "crashing"):
        for which in ("readiness", "liveness", "startup"):
            probe = probe_of(case, pod, which)
            if probe is None:
                continue
            lines.append(
                f"{pod.name} {which}: {probe.target}: {probe.message.strip() or probe.config_error or 'no result reported'}"
            )
            if probe.event is not None:
                signals.append(Signal(probe.event.first, f"{which} probe of {pod.name} failed", probe.event.last))
        if not any(line.startswith(f"{pod.name} ") for line in lines):
            # The spec that is read now may have no probe, or another one than the kubelet has reported on.
            for event in case.events_of(pod.pod, "Unhealthy"):
                lines.append(f"{pod.name}: {event.message.strip()}")
                signals.append(Signal(event.first, f"a probe of {pod.name} failed", event.last))
    return Observation(read, tuple(lines[:6]) or ("no pod fails a probe",), tuple(signals))
