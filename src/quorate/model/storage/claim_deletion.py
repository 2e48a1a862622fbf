"""Why a PVC must not be deleted. `claims delete` and `diagnose --fix` both ask here."""

from collections.abc import Iterator

from quorate.kube.claims import annotation
from quorate.kube.indexer import key_of
from quorate.kube.objects import name_of
from quorate.kube.times import time_text
from quorate.model.command import NO_CLUSTER, KubeconfigOptions, kubectl, quorate
from quorate.model.evidence import Evidence
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Delete, ObjectRef
from quorate.model.kubectl import commands_for
from quorate.model.not_judged import with_shown_names
from quorate.model.storage.claim_usage import DELETE_AFTER, WORKLOADS, Claim, claims_of
from quorate.model.upgrades.renames import renames_among


def in_use(claim: Claim) -> str:
    """Return the sentence that names the users of a PVC."""
    return f"{with_shown_names(', '.join(claim.users))} uses PVC {name_of(claim.obj)}"


def reasons_to_keep(claim: Claim, seen: Evidence, kubeconfig: KubeconfigOptions = NO_CLUSTER) -> Iterator[str]:
    """Yield why the PVC must not be deleted, each with what to do."""
    namespace, name = key_of(claim.obj)
    kind, _, owner_name = claim.owner.partition("/")
    unmark = quorate("claims", "unmark", name, n=namespace).for_cluster(kubeconfig)
    if claim.users:
        yield in_use(claim)
    elif claim.idle == "stopped":
        (deletion,) = commands_for([Delete(ObjectRef(kind, namespace, owner_name))])
        yield (
            f"{with_shown_names(claim.owner)} is stopped, and needs PVC {name} when it runs again: if it never will, delete it "
            f"first ({deletion.for_cluster(kubeconfig)})"
        )
    if not claim.member and (owner := owner_of_object(claim.obj)) is not None:
        what = "would recreate it empty" if owner.gitops else "manages it"
        yield f"{owner.name} {what}: remove PVC {name} there ({owner.edit or 'in its repository'})"
    for rename in (r for r in renames_among(claims_of(seen, namespace)) if claim in r.old):
        yield (
            f"{with_shown_names(rename.owner)} began on empty volumes, and its data may be in PVC {name}: "
            f"{rename.likeness}. If it is not needed, mark it and wait ({rename.mark.for_cluster(kubeconfig)})"
        )
    if (until := claim.delete_after) is not None and until > seen.now:
        yield f"PVC {name} is marked to be kept until {time_text(until)}; to delete it sooner: {unmark}"
    if until is None and (text := annotation(claim.obj, DELETE_AFTER)):
        yield f"PVC {name} is marked to be kept until {text!r}, which is not a date: {unmark}"
    for resource in filter(seen.why_unread, WORKLOADS):
        check = kubectl("auth", "can-i", "list", resource, n=namespace).for_cluster(kubeconfig)
        yield f"{resource} could not be listed, and one may use PVC {name} ({check})"
