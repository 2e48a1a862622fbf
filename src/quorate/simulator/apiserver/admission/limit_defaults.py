"""Sets default requests and limits from the namespace's LimitRanges on containers (Kubernetes: LimitRanger)."""

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes

ANNOTATION = "kubernetes.io/limit-ranger"


def admit(attributes: AdmissionAttributes, reader: Reader) -> Obj | None:
    pod = attributes.obj
    if pod is None or attributes.subresource:
        return pod
    for limit_range in reader.list("limitranges", attributes.namespace):
        pod = _apply_defaults(pod, limit_range)
    return pod


def _apply_defaults(pod: Obj, limit_range: Obj) -> Obj:
    limits: dict[str, str] = {}
    requests: dict[str, str] = {}
    for item in (limit_range.get("spec") or {}).get("limits") or ():
        if item.get("type") == "Container":
            limits.update(item.get("default") or {})
            requests.update(item.get("defaultRequest") or {})
    if not limits and not requests:
        return pod
    changes: list[str] = []
    spec = {**pod["spec"]}
    for field, role in (("containers", "container"), ("initContainers", "init container")):
        if spec.get(field):
            spec[field] = [_container(c, requests, limits, role, changes) for c in spec[field]]
    if not changes:
        return pod
    meta = pod["metadata"]
    annotations = {**(meta.get("annotations") or {}), ANNOTATION: f"LimitRanger plugin set: {'; '.join(changes)}"}
    return {**pod, "metadata": {**meta, "annotations": annotations}, "spec": spec}


def _container(container: Obj, requests: Obj, limits: Obj, role: str, changes: list[str]) -> Obj:
    resources = {**(container.get("resources") or {})}
    count = len(changes)
    for field, defaults, noun in (("requests", requests, "request"), ("limits", limits, "limit")):
        present = resources.get(field) or {}
        missing = sorted(defaults.keys() - present.keys())
        if missing:
            resources[field] = {**present, **{name: defaults[name] for name in missing}}
            changes.append(f"{', '.join(missing)} {noun} for {role} {container.get('name') or ''}")
    return container if len(changes) == count else {**container, "resources": resources}
