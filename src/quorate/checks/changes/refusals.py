"""Updates that the API server refuses."""

import re
from collections.abc import Iterator
from contextlib import suppress
from functools import partial

from quorate.checks.api_server import BareServer, with_defaults
from quorate.checks.changes.comparison import Comparison, Pair, comparison_of, differences
from quorate.checks.changes.references import unselected
from quorate.checks.changes.settings import misfits
from quorate.checks.changes.upgrade import Upgrade, is_stuck
from quorate.checks.changes.volumes import departures, loses_claim
from quorate.checks.check import check
from quorate.checks.resources import CLASSES, SETS
from quorate.checks.scope import Scope
from quorate.checks.trial import Trial
from quorate.drills.errors import RehearsalError
from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.claims import requested_storage, storage_class_name
from quorate.kube.errors import StatusError
from quorate.kube.objects import annotations_of, labels_of, name_of, spec_of
from quorate.kube.quantity import compare
from quorate.kube.selectors import matches
from quorate.kube.stateful_sets import claim_name, claim_templates
from quorate.model.command import Command, quorate
from quorate.model.discovery import manifest_of
from quorate.model.finding import Finding, Simulated
from quorate.model.fix import Delete, Fix, ObjectRef, Patch, set_labels
from quorate.model.upgrades.pruning import fate_of
from quorate.model.wording import join_words
from quorate.simulator.apiserver.validation.apps import MUTABLE_FIELDS

RECREATED = re.compile(r"helm\.sh/hook'|argoproj\.io/hook'|Force=true|fluxcd\.io/force': '[Ee]nabled")
"""In annotations: the delivery tool deletes the object before it applies it."""
HOLD_DATA = ("PersistentVolumeClaim", "PersistentVolume")
DEFINITION = "CustomResourceDefinition"


@check(
    "update-refused",
    "API server refuses the update",
    severity="error",
    reads="each changed object of a built-in kind, before and after",
    proof="the simulated API server has the old object and gets the patch. The fix of a StatefulSet is simulated with its pods",
    fix="delete the object without its pods and PVCs, then apply the change",
    not_reported="hooks, and objects with the force option of Argo CD or Flux, unless data goes with them; what operators create; custom resources",
    reference="tasks/run-application/delete-stateful-set/",
    any_object=True,
    compares=True,
)
def update_refused(scope: Scope) -> Iterator[Finding]:
    """The change edits an immutable field, such as the selector or the volumeClaimTemplates of a StatefulSet. The upgrade
    fails half-way, with its other objects already changed.
    """
    comparison = comparison_of(scope.evidence)
    for ref in sorted((ref for ref in comparison.changed if ref.namespace == scope.namespace), key=str):
        if error := refusal(comparison, ref):
            yield _finding(comparison, ref, error)


def refusal(comparison: Comparison, ref: ObjectRef) -> StatusError | None:
    """Return the error with which the API server answers the update of an object; None if it accepts it."""
    old, new = comparison.old_objects.get(ref), comparison.new_objects.get(ref)
    if not (old and new and manifest_of(comparison.new, ref)):
        return None
    if (_is_recreated(new) and not _takes_data(comparison, ref)) or by_kind(new["apiVersion"], ref.kind) is None:
        return None
    try:
        _server_with(comparison, old).update(old, new)
    except StatusError as error:
        try:
            BareServer().create(new, dry_run=True)
        except StatusError as invalid:  # the check "schema" reports what is invalid by itself
            return error if any(cause not in _causes(invalid) for cause in _causes(error)) else None
        return error
    return None


def _is_recreated(obj: Obj) -> bool:
    return bool(RECREATED.search(str(annotations_of(obj) | labels_of(obj)))) or ObjectRef.of(obj).name.endswith("-")


def _takes_data(comparison: Comparison, ref: ObjectRef) -> bool:
    """Whether deleting the old object may delete data. What a definition has in a cluster is not among the manifests."""
    fate = fate_of(comparison.old_objects[ref], comparison.old.running or comparison.old)
    return ref.kind in (*HOLD_DATA, DEFINITION) or fate.data not in ("kept", "none")


def breaks_unseen(pair: Pair) -> bool:
    """Whether another check reports harm that a simulation of the update would not show. Then it must promise nothing."""
    return loses_claim(pair) or any(finding.severity == "error" for finding in (*misfits(pair), *unselected(pair)))


