"""max-unavailable-ignored"""

import re
from collections.abc import Iterator, Sequence
from functools import partial

from quorate.audit.audited_workload import AuditedWorkload
from quorate.audit.resources import SETS
from quorate.audit.scope import Scope
from quorate.audit.trial import Trial
from quorate.change.guards import last_applied
from quorate.checks._updates import is_on_delete, rolling_update
from quorate.checks.check import check
from quorate.diagnose.managed_fields import spec_writes
from quorate.kube import Obj
from quorate.model.finding import Finding, Observed, Simulated, refuted
from quorate.model.fix import Fix, ObjectRef, edit
from quorate.simulator.controllers.statefulset.rolling import max_unavailable

FIELD = "spec.updateStrategy.rollingUpdate.maxUnavailable"
TITLE_OF_FIX = "leave maxUnavailable out of the manifest, and plan for updates of one member at a time"
CAVEAT = "if it stays, it takes effect with Kubernetes 1.37: then updates stop several members at once"


@check(
    "max-unavailable-ignored",
    "The server drops maxUnavailable",
    severity="warning",
    reads="maxUnavailable of the update strategy, and the version of Kubernetes; in a cluster, what was applied last, by kubectl's annotation or by managedFields",
    proof="the simulated API server stores the set without the field; in a cluster, the set lacks it",
    fix="leave it out",
    silent="the version is not known, or has the feature; a value that means one member; the server has kept the field",
)
def max_unavailable_ignored(scope: Scope) -> Iterator[Finding]:
    """The API server drops maxUnavailable of a StatefulSet without a word while its feature is off, and updates replace
    one member at a time. It is on in 1.35.0 to 1.35.3, and from 1.37.
    """
    for workload in (w for w in scope.stateful_sets if not is_on_delete(w)):
        stored = rolling_update(workload.obj["spec"]).get("maxUnavailable")
        if scope.is_live:
            applied = rolling_update(last_applied(workload.obj)).get("maxUnavailable")
            if stored is None and _means_several(applied, workload):
                yield Finding(
                    subject=workload.ref,
                    field=FIELD,
                    message=f"the server has dropped maxUnavailable: {applied}",
                    evidence=(f"the configuration that was applied last has maxUnavailable: {applied}",),
                    proof=Observed("it was applied, and the set does not have it"),
                    fix=Fix(TITLE_OF_FIX, risk=CAVEAT),
                    workload=workload.ref,
                )
            elif stored is None and applied is None and workload.replicas > 1 and (manager := _applier(workload)):
                yield Finding(
                    subject=workload.ref,
                    field=FIELD,
                    message="the server has dropped maxUnavailable",
                    evidence=(
                        f"by managedFields, {manager} has applied it; they do not tell its value, and 1 changes nothing",
                    ),
                    proof=Observed(f"{manager} has applied it, and the set does not have it"),
                    fix=Fix(TITLE_OF_FIX, risk=CAVEAT),
                    workload=workload.ref,
                    severity="note",
                )
        elif _means_several(stored, workload) and (versions := _dropped_by(scope.evidence.version)):
            change = edit(workload.obj, {"spec": {"updateStrategy": {"rollingUpdate": {"maxUnavailable": None}}}})
            yield Finding(
                subject=workload.ref,
                field=FIELD,
                message=f"Kubernetes {versions} drops maxUnavailable: {stored}",
                evidence=(
                    "the feature gate MaxUnavailableStatefulSet is off there, unless the cluster's owner has turned it on",
                ),
                simulation=partial(_play, workload.ref),
                fix=Fix(TITLE_OF_FIX, (change,), risk=CAVEAT),
                workload=workload.ref,
            )


def _applier(workload: AuditedWorkload) -> str:
    """Return who has applied the field on the server's side; "" if nobody has.

    The server notes the fields before it drops any. Each Apply renews its entry; that of an Update may be long out of date.
    """
    writes = (w for w in spec_writes(workload.obj) if w.operation == "Apply")
    return next((w.manager for w in writes if FIELD.removeprefix("spec.") in w.fields), "")


def _means_several(value: object, workload: AuditedWorkload) -> bool:
    """The check "schema" reports invalid values."""
    if isinstance(value, int) or (isinstance(value, str) and re.fullmatch(r"\d+%", value)):
        return min(max_unavailable(value, workload.replicas), workload.replicas) > 1
    return False


def _dropped_by(version: str) -> str:
    """Return the version in words if its feature gate is off by default; "" if it is on, or the version is not known."""
    found = re.match(r"v?1\.(\d+)(?:\.(\d+))?", version)
    if found is None or int(found[1]) >= 37:
        return ""
    if found[1] != "35":
        return f"1.{found[1]}"
    return "1.35, from 1.35.4 on," if found[2] is None else f"1.35.{found[2]}" if int(found[2]) >= 4 else ""


def _play(ref: ObjectRef, trial: Trial) -> Simulated:
    before, after = (_stored(ref, trial, objects) for objects in (trial.objects, trial.fixed))
    if "maxUnavailable" in before:
        return refuted("the API server has kept the field", "create")
    text = "the API server stores the set without it, and says nothing"
    return Simulated(text, "create", "dropped", "stored as written", fix_helps=before == after)


def _stored(ref: ObjectRef, trial: Trial, objects: Sequence[Obj]) -> Obj:
    """Return the rolling update of the set as the simulated API server stores it. Raises StatusError."""
    obj = next(o for o in objects if ObjectRef.of(o) == ref)
    created = (
        trial.simulator.empty().client().create(SETS, {**obj, "metadata": {"name": ref.name, "namespace": "default"}})
    )
    return rolling_update(created["spec"])
