"""Changes immutable fields: deletes the workload without its pods and claims, and re-creates it."""

from typing import Any

from quorate.diagnose.fixing.remedy_context import RemedyContext
from quorate.diagnose.fixing.steps import MissingValueError, Plan, PlanStep, RemedyError
from quorate.kube import go_yaml
from quorate.model.fix import Create, Delete, ObjectRef, Wait

Obj = dict[str, Any]

ID = "recreate"
TITLE = "Re-create the workload without deleting its pods"
PARAMETERS = {"*": "a field and its new value, e.g. spec.podManagementPolicy=Parallel; in a list spec.LIST.NAME.FIELD"}
NEEDS = ()

GONE = ("uid", "resourceVersion", "generation", "creationTimestamp", "managedFields", "selfLink", "deletionTimestamp")
IDENTITY = ("spec.selector", "spec.template.metadata.labels")


def plan(context: RemedyContext) -> Plan:
    case = context.case
    obj = context.workload("StatefulSet", "Deployment", "DaemonSet")
    meta = obj["metadata"]
    if not context.parameters:
        raise MissingValueError("say what to change: --set spec.FIELD=VALUE, e.g. spec.podManagementPolicy=Parallel")
    if meta.get("finalizers"):
        raise RemedyError(
            f"{case.label} has finalizers ({', '.join(meta['finalizers'])}): their controllers have to remove them first"
        )
    retention = case.spec.get("persistentVolumeClaimRetentionPolicy") or {}
    if retention.get("whenDeleted") == "Delete":
        raise RemedyError(
            f"{case.label} deletes its claims with itself (persistentVolumeClaimRetentionPolicy.whenDeleted is Delete): "
            "set that to Retain first"
        )
    spec: Obj = obj["spec"]
    for path, value in context.parameters.items():
        if not path.startswith("spec.") or path.startswith(IDENTITY):
            raise RemedyError(
                f"--set {path}: {'its pods would no longer be its own' if path.startswith(IDENTITY) else 'only fields below spec'}"
            )
        spec = _set(spec, path.split(".")[1:], _value(value), path)
    if spec == obj["spec"]:
        raise RemedyError(f"{case.label} has these values already")
    new = {
        "apiVersion": obj["apiVersion"],
        "kind": obj["kind"],
        "metadata": {k: v for k, v in meta.items() if k not in GONE},
        "spec": spec,
    }
    ref = ObjectRef.of(obj)
    changes = ", ".join(f"{p} = {v}" for p, v in context.parameters.items())
    return Plan(
        ID,
        f"re-create {case.label} without deleting its pods, with {changes}",
        (
            PlanStep(
                f"delete {case.label} alone: its pods and claims stay (--cascade=orphan)", Delete(ref, orphan=True), obj
            ),
            PlanStep(f"wait until {case.label} is gone", Wait(ref, "gone", meta["uid"])),
            PlanStep(f"re-create {case.label} with {changes}", Create(ref, new)),
        ),
        (
            "until it is re-created, failed pods are not replaced",
            "revisions that the new object does not adopt are lost from its history",
        ),
    )


def _value(text: Any) -> Any:
    try:
        return go_yaml.load(text) if isinstance(text, str) else text
    except go_yaml.YamlError:
        raise RemedyError(f"not a value: {text}") from None


def _set(tree: Obj, path: list[str], value: Any, whole: str) -> Obj:
    """Return a copy of the tree with this field set. In a list, `path` contains the name of an element."""
    head, *rest = path
    if not rest:
        return {**tree, head: value}
    child = tree.get(head)
    if isinstance(child, list):
        element, *inside = rest
        names = [
            str(item.get("name") or (item.get("metadata") or {}).get("name"))
            for item in child
            if isinstance(item, dict)
        ]
        if element not in names or not inside:
            raise RemedyError(f"--set {whole}: {head} holds {', '.join(names) or 'nothing'}; write {head}.NAME.FIELD")
        return {
            **tree,
            head: [_set(item, inside, value, whole) if names[i] == element else item for i, item in enumerate(child)],
        }
    if child is not None and not isinstance(child, dict):
        raise RemedyError(f"--set {whole}: {head} holds no fields")
    return {**tree, head: _set(child or {}, rest, value, whole)}
