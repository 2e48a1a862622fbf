"""The workload was changed directly, and its owner (an operator or a GitOps tool) reverts the change."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.clock import MINUTE
from quorate.kube.times import human_duration
from quorate.model.command import get
from quorate.model.external_owners import is_person, owner_of_object
from quorate.model.fix import Fix
from quorate.model.managed_fields import SYSTEM_MANAGERS

ID = "owner-fights"
TITLE = "Its owner reverts direct changes"
NEEDS = ("controllerrevisions.apps", "replicasets.apps")

SOON = 10 * MINUTE


def detect(case: Case) -> Hypothesis | None:
    owner = owner_of_object(case.obj, case.evidence)
    if owner is None or not owner.manager:
        return None
    owner_writes = [w for w in case.spec_writes if w.manager == owner.manager and w.at is not None]
    other_writes = [
        w
        for w in case.spec_writes
        if w.manager != owner.manager and w.manager not in SYSTEM_MANAGERS and w.at is not None
    ]
    if not owner_writes or not other_writes:
        return None
    last, other = owner_writes[0], other_writes[0]
    assert last.at is not None and other.at is not None
    delay = last.at - other.at
    # A manager that loses a field also loses its managedFields entry for it: only the times show the conflict.
    if not 0 <= delay <= SOON or case.generation < 3 or case.now - last.at > SOON:
        return None
    assessment = Assessment()
    assessment.supports(
        0.55,
        f"{owner.name} wrote its spec {human_duration(delay)} after {other.manager} did",
        f"{case.label} metadata.managedFields",
        last.at,
    )
    assessment.supports(0.2, f"{owner.name} owns it", owner.where)
    reverted = _reverted(case)
    if reverted:
        assessment.supports(0.4, f"revision {reverted} is in use again", f"ControllerRevision/{reverted}")
    if is_person(other):
        assessment.supports(0.2, f"people use {other.manager}", f"{case.label} metadata.managedFields", other.at)
    sentence = f"{owner.name} reverts what {other.manager} changes in {case.label}"
    advice = Fix(
        f"Make the change in the source of {owner.name} (the repository or the custom resource), or suspend it first",
        (get(case.resource, n=case.namespace, o="yaml", show_managed_fields=True),),
        "direct changes do not last",
    )
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)


def _reverted(case: Case) -> str:
    """Return the newest revision if another one was created later: a rollback reuses a revision and its creation time."""
    if len(case.revisions) < 2:
        return ""
    created = [str(r.obj["metadata"].get("creationTimestamp") or "") for r in case.revisions]
    return case.revisions[-1].name if created[-1] < max(created[:-1]) else ""
