"""claim-unused"""

from collections.abc import Iterator

from quorate.audit.resources import AUTOSCALERS, CLAIMS, PODS, SETS, VOLUMES
from quorate.audit.scope import Scope
from quorate.change.claims import DELETED, EVENTS, VELERO, WORKLOADS, Claim, Inventory, claims_of
from quorate.checks._storage import names_in, size_text
from quorate.checks.check import check
from quorate.diagnose.case import plural, verb
from quorate.kube import quantity
from quorate.kube.ages import human_duration
from quorate.kube.clock import DAY
from quorate.kube.pod import is_terminating
from quorate.model.command import quorate
from quorate.model.finding import Finding, Observed
from quorate.model.fix import Fix, Manual, ObjectRef
from quorate.model.wording import join_words
from quorate.simulator.nodes.csi.snapshotter.names import SNAPSHOTS

MIN_AGE = DAY
REASONS = {
    "scaled down": "{owner} was scaled down",
    DELETED: "{owner} was deleted",
    "template gone": "{owner} has no such template any more",
}


@check(
    "claim-unused",
    "Claims are paid for and not used",
    severity="note",
    sources=("b4",),
    reads="claims of a template with an ordinal beyond replicas, claims of a set that is gone, the condition Unused",
    proof="the objects",
    fix="quorate claims: mark them, and delete them later with a backup",
    silent="a set at 0 replicas; autoscaled sets; claims that a CronJob names; unused for less than a day; marked to be kept; "
    "other claims without the condition Unused, as its absence is no evidence",
    needs=(SETS, PODS, CLAIMS),
    live=True,
)
def claim_unused(scope: Scope) -> Iterator[Finding]:
    """A claim is left over from a member that was scaled away, or from a set that was deleted. Its volume costs money."""
    if not scope.namespace or not scope.list(CLAIMS):
        return
    resources = (CLAIMS, PODS, *WORKLOADS, VOLUMES, SNAPSHOTS, *VELERO, EVENTS)
    targets = ((a.get("spec") or {}).get("scaleTargetRef") or {} for a in scope.list(AUTOSCALERS))
    autoscaled = {f"{t.get('kind')}/{t.get('name')}" for t in targets}
    by_owner: dict[str, list[Claim]] = {}
    for claim in claims_of(Inventory({r: list(scope.list(r)) for r in resources}, (), scope.now)):
        if _is_left_over(scope, claim) and claim.owner not in autoscaled:
            by_owner.setdefault(claim.owner, []).append(claim)
    for claims in by_owner.values():
        yield _finding(scope, sorted(claims, key=lambda c: c.obj["metadata"]["name"]))


def _is_left_over(scope: Scope, claim: Claim) -> bool:
    if claim.users or is_terminating(claim.obj) or not claim.obj["spec"].get("volumeName"):
        return False
    if (claim.delete_after or 0) > scope.now or (claim.since is not None and scope.now - claim.since < MIN_AGE):
        return False
    return claim.idle in REASONS or (claim.exact and not claim.owner)


def _finding(scope: Scope, claims: list[Claim]) -> Finding:
    names, (kind, _, name) = names_in(c.obj for c in claims), claims[0].owner.partition("/")
    workload = scope.workload(ObjectRef(kind, scope.namespace, name))
    size = size_text(sum(quantity.value(c.size) for c in claims))
    reason = REASONS.get(claims[0].idle, "Kubernetes reports the condition Unused").format(owner=f"{kind} {name}")
    is_in_doubt = claims[0].idle == "scaled down" and not scope.was_read(AUTOSCALERS)
    doubt = ("the autoscalers were not read: one of them may add these members again",) if is_in_doubt else ()
    unmarked = names_in(c.obj for c in claims if c.delete_after is None)
    mark = Manual(quorate("claims", "mark", *unmarked, n=scope.namespace).followed_by("--after", "30d"))
    return Finding(
        subject=workload.ref if workload is not None else ObjectRef.of(claims[0].obj),
        field="spec.replicas" if workload is not None else "spec",
        message=f"{plural(len(claims), 'claim')} with {size} {verb(len(claims), 'is')} not used: {join_words(names)}",
        evidence=(*(_state(scope, c) for c in claims[:10]), *doubt),
        proof=Observed(reason),
        fix=Fix(
            "if the data is not needed, mark the claims; after that time quorate claims delete backs them up and deletes them",
            (quorate("claims", *names, n=scope.namespace), *([mark] if unmarked else [])),
            risk="a member that is added again gets its old data back only while its claim exists"
            if claims[0].member
            else "",
        ),
        workload=workload.ref if workload is not None else None,
    )


def _state(scope: Scope, claim: Claim) -> str:
    since = (
        ""
        if claim.since is None
        else f" for {'' if claim.exact else 'at least '}{human_duration(scope.now - claim.since)}"
    )
    return f"{claim.obj['metadata']['name']}: {claim.size}, unused{since}"
