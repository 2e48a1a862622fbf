"""Warning events of the workload."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, of_events

ID = "error-events"


def observe(case: Case) -> Observation:
    read = (f"events about {case.resource}, type Warning",)
    lines, signals = of_events(t for t in case.events if t.warning)
    if not case.evidence.was_read("events", case.namespace):
        return Observation(read, ("events were not read",), known=False, message="events were not read")
    return Observation(read, lines or ("none",), signals)
