"""Changes by a user who has a role in one namespace only: what is refused, and what cannot be checked."""

from collections.abc import Iterator, Mapping

from quorate.engine.plan import Rehearsal
from quorate.engine.steps import RefusedError
from quorate.engine.view import SetView, claim_ref
from quorate.errors import QuorateError
from quorate.kube.claims import STORAGE_CLASSES, VOLUMES, requested_storage
from quorate.kube.objects import name_of, status_of
from quorate.kube.quantity import compare
from quorate.model.command import kubectl
from quorate.model.evidence import Evidence
from quorate.model.fix import Patch
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter

UNCHECKED = {
    "nodes": "whether a new pod fits on a node, and whether a node is being drained",
    STORAGE_CLASSES: "whether new volumes can be provisioned",
    VOLUMES: "which nodes can reach the volumes",
}
"""What a plan does not know without each list."""


class NotPermittedError(RefusedError, QuorateError):
    """A change needs a right in the whole cluster. It is a refusal, or an error where no report has begun."""


def notes_on_unread(evidence: Evidence) -> Iterator[str]:
    """Yield a note for each list that the simulation of a change had to do without."""
    for unread in evidence.unread:
        reason = f"cannot list {unread.resource.partition('.')[0]} ({unread.message})"
        if unread.resource in UNCHECKED:
            yield f"{reason}, so it was not checked {UNCHECKED[unread.resource]}"
        else:
            yield f"{reason}, so the simulation ignores them"


def require(writer: ClusterWriter, change: str, resource: str, *verbs: str) -> None:
    """Raise NotPermittedError if the user lacks a verb on a cluster-scoped resource. `change` is its subject, e.g. "a drain"."""
    for verb in verbs:
        if writer.is_denied(verb, resource):
            raise NotPermittedError(
                f"{change} needs the permission to {verb} {resource}, which no role in a namespace gives: ask a "
                f"cluster administrator for it, or to make the change ({kubectl('auth', 'can-i', verb, resource, A=True)})"
            )


def require_volumes(writer: ClusterWriter, change: str, *, dry_run: bool) -> None:
    """Raise RefusedError unless the user may keep a PersistentVolume from being deleted. A dry run only reads it."""
    require(writer, change, VOLUMES, *(("get",) if dry_run else ("patch", "get")))


def changes_volumes(rehearsal: Rehearsal) -> bool:
    """Whether a step of the plan writes to a PersistentVolume."""
    return any(event.step and event.step.ref.kind == "PersistentVolume" for event in rehearsal.events)


def check_expansion(writer: ClusterWriter, view: SetView, sizes: Mapping[str, str]) -> None:
    """Raise RefusedError if a PVC cannot grow to the size for its template. Raises RequestError.

    The simulation finds that in the StorageClass. For a user who may not list it, a server-side dry run does.
    """
    if not sizes or not writer.is_denied("list", STORAGE_CLASSES):
        return
    for template, size in sizes.items():
        for claim in filter(None, (view.claim(template, ordinal) for ordinal in view.members)):
            if status_of(claim).get("phase") != "Bound" or compare(requested_storage(claim), size) >= 0:
                continue
            patch = Patch(claim_ref(claim), type="merge", body={"spec": {"resources": {"requests": {"storage": size}}}})
            try:
                writer.send(patch, "", "", dry_run=True)
            except RequestError as error:
                if error.code not in (400, 403, 422):
                    raise
                raise RefusedError(f"PVC {name_of(claim)} cannot be expanded to {size}: {error}") from None
