"""A client rewrites the spec again and again, so no rollout finishes."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.clock import MINUTE
from quorate.kube.times import human_duration
from quorate.model.command import get
from quorate.model.events import instant
from quorate.model.external_owners import is_person
from quorate.model.fix import Fix
from quorate.model.managed_fields import SYSTEM_MANAGERS, ManagedFieldsEntry

ID = "spec-rewritten"
TITLE = "Its spec is rewritten again and again"
NEEDS = ("controllerrevisions.apps", "replicasets.apps")
EXPLAINS = ("not-ready", "progress-deadline", "rollout-in-progress", "owner-fights")

MANY, RATE_WINDOW = 4, 10 * MINUTE


def detect(case: Case) -> Hypothesis | None:
    if case.kind not in ("StatefulSet", "Deployment", "DaemonSet"):
        return None
    writers = [w for w in case.spec_writes if w.manager not in SYSTEM_MANAGERS and w.subresource != "scale"]
    if _is_tuned(case, writers):
        return None
    assessment = Assessment()
    created = instant(case.obj["metadata"].get("creationTimestamp"))
    recent = [
        r for r in case.revisions if (instant(r.obj["metadata"].get("creationTimestamp")) or 0) > case.now - RATE_WINDOW
    ]
    is_new = created is not None and case.now - created < RATE_WINDOW
    count = len(recent) - (1 if is_new else 0)
    if count >= MANY:
        assessment.supports(
            0.5 + min(0.4, 0.05 * count),
            f"{count} new revisions within {human_duration(RATE_WINDOW)}",
            f"revisions of {case.label}",
        )
    age = None if created is None else max(case.now - created, MINUTE)
    changed = case.spec_changed_at
    is_recent = changed is None or case.now - changed < 2 * MINUTE
    written_text = "" if changed is None else f", last written {human_duration(case.now - changed)} ago"
    if age is not None and case.generation >= 10 and case.generation * MINUTE / age >= 0.5 and is_recent:
        assessment.supports(
            0.7,
            f"generation {case.generation} after {human_duration(age)}{written_text}",
            f"{case.label} metadata.generation",
            changed,
        )
    elif assessment.supporting and case.generation >= 10 and is_recent:
        assessment.supports(
            0.4, f"generation {case.generation}{written_text}", f"{case.label} metadata.generation", changed
        )
    if not assessment.supporting:
        return None
    if not is_recent and changed is not None:
        assessment.contradicts(0.5, f"it was last written {human_duration(case.now - changed)} ago: it has stopped")
    client = writers[0].manager if writers else ""
    if client:
        assessment.supports(
            0.3, f"{client} wrote it last ({writers[0].what})", f"{case.label} metadata.managedFields", writers[0].at
        )
        other_clients = [w.manager for w in writers[1:] if w.manager != client]
        if other_clients:
            assessment.supports(
                0.2,
                f"other clients that own fields of its spec: {', '.join(dict.fromkeys(other_clients))}",
                f"{case.label} metadata.managedFields",
            )
    else:
        assessment.missing("there are no managedFields, so the client is not known")
    sentence = (
        f"{client or 'a client'} rewrites the spec of {case.label} again and again: generation "
        f"{case.generation}, {count} new revisions recently"
    )
    advice = Fix(
        f"Stop {client or 'the writer'}, or the client that it competes with: only one client should own a field",
        (get(case.resource, n=case.namespace, o="yaml", show_managed_fields=True),),
    )
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)


def _is_tuned(case: Case, writers: list[ManagedFieldsEntry]) -> bool:
    """Whether people change it step by step: no program has written it lately, and earlier templates do not come back."""
    recent = [w for w in writers if w.at is not None and case.now - w.at < RATE_WINDOW]
    if not recent:  # without managedFields only a rollout that does not finish tells that the changes do harm
        return not case.outdated and case.ready >= case.desired
    return all(map(is_person, recent)) and _returns(case) < MANY


def _returns(case: Case) -> int:
    """Return how often an earlier template came back: its revision gets a new number, and the old one is missing."""
    numbers = [r.number for r in case.revisions]
    limit = case.spec.get("revisionHistoryLimit")
    is_complete = len(numbers) <= (10 if limit is None else limit)  # else the oldest revisions have been deleted
    return max(numbers) - len(numbers) - (0 if is_complete else min(numbers) - 1) if numbers else 0
