"""Whether the controller has processed the newest spec."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal
from quorate.kube.times import human_duration

ID = "generation"


def observe(case: Case) -> Observation:
    read = (f"{case.resource}: metadata.generation, status.observedGeneration",)
    if not case.has_generation:
        return Observation(
            read, (f"a {case.kind} has no observed generation",), known=False, message="there is nothing to compare"
        )
    lines = [
        f"generation {case.generation}, observed {case.observed}: {'not processed yet' if case.unobserved else 'equal'}"
    ]
    signals: tuple[Signal, ...] = ()
    if case.unobserved and case.spec_changed_at is not None:
        lines.append(f"written {human_duration(case.now - case.spec_changed_at)} ago")
        signals = (Signal(case.spec_changed_at, "the newest spec was written", case.now),)
    return Observation(read, tuple(lines), signals)
