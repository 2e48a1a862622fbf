"""Sets a pod's overhead, node selector and tolerations from its RuntimeClass (Kubernetes: RuntimeClass)."""

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.errors import new_forbidden, new_forbidden_early

CLASSES = "runtimeclasses.node.k8s.io"
_OVERHEAD_DIFFERS = "Pod's Overhead doesn't match RuntimeClass's defined Overhead"
_OVERHEAD_UNDEFINED = "Pod Overhead set without corresponding RuntimeClass defined Overhead"


def admit(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    """Raise StatusError (403) if the class does not exist or conflicts with the pod."""
    pod = attributes.obj
    if pod is None or attributes.subresource or not pod["spec"].get("runtimeClassName"):
        return pod
    spec, name = pod["spec"], pod["spec"]["runtimeClassName"]
    runtime_class = reader.get(CLASSES, "", name)
    if runtime_class is None:
        raise new_forbidden_early(attributes, f'pod rejected: RuntimeClass "{name}" not found')
    changed = dict(spec)
    overhead = (runtime_class.get("overhead") or {}).get("podFixed")
    if overhead:
        if spec.get("overhead") and spec["overhead"] != overhead:
            raise new_forbidden_early(attributes, f"pod rejected: {_OVERHEAD_DIFFERS}")
        changed["overhead"] = overhead
    scheduling = runtime_class.get("scheduling") or {}
    selector = spec.get("nodeSelector") or {}
    for key, value in (scheduling.get("nodeSelector") or {}).items():
        if selector.get(key, value) != value:
            message = (
                f"conflict: runtimeClass.scheduling.nodeSelector[{key}] = {value}; pod.spec.nodeSelector[{key}] = "
            )
            raise new_forbidden_early(attributes, f"{message}{selector[key]}")
        changed["nodeSelector"] = {**(changed.get("nodeSelector") or {}), key: value}
    tolerations = [t for t in scheduling.get("tolerations") or () if t not in (spec.get("tolerations") or ())]
    if tolerations:
        changed["tolerations"] = [*(spec.get("tolerations") or ()), *tolerations]
    return {**pod, "spec": changed}


def check(attributes: AdmissionAttributes, reader: Reader) -> None:
    """Raise StatusError (403) for an overhead that no class defines."""
    pod = attributes.obj
    if pod is None or attributes.subresource or pod["spec"].get("overhead") is None:
        return
    name = pod["spec"].get("runtimeClassName")
    runtime_class = (reader.get(CLASSES, "", name) if name else None) or {}
    if not runtime_class.get("overhead"):
        raise new_forbidden(attributes, f"pod rejected: {_OVERHEAD_UNDEFINED}")
