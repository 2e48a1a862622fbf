"""Decides what a DELETE does to an object: grace period, finalizers, propagation, preconditions.

(Kubernetes: the generic registry store and rest.BeforeDelete.)
"""

from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import SECOND, Instant
from quorate.kube.errors import conflict
from quorate.kube.objects import finalizers_of
from quorate.kube.times import parse_time, time_text
from quorate.simulator.apiserver.http import SUCCESS
from quorate.simulator.apiserver.listing import reject_options
from quorate.simulator.apiserver.options import propagation_errors
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.strategies.strategy import Strategy

ORPHAN, FOREGROUND = "orphan", "foregroundDeletion"


@dataclass(frozen=True, slots=True)
class Deletion:
    """The effect of a DELETE.

    updated   the object to commit first, with its deletionTimestamp or finalizers; None if it stays the same
    removed   whether the object is removed from the store now
    """

    updated: Obj | None
    removed: bool


def check_preconditions(resource: APIResource, obj: Obj, options: Options) -> None:
    """Raise StatusError (409) if the uid or resourceVersion in the preconditions differs from the object's."""
    meta = obj["metadata"]
    if options.uid is not None and options.uid != meta["uid"]:
        detail = (
            f"the UID in the precondition ({options.uid}) does not match the UID in record ({meta['uid']}). "
            "The object might have been deleted and then recreated"
        )
    elif options.resource_version is not None and options.resource_version != meta["resourceVersion"]:
        detail = (
            f"the ResourceVersion in the precondition ({options.resource_version}) does not match the ResourceVersion "
            f"in record ({meta['resourceVersion']}). The object might have been modified"
        )
    else:
        return

    raise conflict(resource.kind, resource.group, meta["name"], detail)


def check_options(options: Options) -> None:
    """Raise StatusError (422) for an unknown propagation policy, or if orphanDependents is set, too."""
    reject_options("DeleteOptions", propagation_errors(options.propagation, options.orphan_dependents))


def deletion_finalizers(strategy: Strategy, obj: Obj, options: Options) -> list[str]:
    """Return the finalizers with those of the propagation policy (deletionFinalizersForGarbageCollection)."""
    current = list(finalizers_of(obj))
    if strategy.garbage_collection == "Unsupported":
        return current
    kept = [f for f in current if f not in (ORPHAN, FOREGROUND)]
    if options.orphan_dependents is not None:
        requested = [ORPHAN] if options.orphan_dependents else []
    elif options.propagation is not None:
        requested = {"Orphan": [ORPHAN], "Foreground": [FOREGROUND], "Background": []}[options.propagation]
    elif any(f in current for f in (ORPHAN, FOREGROUND)):
        return current
    else:
        requested = [ORPHAN] if strategy.garbage_collection == "OrphanDependents" else []
    return kept + requested


def delete(strategy: Strategy, obj: Obj, options: Options, now: Instant) -> Deletion:
    """Decide the effect of a DELETE. Pods get a grace period, and objects with finalizers stay until those are removed."""
    meta = obj["metadata"]
    terminating = strategy.mark_terminating(obj, now) if not meta.get("deletionTimestamp") else None
    if terminating is not None:
        return Deletion(terminating, removed=False)
    finalizers = deletion_finalizers(strategy, obj, options)
    new_meta = {**meta}
    if finalizers:
        new_meta["finalizers"] = finalizers
    else:
        new_meta.pop("finalizers", None)
    is_changed = finalizers != (meta.get("finalizers") or [])
    grace: int | None = None
    if not meta.get("deletionTimestamp"):
        grace = strategy.grace_seconds(obj, options)
        if grace is not None:
            _set_deletion_timestamp(new_meta, grace, now)
            is_changed = True
    elif meta.get("deletionGracePeriodSeconds"):
        # The grace period of a terminating pod can only be shortened.
        grace = int(meta["deletionGracePeriodSeconds"])
        if options.grace_seconds is not None and options.grace_seconds < grace:
            requested_at = parse_time(meta["deletionTimestamp"]) - grace * SECOND
            grace = max(0, options.grace_seconds)
            new_meta["deletionTimestamp"] = time_text(requested_at + grace * SECOND)
            new_meta["deletionGracePeriodSeconds"] = grace
            is_changed = True
    if finalizers and not new_meta.get("deletionTimestamp"):
        _set_deletion_timestamp(new_meta, 0, now)
        is_changed = True
    new = {**obj, "metadata": new_meta}
    removed = not grace and strategy.is_finalized(new)
    return Deletion(new if is_changed and (not removed or grace is not None) else None, removed)


def _set_deletion_timestamp(meta: Obj, grace: int, now: Instant) -> None:
    meta["deletionTimestamp"] = time_text(now + grace * SECOND)
    meta["deletionGracePeriodSeconds"] = grace
    if meta.get("generation"):
        meta["generation"] += 1


def deleted_status(resource: APIResource, obj: Obj) -> Obj:
    """Return the Status for a DELETE that removed the object."""
    meta = obj["metadata"]
    details = {"name": meta["name"], "group": resource.group, "kind": resource.plural, "uid": meta["uid"]}
    return {**SUCCESS, "details": {k: v for k, v in details.items() if v}}
