"""Whether as many replicas are ready as the application needs."""

from quorate.diagnose.blast_radius import quorum_lost_at
from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation, Signal
from quorate.model.replication import quorum_word

ID = "quorum"


def observe(case: Case) -> Observation:
    read = (f"pods of {case.resource}: condition Ready",)
    if case.needed is None:
        return Observation(read, ("it has no quorum to lose",))
    if not case.is_ready_known:
        return Observation(read, ("it is not known how many are ready",))
    word = quorum_word(case.needed, case.desired)
    lost, since = case.ready < case.needed, quorum_lost_at(case)
    signals = (Signal(since, f"the {word} was lost", case.now),) if lost and since is not None else ()
    return Observation(
        read,
        (f"{case.ready} of {case.desired} ready, a {word} is {case.needed}: {'lost' if lost else 'it holds'}",),
        signals,
    )