def _causes(error: StatusError) -> list[Obj]:
    return list((error.details or {}).get("causes") or ())


def _server_with(comparison: Comparison, old: Obj) -> BareServer:
    """Return an API server that has the object as a cluster would: a PVC is bound, and a Service has its address."""
    if old["kind"] == "PersistentVolumeClaim":
        found = _class_of(comparison, old)
        server = BareServer(*["PersistentVolumeClaimResize"] * bool(found))
        server.put(old | {"status": {"phase": "Bound", "capacity": {"storage": requested_storage(old)}}})
        if found:
            server.put(found)
        return server
    server = BareServer()
    try:
        server.create(old)
    except StatusError:  # such as an address outside the simulated range
        server.put(old)
    return server


def _class_of(comparison: Comparison, claim: Obj) -> Obj | None:
    sides = filter(None, (comparison.new, comparison.old.running))
    return next(filter(None, (side.get(CLASSES, "", storage_class_name(claim)) for side in sides)), None)


def _finding(comparison: Comparison, ref: ObjectRef, error: StatusError) -> Finding:
    causes = _causes(error) or [{"field": "spec.resources", "message": error.message}]
    is_set = ref.kind == "StatefulSet"
    changed = [f for f in comparison.fields(ref) if not (is_set and re.split(r"[.\[]", f)[1] in MUTABLE_FIELDS)]
    named = tuple(cause["field"].partition("[")[0].removesuffix("s") for cause in causes)  # clusterIPs for clusterIP
    fields = [field for field in changed if field.startswith(named)]
    fields = fields or [causes[0]["field"]]
    why = re.sub(r"^Invalid value: .*: (?=[a-z])|^Forbidden: ", "", causes[0]["message"].partition("\n")[0])
    text = "the API server refuses the patch: " + ("these fields of a StatefulSet are immutable" if is_set else why)
    pair = next((p for p in comparison.pairs if p.new.ref == ref), None)
    fix, simulation = _plain_fix(ref), None
    if pair and is_set:
        fix = _fix_of_set(comparison, pair)
        simulation = (
            partial(_tried, Upgrade.of(pair, fix.actions), text) if fix.steps and not breaks_unseen(pair) else None
        )
    if is_set and _is_recreated(comparison.new_objects[ref]):
        risk = "its annotations make the delivery tool delete it, and whenDeleted: Delete then deletes its PVCs"
        fix, simulation = Fix("first, in a change of its own, set whenDeleted to Retain", risk=risk), None
    # Such a Job may be gone by the time of the change.
    expires = ref.kind == "Job" and "ttlSecondsAfterFinished" in spec_of(comparison.old_objects[ref])
    return Finding(
        subject=ref,
        workload=pair.new.ref if pair else None,
        field=fields[0],
        severity="warning" if expires else "error",
        message=f"the change of {join_words(fields)} cannot be applied" + " while the old Job exists" * expires,
        evidence=(f"{causes[0]['field']}: {why}",),
        proof=Simulated(text, "apply"),
        simulation=simulation,
        fix=fix,
    )


def _plain_fix(ref: ObjectRef) -> Fix:
    if ref.kind in HOLD_DATA:
        return Fix(
            "keep the old value, or copy the data to a new PVC",
            risk="do not delete and recreate it, as the force options of Flux and Argo CD do: that deletes the data",
        )
    if ref.kind == DEFINITION:
        return Fix("keep the old value", risk="do not delete it: that deletes all its resources, and what they own")
    if ref.kind == "StatefulSet":  # one that is too malformed to be a workload
        return Fix(
            "correct the manifest", risk="do not delete it: its pods would stop, and it could not be created again"
        )
    risks = {
        "Secret": "save its values first: the data may need the old passwords and keys",
        "Deployment": "all its pods stop until the change is applied. PVCs stay",
        "DaemonSet": "all its pods stop until the change is applied",
        "Service": "it gets another address, and clients cannot connect until the change is applied",
        "Job": "it runs again",
    }
    return Fix(
        f"keep the old value, or delete {ref.argument} and then apply the change",
        (Delete(ref),),
        risks.get(ref.kind, ""),
    )


