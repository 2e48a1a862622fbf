"""Whether a majority of the replicas is ready."""

from quorate.diagnose.blast_radius import quorum_lost_at
from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal

ID = "quorum"


def observe(case: Case) -> Observation:
    read = (f"pods of {case.resource}: condition Ready",)
    if case.quorum is None:
        return Observation(read, ("it has no majority to lose",))
    if not case.is_ready_known:
        return Observation(read, ("it is not known how many are ready",))
    lost, since = case.ready < case.quorum, quorum_lost_at(case)
    signals = (Signal(since, "the majority was lost", case.now),) if lost and since is not None else ()
    return Observation(
        read,
        (f"{case.ready} of {case.desired} ready, a majority is {case.quorum}: {'lost' if lost else 'it holds'}",),
        signals,
    )
