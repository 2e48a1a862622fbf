"""Sets a pod's priority from its PriorityClass (Kubernetes: Priority)."""

from quorate.kube import Obj
from quorate.kube.pod import SYSTEM_CLUSTER_CRITICAL, SYSTEM_NODE_CRITICAL
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden, new_forbidden_early

CLASSES = "priorityclasses.scheduling.k8s.io"
PREEMPTS = "PreemptLowerPriority"
SYSTEM = frozenset({SYSTEM_CLUSTER_CRITICAL, SYSTEM_NODE_CRITICAL})
_COMPUTED = "must not be provided in pod spec; priority admission controller computed"


def admit(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    """Set priority and preemptionPolicy. Raises StatusError (403) for a missing class, or values that differ from the class."""
    pod = attributes.obj
    if pod is None or attributes.subresource:
        return pod
    if attributes.operation == "UPDATE":
        return _keep_priority(pod, (attributes.old or {}).get("spec") or {})
    spec = pod["spec"]
    name = spec.get("priorityClassName") or ""
    if name:
        priority_class = reader.get(CLASSES, "", name)
        if priority_class is None:
            raise new_forbidden_early(attributes, f"no PriorityClass with name {name} was found")
    else:
        priority_class = default_class(reader)
    priority = priority_class.get("value", 0) if priority_class is not None else 0
    policy = (priority_class or {}).get("preemptionPolicy") or PREEMPTS
    if spec.get("priority") is not None and spec["priority"] != priority:
        message = f"the integer value of priority ({spec['priority']}) {_COMPUTED} {priority}"
        raise new_forbidden_early(attributes, f"{message} from the given PriorityClass name")
    if spec.get("preemptionPolicy") is not None and spec["preemptionPolicy"] != policy:
        message = f"the string value of PreemptionPolicy ({spec['preemptionPolicy']}) {_COMPUTED} {policy}"
        raise new_forbidden_early(attributes, f"{message} from the given PriorityClass name")
    changed = {**spec, "priority": priority, "preemptionPolicy": policy}
    if priority_class is not None:
        changed["priorityClassName"] = priority_class["metadata"]["name"]
    return {**pod, "spec": changed}


def _keep_priority(pod: Obj, old_spec: Obj) -> Obj:
    """Keep the priority that an update leaves out."""
    spec = pod["spec"]
    missing = {f: old_spec[f] for f in ("priority", "preemptionPolicy") if f in old_spec and spec.get(f) is None}
    return {**pod, "spec": {**spec, **missing}} if missing else pod


def default_class(reader: Reader) -> Obj | None:
    """Return the class for pods that name none: of the global defaults the one with the lowest value."""
    defaults = [c for c in reader.list(CLASSES) if c.get("globalDefault")]
    return min(defaults, key=_value, default=None) if defaults else None


def _value(priority_class: Obj) -> int:
    return int(priority_class.get("value", 0))


def check(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Check a PriorityClass. Raises StatusError (403) for a second default and for the deletion of a system class."""
    if attributes.operation == "DELETE" and attributes.name in SYSTEM:
        raise new_forbidden(attributes, "this is a system priority class and cannot be deleted")
    if attributes.obj is None or not attributes.obj.get("globalDefault"):
        return
    current = default_class(reader)
    if current is not None and current["metadata"]["name"] != attributes.obj["metadata"].get("name"):
        name = current["metadata"]["name"]
        raise new_forbidden(
            attributes, f"PriorityClass {name} is already marked as default. Only one default can exist"
        )
