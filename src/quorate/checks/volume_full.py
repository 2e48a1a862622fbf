"""volume-full"""

from collections.abc import Iterator
from math import ceil

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.complete_dump import DUMP_STATS, NOT_IN_DUMP
from quorate.audit.resources import CLAIMS, PODS, SETS
from quorate.audit.scope import Scope
from quorate.checks._storage import ClaimSource, claim_sources, claims_of_members, class_of, names_in, resize, size_text
from quorate.checks.check import check
from quorate.kube import Obj, quantity
from quorate.kube.ages import human_duration
from quorate.kube.claims import requested_storage, volume_mode
from quorate.kube.clock import DAY
from quorate.kube.pod import claim_names, phase
from quorate.model.command import describe, get
from quorate.model.finding import Finding, Observed, undecided
from quorate.model.fix import Fix, ObjectRef, Patch
from quorate.model.measurements import VolumeStats
from quorate.model.wording import join_words

FULL, CRITICAL, DAYS_AHEAD = 0.85, 0.97, 4
"""As in KubePersistentVolumeFillingUp of the kubernetes-mixin."""


@check(
    "volume-full",
    "A volume has little room left",
    severity="warning",
    sources=("a21",),
    reads="the bytes and inodes of the volumes, from the kubelets' /stats/summary or from Prometheus",
    proof="what the kubelet reports; with Prometheus also the growth over the last day",
    fix="quorate resize",
    silent="less than 85% used, unless it is half full and its growth fills it within 4 days; block devices. If it has not grown for a day "
    "and has 3% left, it is a note. Where nothing is reported: could not tell",
    needs=(SETS, PODS, CLAIMS),
    live=True,
)
def volume_full(scope: Scope) -> Iterator[Finding]:
    """A volume has little room left, or will be full within days. Most databases stop accepting writes then, and some
    do not start again.
    """
    unknown: dict[str, str] = {}
    for workload in scope.workloads:
        nodes = {c: p["spec"].get("nodeName") for p in workload.pods if phase(p) == "Running" for c in claim_names(p)}
        full = []
        for claim in claims_of_members(workload):
            name = claim["metadata"]["name"]
            stats = scope.evidence.volume_stats.get((scope.namespace, name))
            if stats is not None and _is_full(stats):
                full.append((claim, stats))
            elif stats is None and name in nodes and volume_mode(claim) == "Filesystem":
                unknown[name] = nodes[name]
        if full:
            yield _finding(workload, sorted(full, key=lambda f: -max(f[1].share, f[1].inode_share)))
    if unknown:
        yield _undecided(scope, unknown)


def _is_full(stats: VolumeStats) -> bool:
    is_filling = stats.share >= 0.5 and (stats.growth or 0) * DAYS_AHEAD > stats.available
    return is_filling or max(stats.share, stats.inode_share) >= FULL


def _undecided(scope: Scope, nodes: dict[str, str]) -> Finding:
    node = next(iter(nodes.values()))
    why = scope.evidence.unread_stats.get(node) or "their driver reports nothing"
    advice = Fix("", (get().followed_by("--raw", f"/api/v1/nodes/{node}/proxy/stats/summary"),))
    if scope.evidence.kind == "dump" and not scope.evidence.volume_stats:
        why, advice = NOT_IN_DUMP, DUMP_STATS
    return undecided(scope.namespace, f"the usage of volumes is unknown: {why}", advice)


def _finding(workload: AuditedWorkload, full: list[tuple[Obj, VolumeStats]]) -> Finding:
    claim, stats = full[0]
    source = next(s for s in claim_sources(workload) if claim in s.claims)
    share = f"{int(stats.share * 100)}% full"
    if stats.inode_share > stats.share:
        share = f"at {int(stats.inode_share * 100)}% of its inodes"
    is_steady = all(
        s.growth is not None and s.growth <= 0 and s.share < CRITICAL and s.inode_share < FULL for _, s in full
    )
    return Finding(
        subject=workload.ref,
        field=source.field("resources.requests.storage") if source.is_template else "spec.template.spec.volumes",
        message=f"{claim['metadata']['name']} is {share}{f' ({len(full) - 1} more nearly full)' if len(full) > 1 else ''}",
        evidence=tuple(
            f"{c['metadata']['name']}: {size_text(s.used)} of {size_text(s.capacity)} used" for c, s in full[:10]
        ),
        proof=Observed(_outlook(stats)),
        fix=_fix(workload, source, claim, stats),
        workload=workload.ref,
        severity="note" if is_steady else "warning",
    )


def _outlook(stats: VolumeStats) -> str:
    left = f"{size_text(stats.available)} left"
    if stats.growth is None:
        return left
    if stats.growth <= 0:
        return f"{left}, and no less than a day ago"
    until = human_duration(int(stats.available / stats.growth * DAY))
    return f"{left}; at {size_text(stats.growth)} a day it is full in {until}"


def _fix(workload: AuditedWorkload, source: ClaimSource, claim: Obj, stats: VolumeStats) -> Fix:
    """Propose half as much again, or room for a month of growth."""
    largest = max(quantity.value(requested_storage(c)) for c in (source.obj, *source.claims))
    size = quantity.value(((claim.get("status") or {}).get("capacity") or {}).get("storage") or largest)
    storage_class, name = class_of(workload.scope, claim), claim["metadata"]["name"]
    if stats.capacity > 1.5 * size:
        return Fix(
            f"free space on the disk or share that holds {name}",
            risk="it is larger than the claim: a larger claim gains nothing",
        )
    if quantity.value(requested_storage(claim)) > size:
        return Fix(f"see why {name} has not grown yet", (describe("pvc", name, n=workload.ref.namespace),))
    wanted = f"{ceil(max(1.5 * size, largest, min(stats.used + 30 * (stats.growth or 0), 4 * size)) / 2**30)}Gi"
    title, caveat = f"enlarge {join_words(names_in(source.claims))} to {wanted}", "a volume never shrinks again"
    if storage_class is not None and not storage_class.get("allowVolumeExpansion"):
        return Fix(
            title, risk=f"class {storage_class['metadata']['name']} has to allow that first; else the data has to move"
        )
    if workload.operator:
        return Fix(title, risk=f"an operator writes this workload: change the size in {workload.operator}")
    if source.is_template:
        caveat += ". If a member is down already, add --claims-only"
        return Fix(title, (resize(workload.ref, [(source.name, wanted)]),), risk=caveat)
    larger = Patch(ObjectRef.of(claim), {"spec": {"resources": {"requests": {"storage": wanted}}}}, "strategic")
    return Fix(title, (larger,), risk=caveat)
