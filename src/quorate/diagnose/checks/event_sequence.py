"""All events of the workload, in order."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, of_events

ID = "event-sequence"


def observe(case: Case) -> Observation:
    lines, signals = of_events(case.events, 8)
    read = (f"events about {case.resource}, by time",)
    return Observation(
        read,
        lines or ("none is left: events expire after an hour",),
        signals,
        case.evidence.was_read("events", case.namespace),
    )