def _fix_of_set(comparison: Comparison, pair: Pair) -> Fix:
    """Pods outlive an orphaning deletion. The next StatefulSet adopts them only if its selector matches their labels."""
    old, new = pair.old, pair.new
    if any(departure.is_other_volume for departure in departures(pair)):
        return Fix(
            "keep the old volumeClaimTemplates", risk="do not recreate the StatefulSet: it would start without its data"
        )
    if any(finding.severity == "error" for finding in misfits(pair)):
        return Fix("keep the old values", risk="do not recreate the StatefulSet: its new settings do not fit its data")
    grown, risks = list[Patch](), [_restarts(comparison, pair)]
    before, after = (claim_templates(with_defaults(workload.obj)) for workload in (old, new))
    for was, template in ((was, now) for was in before for now in after if name_of(was) == name_of(now)):
        name, size = name_of(template), requested_storage(template)
        resize = _resize(old.ref, was, template)
        if grows := compare(size, requested_storage(was)) > 0:
            if (found := _class_of(comparison, was)) and not found.get("allowVolumeExpansion"):
                return Fix(
                    f"keep the old size, or set allowVolumeExpansion in StorageClass {name_of(found)} first",
                    risk="quorate resize --storage-class can move the data to a class that allows it",
                )
            claims = (ObjectRef(HOLD_DATA[0], old.namespace, claim_name(name, old.name, o)) for o in old.ordinals)
            grown += (Patch(claim, {"spec": {"resources": {"requests": {"storage": size}}}}) for claim in claims)
            risks.append(f"the StorageClass must allow expansion. This checks that, and does all steps: {resize}")
        if [f for f in differences(was["spec"], template["spec"]) if not (grows and f.startswith("resources"))]:
            risks.append(f"the existing PVCs of {name} keep their size, class and access modes")
        if compare(size, requested_storage(was)) < 0 or storage_class_name(template) not in (
            "",
            storage_class_name(was),
        ):
            risks.append(f"to move their data instead, run this before the change: {resize}")
    labels = {} if matches(new.spec["selector"], old.pod_labels) else new.pod_labels
    labels = {key: value for key, value in labels.items() if old.pod_labels.get(key) != value}
    pods = [set_labels(ObjectRef("Pod", old.namespace, old.pod_name(o)), labels) for o in old.ordinals if labels]
    if pods:
        risks.append(
            "without the new labels the pods are not adopted. Until the change is applied, Services may not select them"
        )
    if old.service_name != new.service_name:
        risks.append("each pod keeps its old DNS name until it restarts")
    title = "delete the StatefulSet without its pods, then apply the change"
    if not set(new.claim_templates) <= set(old.claim_templates):
        title += ", then delete the pods one at a time, the lowest ordinal first"
        risks[0] = (
            "a running pod cannot get another volume, so the rollout waits. quorate resize --add-claim does all steps"
        )
    return Fix(title, (*grown, Delete(old.ref, orphan=True), *pods), "; ".join(risks))


def _resize(ref: ObjectRef, old: Obj, new: Obj) -> Command:
    """Return the command that gives a claim template and its PVCs the new size and class."""
    options = (("--storage", requested_storage), ("--storage-class", storage_class_name))
    words = (w for option, of in options if of(new) not in ("", of(old)) for w in (option, f"{name_of(new)}={of(new)}"))
    return quorate("resize", ref.argument, n=ref.namespace).followed_by(*words)


def _restarts(comparison: Comparison, pair: Pair) -> str:
    """The next StatefulSet lacks what others have added to the running one, as kubectl rollout restart does."""
    running = comparison.old.running and comparison.old.running.get(SETS, pair.old.namespace, pair.old.name)
    old, new = (with_defaults(obj)["spec"]["template"] for obj in (running or pair.old.obj, pair.new.obj))
    return "the new pod template then restarts the pods" if differences(old, new) else "no pod restarts"


def _tried(upgrade: Upgrade, text: str, trial: Trial) -> Simulated:
    """The refusal is certain, whatever becomes of the simulation of its fix."""
    with suppress(RehearsalError):
        outcome = upgrade.outcome(trial)
        if is_stuck(outcome) or outcome.lost_writes:
            return Simulated(f"{text}. The fix is not enough: {outcome.why}", "apply")
        outage = f"writes stop for {outcome.outage_text}" if outcome.longest_outage else "writes do not stop"
        return Simulated(f"{text}. After the fix the pods keep their volumes, and {outage}", "apply", fix_helps=True)
    return Simulated(text, "apply")
