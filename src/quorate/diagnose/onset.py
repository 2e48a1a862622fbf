"""When the problem began. Playbook rules use this time, since an alert fires later by its `for` duration."""

from quorate.diagnose.case import Case
from quorate.diagnose.symptoms import Symptom
from quorate.kube.clock import Instant
from quorate.kube.pod import condition
from quorate.model.events import instant


def onset_of(case: Case, symptoms: list[Symptom]) -> Instant | None:
    """Return the earliest time of the present symptoms; None if there are none or their times are not known."""
    if not symptoms:
        return None
    times: list[Instant] = [s.since for s in symptoms if s.since is not None]
    times += [p.since for p in case.unhealthy_pods if p.since is not None]
    times += [r.first for r in case.creation_failures if r.first is not None]
    for claim in case.pending_claims:
        created = instant(claim["metadata"].get("creationTimestamp"))
        if created is not None:
            times.append(created)
    progressing = condition(case.obj, "Progressing")
    if progressing is not None and progressing.get("status") == "False":
        # It has been failing since its last progress, not only since the deadline.
        at = instant(progressing.get("lastTransitionTime"))
        if at is not None:
            times.append(at)
    return min(times, default=None)
