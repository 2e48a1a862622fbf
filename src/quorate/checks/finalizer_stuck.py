"""finalizer-stuck"""

from collections.abc import Iterator

from quorate.audit.resources import CLAIMS, PODS, SETS, VOLUMES
from quorate.audit.scope import Scope
from quorate.checks.check import check
from quorate.diagnose.finalizers import BUILT_IN, advice_for, keeper_of
from quorate.kube import Obj
from quorate.kube.ages import human_duration
from quorate.kube.claims import CLAIM_PROTECTION
from quorate.kube.clock import HOUR, Duration
from quorate.model.events import instant
from quorate.model.finding import Finding, Observed
from quorate.model.fix import Fix, ObjectRef
from quorate.model.wording import join_words
from quorate.simulator.nodes.csi.snapshotter.names import SNAPSHOTS

MIN_AGE = HOUR
RISK = "do not remove the finalizer by hand: that skips the clean-up, and leaves behind what it guards, such as a disk"


@check(
    "finalizer-stuck",
    "A deletion waits for a controller",
    severity="warning",
    sources=("a23",),
    reads="StatefulSets, their pods, claims, volumes and VolumeSnapshots that are being deleted; the controllers of their finalizers",
    proof="the objects",
    fix="bring the controller back; never remove the finalizer",
    silent="a claim that a pod still uses; a volume that is still bound; deletions that began less than an hour ago",
    needs=(SETS, PODS, CLAIMS),
    live=True,
)
def finalizer_stuck(scope: Scope) -> Iterator[Finding]:
    """A deletion waits for a finalizer that its controller does not remove. A member whose pod or claim is kept so is
    not replaced.
    """
    by_finalizer: dict[str, list[Obj]] = {}
    for obj in _objects(scope):
        if _age(scope, obj) >= MIN_AGE and not _is_in_use(scope, obj):
            # The others of Kubernetes wait for dependents, or for another finalizer.
            finalizers = obj["metadata"].get("finalizers") or ()
            own = [f for f in finalizers if f not in BUILT_IN] or [f for f in finalizers if f == CLAIM_PROTECTION]
            if own:
                by_finalizer.setdefault(own[0], []).append(obj)
    for finalizer, objects in by_finalizer.items():
        yield _finding(scope, finalizer, sorted(objects, key=lambda o: -_age(scope, o)))


def _objects(scope: Scope) -> Iterator[Obj]:
    if scope.namespace:
        yield from (*scope.list(SETS), *scope.list(CLAIMS), *scope.list(SNAPSHOTS))
        yield from (pod for workload in scope.workloads for pod in workload.pods)
        return
    namespaces = scope.evidence.namespaces
    for volume in scope.list(VOLUMES):
        if namespaces is None or (volume["spec"].get("claimRef") or {}).get("namespace") in namespaces:
            yield volume


def _age(scope: Scope, obj: Obj) -> Duration:
    return scope.now - (instant(obj["metadata"].get("deletionTimestamp")) or scope.now)


def _is_in_use(scope: Scope, obj: Obj) -> bool:
    """A finished pod keeps its claim, too."""
    if obj["kind"] == "PersistentVolumeClaim":
        return bool(scope.evidence.objects.indexed(PODS, "claim", f"{scope.namespace}/{obj['metadata']['name']}"))
    return bool(obj["kind"] == "PersistentVolume" and (obj.get("status") or {}).get("phase") == "Bound")


def _finding(scope: Scope, finalizer: str, objects: list[Obj]) -> Finding:
    refs, keeper = [ObjectRef.of(o) for o in objects], keeper_of(scope.evidence, finalizer)
    state, title, commands = keeper.text, *advice_for(finalizer, keeper)
    if finalizer in BUILT_IN:
        state, title = (
            "no pod uses the claim",
            "see whether kube-controller-manager works: it has to remove this finalizer",
        )
    elif keeper.controller is None:
        title = (
            f"find the controller behind {finalizer}, and bring it back: it cleans up, and then lets the deletion end"
        )
    more = f", and that of {len(refs) - 1} more" if len(refs) > 1 else ""
    return Finding(
        subject=refs[0],
        field="metadata.finalizers",
        message=f"{finalizer} has held up its deletion for {human_duration(_age(scope, objects[0]))}{more}",
        evidence=(f"being deleted: {join_words(ref.argument for ref in refs)}",),
        proof=Observed(state),
        fix=Fix(title[0].lower() + title[1:], commands, risk=RISK),
    )
