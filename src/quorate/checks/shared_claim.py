"""shared-claim"""

from collections.abc import Iterator, Sequence
from functools import partial

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial, built_in_drill
from quorate.audit.trial_objects import trial_objects
from quorate.checks._one_node_claims import (
    access_mode,
    is_pinned,
    one_node_claims,
    other_users,
    play_first_start,
    unread_claims,
    with_claim_templates,
)
from quorate.checks.check import check
from quorate.drills.severity import verdict_texts
from quorate.kube import Obj
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Edit, Fix, ObjectRef, Patch, apply_actions, edit


@check(
    "shared-claim",
    "All members share one ReadWriteOnce claim",
    severity="error",
    sources=("a6",),
    reads="the volumes of the pod template, and the access modes of their claims",
    proof="the first start: the second member never attaches the volume; for several workloads the drill rolling-update",
    fix="a claim template, so that each member has a volume of its own; the owner moves the data. For several workloads a ReadWriteMany claim, or pod affinity",
    silent="one member; ReadWriteMany; all members are pinned to one node; workloads with a required pod affinity; volumes that are not attached, such as NFS; a claim that is not "
    "in the manifests",
)
def shared_claim(scope: Scope) -> Iterator[Finding]:
    """All members of a StatefulSet mount the same ReadWriteOnce claim. Only one node can attach it, so members on other
    nodes never start.

    The same holds for several workloads that mount one claim: an update may start the new pod of one on another node.
    """
    for workload in (w for w in scope.stateful_sets if w.replicas > 1):
        yield from unread_claims(workload)
        claims = one_node_claims(workload)
        if not claims or all(is_pinned(workload, c) for c in claims.values()):
            continue
        volume, claim = next(iter(claims.items()))
        name, change = (
            claim["metadata"]["name"],
            Patch.between(workload.obj, with_claim_templates(workload.obj, claims)),
        )
        yield Finding(
            subject=workload.ref,
            field=f"spec.template.spec.volumes[{volume}]",
            message=f"its {workload.replicas} members share claim {name}, which is {access_mode(claim)}",
            evidence=(
                f"volume {volume} names the claim {name}; it is no claim template",
                "nothing keeps the members on one node",
            ),
            simulation=partial(play_first_start, change),
            fix=_fix(workload, claim, change),
            workload=workload.ref,
        )
    yield from _of_several_workloads(scope)


def _of_several_workloads(scope: Scope) -> Iterator[Finding]:
    reported: set[AuditedWorkload] = set()
    for workload in (w for w in scope.workloads if w.replicas == 1 and w.application is not None and not w.operator):
        claims = {v: c for v, c in one_node_claims(workload).items() if other_users(workload, c)}
        if not claims or workload in reported:
            continue
        volume, claim = next(iter(claims.items()))
        others = other_users(workload, claim)
        reported.update(others)
        names = ", ".join(w.ref.argument for w in others)
        objects = tuple(o for w in others for o in trial_objects(w))
        shared = frozenset(map(ObjectRef.of, claims.values()))
        fix = Fix(
            "move the files to a ReadWriteMany claim, or keep all that mount it on one node by a required pod affinity",
            risk="the strategy Recreate does not help: the old pod is gone, and the new one still waits for the volume",
        )
        yield Finding(
            subject=workload.ref,
            field=f"spec.template.spec.volumes[{volume}]",
            message=f"it shares claim {claim['metadata']['name']}, which is {access_mode(claim)}, with {names}",
            evidence=("nothing keeps their pods on one node",),
            simulation=partial(_play_update, objects, shared),
            fix=fix,
            workload=workload.ref,
        )


def _play_update(others: Sequence[Obj], claims: frozenset[ObjectRef], trial: Trial) -> Simulated:
    """Update the workload while the others run; then with claims that several nodes can attach."""
    objects = list({ObjectRef.of(o): o for o in (*trial.objects, *others)}.values())
    drill = built_in_drill("rolling-update")
    before = trial.simulator.outcome(objects, trial.workload, drill)
    if before.verdict == "fail":
        for_many = [edit(o, {"spec": {"accessModes": ["ReadWriteMany"]}}) for o in objects if ObjectRef.of(o) in claims]
        after = trial.simulator.outcome(apply_actions(objects, for_many), trial.workload, drill)
        if after.verdict != "fail":
            text = "an update that starts its pod on another node never ends"
            return Simulated(text, drill.name, *verdict_texts(before, after), before.why)
    return refuted("the new pod got the volume", drill.name)


def _fix(workload: AuditedWorkload, claim: Obj, change: Edit) -> Fix:
    """The change is shown only where no data is known. It is never written: manifests do not tell whether members run."""
    name, title = claim["metadata"]["name"], "give each member a volume of its own, by volumeClaimTemplates"
    caveat = f"the members then begin with empty volumes: keep claim {name} until its data is copied"
    if workload.obj["spec"].get("volumeClaimTemplates"):
        return Fix(f"use a ReadWriteMany claim for files that all share, or {title}", risk=caveat)
    has_data = workload.scope.is_live or not claim["spec"].keys().isdisjoint(
        ("volumeName", "dataSource", "dataSourceRef", "selector")
    )
    return Fix(
        title, () if has_data else (change,), risk=caveat, immutable="spec.volumeClaimTemplates", written="never"
    )
