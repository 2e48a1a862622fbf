"""Let members forget the voters that a restart has replaced.

A Sentinel that starts with a new ID and address is a further voter to the others, which never forget the old one.
So each restart raises the majority that a failover needs. See "Adding or removing Sentinels" in
https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/.
"""

from quorate.engine.steps import Act
from quorate.engine.switchover import variables_of
from quorate.model.events import created_at
from quorate.model.gate import NO_TOLERANCE
from quorate.model.status.calls import status_section
from quorate.model.status.group import GroupStatus
from quorate.model.wording import plural

EFFECTS = (NO_TOLERANCE, "no-failover")
"""The blockers that stale voters cause."""
NOTE = "if a member comes back under a new ID, quorate removes its old ID from the others, one at a time"


def can_forget(status: GroupStatus) -> bool:
    """Whether the members count voters that are gone, and a command is known that ends that."""
    scaling = status_section(status.application.software).scaling
    return bool(scaling and scaling.forget) and any(m.state and m.state.known_voters for m in status.members)


def forget_stale_voters(status: GroupStatus) -> Act | None:
    """Return the step in which the next voter forgets those that are gone; None if none has to, or it is not safe now.

    All members must be in sync. Otherwise a voter that seems gone may be one of them, and must still count.
    """
    is_sound = all(member.in_sync and not member.gaps for member in status.members)
    has_other_problem = any(problem.id not in EFFECTS for problem in status.problems)
    if not can_forget(status) or not is_sound or has_other_problem or len(status.leaders) != 1:
        return None
    voters = {member: member.state for member in status.members if member.state and member.state.votes}
    # A voter takes one that is gone for usable until a timeout, but the restarted one knows only the living.
    # If even that one reaches more than are here, some run elsewhere, and it is unknown which are gone for good.
    if min((state.usable_voters or 0 for state in voters.values()), default=0) != len(voters):
        return None
    for voter, state in voters.items():
        count = (state.known_voters or 0) - len(voters)
        if voter.pod and count > 0:
            newest = max(voters, key=lambda member: created_at(member.pod or {}) or 0)
            variables = variables_of(status.leaders[0], newest) | {"others": [member.name for member in voters]}
            summary = f"let {voter.name} forget {plural(count, 'stale voter')}"
            return Act(summary, status.application.software, "forget", voter.pod, variables)
    return None
