"""ControllerRevisions: the template history of StatefulSets and DaemonSets (Kubernetes: pkg/controller/history).

A revision's data is the patch that restores the template.
"""

from collections.abc import Iterable, Sequence
from functools import lru_cache

import orjson

from quorate.kube import Obj
from quorate.kube.caches import IdentityCache, trimmed
from quorate.kube.objects import (
    annotations_of,
    controller_reference,
    created_at,
    labels_of,
    name_of,
    namespace_of,
    non_empty,
)
from quorate.kube.stateful_sets import REVISIONS
from quorate.simulator.runtime.controller import IGNORE_NOT_FOUND, Delete, Ref


def template_patch(template: Obj) -> Obj:
    """Return the patch that replaces the owner's template by this one."""
    return {"spec": {"template": {**template, "$patch": "replace"}}}


def template_of(revision: Obj, default: Obj) -> Obj:
    """Return the template of a revision; `default` if its data has none."""
    spec = (revision.get("data") or {}).get("spec")
    template = spec.get("template") if isinstance(spec, dict) else None
    if not isinstance(template, dict) or not isinstance(template.get("spec"), dict):
        return default
    return {k: v for k, v in template.items() if k != "$patch"}


def sort_revisions(revisions: Iterable[Obj]) -> list[Obj]:
    """Sort revisions by number, then by age, then by name; oldest first."""
    return sorted(revisions, key=lambda revision: (revision["revision"], created_at(revision), name_of(revision)))


def new_revision(owner: Obj, number: int, name: str, hash_label: str, revision_hash: str) -> Obj:
    """Return a new revision with the template's labels and all annotations of the owner."""
    template = owner["spec"]["template"]
    metadata = non_empty(
        name=name,
        namespace=namespace_of(owner),
        labels={**labels_of(template), hash_label: revision_hash},
        annotations=annotations_of(owner),
        ownerReferences=[controller_reference(owner)],
    )
    return {
        "apiVersion": "apps/v1",
        "kind": "ControllerRevision",
        "metadata": metadata,
        "data": template_patch(template),
        "revision": number,
    }


def delete_revisions(revisions: Iterable[Obj]) -> list[Delete]:
    return [Delete(Ref.of(REVISIONS, revision), events=IGNORE_NOT_FOUND) for revision in revisions]


def oldest(idle: Sequence[Obj], limit: int) -> Sequence[Obj]:
    """Return those of the `idle` revisions, sorted oldest first, that exceed the limit."""
    return idle[: max(0, len(idle) - limit)]


# 32-bit FNV hashes in names and labels, without vowels, so that they form no words (Kubernetes: apimachinery/pkg/util/rand).

_SAFE = "bcdfghjklmnpqrstvwxz2456789"
_START, _PRIME = 2166136261, 16777619
_HASHES: IdentityCache[tuple[int | None, str]] = IdentityCache(512)


def fnv1(raw: bytes) -> int:
    """Return the FNV-1 hash, used in names of ControllerRevisions."""
    hash_value = _START
    for byte in raw:
        hash_value = (hash_value * _PRIME & 0xFFFFFFFF) ^ byte
    return hash_value


def fnv1a(raw: bytes) -> int:
    """Return the FNV-1a hash, used for pod-template-hash."""
    hash_value = _START
    for byte in raw:
        hash_value = (hash_value ^ byte) * _PRIME & 0xFFFFFFFF
    return hash_value


def safe_encode(number: int) -> str:
    """Encode the decimal digits in safe characters, e.g. "776999688b" (SafeEncodeString)."""
    return "".join(_SAFE[ord(digit) % len(_SAFE)] for digit in str(number))


def template_hash(template: Obj, collisions: int | None) -> str:
    """Return the pod-template-hash. It differs from Kubernetes', which hashes Go's dump of the struct."""
    known = _HASHES.get(template)
    if known is None or known[0] != collisions:
        raw = trimmed(orjson.dumps(template, option=orjson.OPT_SORT_KEYS))
        raw += b"" if collisions is None else str(collisions).encode()
        known = _HASHES.put(template, (collisions, _template_hash(raw)))
    return known[1]


@lru_cache(maxsize=4096)
def _template_hash(raw: bytes) -> str:
    return safe_encode(fnv1a(raw))
