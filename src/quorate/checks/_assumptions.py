"""What a play takes for granted, so that its proof can say it."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.trial import Simulation, Trial
from quorate.model.application import Application
from quorate.model.finding import Proof
from quorate.model.fix import Edit, edit

THIRD_VOTER = "if a third voter is added"


@dataclass(frozen=True, slots=True)
class Assuming:
    """A Play whose harm shows only under a condition, such as "if all are on these two"; "" for none."""

    condition: str
    play: Simulation

    def __call__(self, trial: Trial) -> Proof:
        proof = self.play(trial)
        is_said = self.condition and proof.kind == "played"
        return replace(proof, text=f"{proof.text} ({self.condition})") if is_said else proof


def third_voter(peers: Sequence[AuditedWorkload], application: Application) -> tuple[Edit, ...]:
    """Return a change for a set of two members that only vote and must both serve. As it is, they fail every drill,
    which hides what happens to the members with data. The check members-even reports them.
    """
    voters = [m for i, m in enumerate(application.members) if i not in application.rules.no_vote]
    titles = {m.workload.title for m in voters}
    if (len(voters), application.rules.votes, len(titles)) != (2, 2, 1) or not all(m.arbiter for m in voters):
        return ()
    return tuple(edit(w.obj, {"spec": {"replicas": 3}}) for w in peers if w.title in titles)


def separate_servers(application: Application) -> str:
    """Return the first half of a sentence. Several pods of a web application may well be a cluster."""
    if application.software.web_application:
        return "if they are separate servers, not copies (no cluster is recognised)"
    return "they are separate servers, not copies"
