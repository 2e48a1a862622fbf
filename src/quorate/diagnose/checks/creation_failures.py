"""Pods (claims, ReplicaSets) that the API server refused."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal

ID = "creation-failures"


def observe(case: Case) -> Observation:
    read = (f"FailedCreate events and ReplicaFailure conditions of {case.resource}",)
    lines = tuple(
        f"{r.what} {r.name} refused: {r.message.strip()}".replace("  ", " ") for r in case.creation_failures[:4]
    )
    signals = tuple(Signal(r.first, f"{r.what} refused", r.last) for r in case.creation_failures if r.first is not None)
    known = case.evidence.was_read("events", case.namespace)
    return Observation(
        read, lines or ("none that still matters",), signals, known, "" if known else "events were not read"
    )
