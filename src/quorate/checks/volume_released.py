"""volume-released"""

from collections.abc import Iterator

from quorate.audit.resources import VOLUMES
from quorate.audit.scope import Scope
from quorate.change.claims import DELETE_AFTER, Inventory, marked_until, released_volumes
from quorate.checks._storage import size_text
from quorate.checks.check import check
from quorate.diagnose.case import plural, verb
from quorate.kube import Obj, quantity
from quorate.kube.ages import human_duration
from quorate.kube.claims import capacity, storage_class_name
from quorate.kube.clock import DAY, Instant
from quorate.kube.pod import is_terminating
from quorate.model.command import quorate
from quorate.model.events import instant
from quorate.model.finding import Finding, Observed
from quorate.model.fix import Fix, ObjectRef

KEPT_FOR = 30 * DAY
"""As long as quorate claims mark keeps a claim."""


@check(
    "volume-released",
    "Retained volumes have no claim",
    severity="note",
    sources=("b4",),
    reads="PersistentVolumes in the phase Released, and since when",
    proof="the objects",
    fix="quorate claims lists them with their cost; their owner decides",
    silent=f"released for less than 30 days, or before the date in the volume's annotation {DELETE_AFTER}",
    needs=(VOLUMES,),
    live=True,
)
def volume_released(scope: Scope) -> Iterator[Finding]:
    """A retained volume has outlived its claim. No claim can get it by itself, and it costs money until a person
    decides.
    """
    if scope.namespace:
        return  # The namespace of a volume's claim may be gone.
    inventory = Inventory({VOLUMES: list(scope.list(VOLUMES))}, (), scope.now)
    by_class: dict[str, list[Obj]] = {}
    for volume in (v for n in scope.evidence.namespaces or ("",) for v in released_volumes(inventory, n)):
        is_retained = volume["spec"].get("persistentVolumeReclaimPolicy") == "Retain" and not is_terminating(volume)
        if is_retained and _kept_until(volume) <= scope.now:
            by_class.setdefault(storage_class_name(volume), []).append(volume)
    for name, volumes in by_class.items():
        yield _finding(scope, name, sorted(volumes, key=lambda v: _released_at(v) or 0))


def _released_at(volume: Obj) -> Instant | None:
    """Kubernetes records it from 1.29 on."""
    return instant(volume["status"].get("lastPhaseTransitionTime"))


def _kept_until(volume: Obj) -> Instant:
    since = _released_at(volume) or instant(volume["metadata"].get("creationTimestamp")) or 0
    return marked_until(volume) or since + KEPT_FOR


def _finding(scope: Scope, storage_class: str, volumes: list[Obj]) -> Finding:
    count, size = len(volumes), size_text(sum(quantity.value(capacity(v)) for v in volumes))
    namespaces = scope.evidence.namespaces or ()
    return Finding(
        subject=ObjectRef.of(volumes[0]),
        field="status.phase",
        message=f"{plural(count, 'retained volume')}{f' of class {storage_class}' if storage_class else ''} with {size} {verb(count, 'has')} no claim",
        evidence=tuple(f"{v['metadata']['name']}: {capacity(v)}, {_history(scope, v)}" for v in volumes[:10]),
        proof=Observed(f"{'it' if count == 1 else 'the oldest'} {_history(scope, volumes[0])}"),
        fix=Fix(
            "ask the owner of the former claim whether the data is still needed",
            (quorate("claims", n=namespaces[0]) if len(namespaces) == 1 else quorate("claims", A=True),),
            risk="such a volume may be the last copy of its data. Deleting the PersistentVolume leaves the disk, and its cost",
        ),
    )


def _history(scope: Scope, volume: Obj) -> str:
    claim, since = volume["spec"].get("claimRef") or {}, _released_at(volume)
    ago = "" if since is None else f" {human_duration(scope.now - since)} ago"
    return f"was released by {claim.get('namespace')}/{claim.get('name')}{ago}"
