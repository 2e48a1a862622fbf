"""reclaim-deletes"""

from collections.abc import Iterator
from functools import partial

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.backups.status import newest_backup
from quorate.audit.resources import CLAIMS, SETS, VOLUMES
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.checks._retention import deleting_rules
from quorate.checks._storage import claim_sources, claims_of_members, class_of, retain_volume, volumes_of_claims
from quorate.checks._storage_trial import NAMESPACE, bound_claim, new_class
from quorate.checks.check import check
from quorate.diagnose.case import plural
from quorate.drills.pod_data import NO_PROVISIONER
from quorate.kube import Obj
from quorate.kube.clock import MINUTE
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.finding import Finding, Simulated, refuted
from quorate.model.fix import Fix, ObjectRef, edit
from quorate.model.wording import join_words

POLICY = "persistentVolumeReclaimPolicy"
THROWN_AWAY = lazy_regex(
    r"(?:^|-)(?:ci|dev|e2e|ephemeral|[mp]r-?\d+|preview|sandbox|scratch|temp|test|testing|tmp)(?:-|$)"
)
LEFT_OVER = (
    "the volume of a deleted claim then stays, and costs money until it is deleted: quorate claims lists such volumes"
)


@check(
    "reclaim-deletes",
    "Deleting a claim deletes the data",
    severity="warning",
    sources=("a2", "r2"),
    reads="the reclaim policy of the volumes, for manifests that of the class; the newest backup",
    proof="a claim is deleted in a simulated cluster",
    fix="Retain on the volumes, or a backup",
    silent="a recent or scheduled backup; caches; namespaces whose name tells that they are thrown away, such as ci, preview or pr-123; "
    "a class that is not among the manifests. Where backups cannot be seen in a cluster it is a note",
    needs=(SETS, CLAIMS, VOLUMES),
)
def reclaim_deletes(scope: Scope) -> Iterator[Finding]:
    """The reclaim policy is Delete and there is no recent backup: deleting a claim, or its namespace, destroys the data
    for good.
    """
    if THROWN_AWAY.search(scope.namespace):
        return
    for workload in (w for w in scope.applications if w.keeps_data):
        if any(map(deleting_rules, workload.peers)):
            continue  # retention-deletes says more
        finding = _of_volumes(workload) if scope.is_live else _of_class(workload)
        if finding is not None and newest_backup(workload).state not in ("fresh", "scheduled"):
            yield finding


def _of_volumes(workload: AuditedWorkload) -> Finding | None:
    volumes = volumes_of_claims(workload.scope, (c for peer in workload.peers for c in claims_of_members(peer)))
    names = {v["metadata"]["name"]: v for v in volumes if v["spec"].get(POLICY) == "Delete"}
    if not names:
        return None
    backup = newest_backup(workload)
    is_unknown = backup.state == "unknown"
    return Finding(
        subject=workload.ref,
        field="spec.volumeClaimTemplates" if workload.ref.kind == "StatefulSet" else "spec.template.spec.volumes",
        message=f"reclaim policy Delete on {plural(len(names), 'volume')}, and no recent backup{' is seen' if is_unknown else ''}",
        evidence=(f"{POLICY} is Delete: {join_words(names)}", f"newest backup: {backup.text}"),
        simulation=partial(_play, new_class("default")),
        fix=Fix(
            "let the volumes outlive their claims, or back them up",
            tuple(map(retain_volume, names.values())),
            risk=f"{LEFT_OVER}. Further members get the policy of the class",
        ),
        workload=workload.ref,
        severity="note" if is_unknown else "warning",
    )


def _of_class(workload: AuditedWorkload) -> Finding | None:
    sources = (s for peer in workload.peers for s in claim_sources(peer) if not s.obj["spec"].get("volumeName"))
    classes = (c for s in sources if (c := class_of(workload.scope, s.obj)) and c.get("provisioner") != NO_PROVISIONER)
    storage_class = next((c for c in classes if c.get("reclaimPolicy") != "Retain"), None)
    if storage_class is None:
        return None
    written = "Delete" if storage_class.get("reclaimPolicy") else "absent, which means Delete"
    return Finding(
        subject=ObjectRef.of(storage_class),
        field="reclaimPolicy",
        message=f"its reclaim policy is Delete, and the manifests have no backup of {workload.title}",
        evidence=(f"reclaimPolicy is {written}",),
        simulation=partial(_play, storage_class),
        fix=Fix(
            "set reclaimPolicy: Retain, or schedule a backup",
            (edit(storage_class, {"reclaimPolicy": "Retain"}),),
            risk=f"{LEFT_OVER}. Volumes that exist keep their policy",
            immutable="reclaimPolicy",
        ),
    )


def _play(storage_class: Obj, trial: Trial) -> Simulated:
    if _keeps_volume(trial, storage_class):
        return refuted("the volume of a deleted claim stays", "claim-deletion", "kept", "kept")
    is_kept = _keeps_volume(trial, {**storage_class, "reclaimPolicy": "Retain"})
    text = "deleting a claim deletes its volume with the data"
    return Simulated(text, "claim-deletion", "lost", "kept" if is_kept else "lost", fix_helps=is_kept)


def _keeps_volume(trial: Trial, storage_class: Obj) -> bool:
    world, claim = bound_claim(trial, storage_class)
    world.client().delete(CLAIMS, NAMESPACE, claim["metadata"]["name"])
    world.run_for(MINUTE)
    return world.reader.get(VOLUMES, "", claim["spec"]["volumeName"]) is not None
