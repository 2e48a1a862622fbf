"""Annotations of a Deployment's ReplicaSets: revision, revision history, replicas, and the Deployment's own.

(Kubernetes: pkg/controller/deployment/util/deployment_util.go.)
"""

from collections.abc import Sequence
from functools import lru_cache

from quorate.kube import Obj

REVISION = "deployment.kubernetes.io/revision"
HISTORY = "deployment.kubernetes.io/revision-history"
DESIRED = "deployment.kubernetes.io/desired-replicas"
MAX_REPLICAS = "deployment.kubernetes.io/max-replicas"
_NOT_COPIED = frozenset(
    {
        "kubectl.kubernetes.io/last-applied-configuration",
        REVISION,
        HISTORY,
        DESIRED,
        MAX_REPLICAS,
        "deprecated.deployment.rollback.to",
    }
)
_MAX_HISTORY_LENGTH = 2000
"""In characters."""

Annotations = dict[str, str]


def annotations_of(obj: Obj) -> Annotations:
    return obj["metadata"].get("annotations") or {}


@lru_cache(maxsize=1024)
def _number(text: str | None) -> int | None:
    """Parse a number as Go's ParseInt does; None if it is invalid."""
    try:
        return int(text) if text and text.isascii() and "_" not in text and text == text.strip() else None
    except ValueError:
        return None


def revision_of(replica_set: Obj) -> int | None:
    return _number(annotations_of(replica_set).get(REVISION))


def desired_replicas_of(replica_set: Obj) -> int | None:
    """Return the Deployment's replicas when this ReplicaSet was last scaled."""
    return _number(annotations_of(replica_set).get(DESIRED))


def max_replicas_of(replica_set: Obj) -> int | None:
    """Return the Deployment's replicas plus maxSurge when this ReplicaSet was last scaled."""
    return _number(annotations_of(replica_set).get(MAX_REPLICAS))


def max_revision(replica_sets: Sequence[Obj]) -> int:
    """Return the highest revision of these ReplicaSets; 0 for none."""
    return max([revision_of(replica_set) or 0 for replica_set in replica_sets]) if replica_sets else 0


def replicas_annotations(desired: int, max_replicas: int) -> Annotations:
    return {DESIRED: str(desired), MAX_REPLICAS: str(max_replicas)}


def new_replica_set_annotations(deployment: Obj, existing: Annotations, revision: int) -> Annotations:
    """Return the new ReplicaSet's annotations: its own, the Deployment's, and `revision` if it is higher than before.

    After a rollback to an existing ReplicaSet its old revision is appended to its revision history.
    """
    out = {**existing, **{k: v for k, v in annotations_of(deployment).items() if k not in _NOT_COPIED}}
    text = existing.get(REVISION)
    old_revision = _number(text) if text else 0
    if old_revision is None or old_revision >= revision:
        return out
    out[REVISION] = str(revision)
    if text is not None:
        history = _append_revision(existing.get(HISTORY, ""), text)
        if history is not None:
            out[HISTORY] = history
    return out


def _append_revision(history: str, revision: str) -> str | None:
    """Append a revision and drop the oldest ones if the history gets too long; None if the revision alone is too long."""
    kept = history.split(",")
    if not kept[0]:
        return revision
    length = len(history) + len(revision) + 1
    while length > _MAX_HISTORY_LENGTH and kept:
        length -= len(kept.pop(0)) + 1
    return ",".join([*kept, revision]) if length <= _MAX_HISTORY_LENGTH else None
