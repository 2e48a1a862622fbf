"""All members of a StatefulSet mount the same ReadWriteOnce claim. Only one node can attach it, so members on other nodes never start."""

from collections.abc import Iterator
from functools import partial

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.changes import Change
from quorate.audit.checks._one_node_claims import (
    access_mode,
    is_pinned,
    one_node_claims,
    play_first_start,
    unread_claims,
    with_claim_templates,
)
from quorate.audit.finding import Finding, Fix, Undecided
from quorate.audit.resources import SETS
from quorate.audit.scope import Scope
from quorate.contract.plan import Obj

ID = "shared-claim"
TITLE = "All members share one ReadWriteOnce claim"
SEVERITY = "error"
SOURCES = ("a6",)
EVIDENCE = "the volumes of the pod template, and the access modes of their claims"
PROOF = "the first start: the second member never attaches the volume"
FIX = "a claim template, so that each member has a volume of its own; the owner moves the data"
SILENT = (
    "one member; ReadWriteMany; all members are pinned to one node; volumes that are not attached, such as NFS; a claim that is not "
    "in the manifests"
)
NEEDS = (SETS,)


def detect(scope: Scope) -> Iterator[Finding | Undecided]:
    for workload in (w for w in scope.stateful_sets if w.replicas > 1):
        yield from unread_claims(ID, workload)
        claims = one_node_claims(workload)
        if not claims or all(is_pinned(workload, c) for c in claims.values()):
            continue
        volume, claim = next(iter(claims.items()))
        name, change = claim["metadata"]["name"], Change(workload.obj, with_claim_templates(workload.obj, claims))
        yield Finding(
            ID, workload.ref, f"spec.template.spec.volumes[{volume}]",
            f"its {workload.replicas} members share claim {name}, which is {access_mode(claim)}",
            (f"volume {volume} names the claim {name}; it is no claim template", "nothing keeps the members on one node"),
            partial(play_first_start, change), _fix(workload, claim, change), workload.ref,
        )  # fmt: skip


def _fix(workload: AuditedWorkload, claim: Obj, change: Change) -> Fix:
    """The change is shown only where no data is known. It is never written: manifests do not tell whether members run."""
    name, title = claim["metadata"]["name"], "give each member a volume of its own, by volumeClaimTemplates"
    caveat = f"the members then begin with empty volumes: keep claim {name} until its data is copied"
    if workload.obj["spec"].get("volumeClaimTemplates"):
        return Fix(f"use a ReadWriteMany claim for files that all share, or {title}", caveat=caveat)
    has_data = workload.scope.is_live or not claim["spec"].keys().isdisjoint(
        ("volumeName", "dataSource", "dataSourceRef", "selector")
    )
    return Fix(
        title, () if has_data else (change,), caveat=caveat, immutable="spec.volumeClaimTemplates", written="never"
    )
