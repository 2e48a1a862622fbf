"""Who writes an object of a cluster, and would take back a change by kubectl."""

from collections.abc import Sequence
from dataclasses import dataclass

from quorate.audit.ignoring import objects_by_ref
from quorate.checks.scope import Scope
from quorate.kube import Obj
from quorate.model.command import Command, command
from quorate.model.evidence import Evidence
from quorate.model.external_owners import helm_release, owner_of_object
from quorate.model.finding import Finding
from quorate.model.fix import ObjectRef, Patch


@dataclass(frozen=True, slots=True)
class Writer:
    """An operator, a GitOps tool or Helm.

    source    where people change the object: "the repository that Argo CD applies"
    command   that opens or shows the source; None if there is none
    """

    source: str
    command: Command | None = None
    is_operator: bool = False
    is_gitops: bool = False


def writers_of(findings: Sequence[Finding], given: Evidence) -> dict[ObjectRef, Writer]:
    """Return the writers of the findings' objects and workloads, and of the objects that their fixes change."""
    if not given.is_live:
        return {}
    objects, writers = objects_by_ref(given), {}
    namespaces = {f.workload.namespace for f in findings if f.workload is not None}
    operated = {w.ref: w for name in namespaces for w in Scope(given, name).workloads if w.operator}
    for finding in findings:
        for ref in (finding.subject, finding.workload, *(a.ref for a in finding.fix.actions if isinstance(a, Patch))):
            if ref is not None and (workload := operated.get(ref)) is not None:
                edit = workload.owner.edit if workload.owner else None
                writers[ref] = Writer(f"{workload.operator}, from which an operator makes it", edit, is_operator=True)
            elif ref in objects and (writer := _writer(objects[ref], given)) is not None:
                writers[ref] = writer
    return writers


def _writer(obj: Obj, evidence: Evidence) -> Writer | None:
    owner, release = owner_of_object(obj, evidence), helm_release(obj)
    if owner is not None and owner.gitops:
        return Writer(f"the repository that {owner.name} applies", is_gitops=True)
    if owner is not None:
        source = f"{owner.label}, from which an operator makes it" if owner.label else owner.name
        return Writer(source, owner.edit, is_operator=True)
    if release is not None:
        return Writer(
            f"the values or the chart of the Helm release {release[0]}",
            command("helm", "get", "values", release[0], n=release[1]),
        )
    return None
